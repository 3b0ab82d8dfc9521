import type { BackendEnv, Metadata } from '../contract/backend.ts'
import { spreadElectionName } from '../contract/spread-names.ts'
import type { SpreadPart } from '../contract/spread-names.ts'
import { createElection, type CandidateElection } from '../election/election.ts'
import type { Drain } from '../seams/drain.ts'
import { overdueTurn } from '../system/event-loop.ts'
import type { KeySet } from './key-set.ts'
import type { SpreadSettings } from './options.ts'
import type { Plan } from './plan.ts'

/** What the parts of a replica share during one call of `lead()`. */
export interface ReplicaContext {
  readonly settings: SpreadSettings
  readonly env: BackendEnv
  readonly drain: Drain | undefined
  readonly keys: KeySet
  /** The newest plan that this replica has seen. It stays in force while there is no planner. */
  readonly plan: Plan | undefined
  /** Whether `lead()` is ending. Its keys are aborted a little later, one slot at a time. */
  readonly isStopping: boolean
  /** Aborts at that moment. */
  readonly stopping: AbortSignal
  /** When `lead()` began to end, by the monotonic clock. */
  readonly stoppingSinceMs: number | undefined
  /** Whether the replica gives up its keys because its health check fails, which is no planned stop. */
  readonly isUnhealthy: boolean
  /** Ends `lead()` with this error. */
  readonly fail: (error: unknown) => void
  /** Logs a sentence about this replica. `message` is the part that follows its name. */
  readonly log: (level: 'info' | 'warn', message: string) => void
}

/** Creates one of the spread's elections. They all share one session, because they have the same candidate and lease. */
export function electionOf(
  { name, backend, exclusivity, leaseMs, releaseOnExit, candidateId, closeLimit }: SpreadSettings,
  part: SpreadPart,
  metadata: Metadata = {},
  drain?: Drain,
): CandidateElection {
  const candidate = { id: candidateId, metadata }
  const options = {
    name: spreadElectionName(name, part),
    backend,
    exclusivity,
    leaseMs,
    releaseOnExit,
    candidate,
    logger: false as const,
  }
  return createElection(options, { drain, overdueTurn, closeLimit })
}
