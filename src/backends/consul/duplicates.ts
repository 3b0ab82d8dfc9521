/** Allows only one live session for each candidate id. If there are two, the older one wins. */
import type { SessionInfo } from '../../clients/consul/answers.ts'
import type { ConsulApi } from '../../clients/consul/api.ts'
import { duplicateId } from '../../errors.ts'
import type { BackendEnv, Cancellable } from '../../contract/backend.ts'
import { idInUse } from '../../runtime/session/failures.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { pause } from '../../waiting/pause.ts'
import { SharedReads } from './shared-reads.ts'

/**
 * Returns a reader of all sessions, whose argument is a timeout in ms. The candidates of a process share its reads,
 * because the list grows with their number.
 */
export function sessionListOf(api: ConsulApi, { clock }: BackendEnv): Candidate['sessionList'] {
  return new SharedReads(clock, (timeoutMs) => api.sessions(undefined, { timeoutMs }))
}

export interface Candidate {
  readonly api: ConsulApi
  readonly sessionList: SharedReads<number, readonly SessionInfo[]>
  readonly env: BackendEnv
  readonly candidateId: string
  readonly prefix: string
  /** Appears in the name of every session of this process, so that they do not count as duplicates of each other. */
  readonly processId: string
  readonly ttlMs: number
}

const POLL_MS = 250

/** Returns the name prefix that all sessions with this candidate id share, in any process. */
export function namePrefixOf({ candidateId, prefix }: Candidate): string {
  return `Mandate candidate ${JSON.stringify(candidateId)} at ${JSON.stringify(prefix)} `
}

/**
 * Waits until no other process has a session with this candidate id that is older than `own`, or any such session if
 * `own` is undefined. Resolves with the index at which `own` was created.
 *
 * Consul does not show when a session was last renewed, so an older session counts as alive if it still exists after
 * Consul would have expired a dead one. A process that restarts after a crash therefore waits for its old session to
 * expire, as any successor does.
 *
 * @throws DUPLICATE_ID, CANCELLED, BACKEND_UNAVAILABLE
 */
export async function waitForOthers(
  candidate: Candidate,
  own: string | undefined,
  { signal }: Cancellable,
): Promise<bigint | undefined> {
  const { api, env, sessionList, candidateId, processId, ttlMs } = candidate
  const call = { timeoutMs: Math.max(1000, ttlMs / 3), signal }
  const name = namePrefixOf(candidate)
  let fromMs = 0
  let leader: string | undefined
  for (;;) {
    const askedMs = env.clock.monotonicMs()
    const sessions = await settledOrAborted(sessionList.read(call.timeoutMs), signal)
    const ownIndex = sessions.find(({ id }) => id === own)?.createIndex
    const other = sessions.find(
      (each) =>
        each.name.startsWith(name) &&
        !each.name.includes(processId) &&
        (ownIndex === undefined || each.createIndex < ownIndex),
    )
    if (other === undefined) return ownIndex
    // Consul may keep a session for twice its time to live.
    const keptMs = 2 * (other.ttlMs ?? ttlMs) + 2000
    if (leader === undefined) env.report(idInUse(candidateId, keptMs))
    // A new Consul leader restarts the TTL of every session, so the wait starts over when the leader changes.
    const present = await api.leader(call)
    if (present !== leader) fromMs = env.clock.monotonicMs()
    leader = present
    const waitedMs = askedMs - fromMs
    if (waitedMs > keptMs)
      throw duplicateId(candidateId, waitedMs, ` (Consul session ${other.id} at agent '${other.agent}')`)
    await pause(env.clock, POLL_MS, signal)
  }
}
