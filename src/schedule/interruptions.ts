/** Which runs were interrupted, and how often one replica repeats them. */
import type { BackendEnv } from '../contract/backend.ts'
import { HeldLeadershipBase } from '../election/leadership-base.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'

export type Ending = 'returned' | 'threw'

/**
 * The limit on runs of one tick, because a job that blocks for longer than the lease is interrupted every time. One
 * that returned may have done all its work, so it gets fewer.
 */
const RUNS_MAX = { returned: 2, threw: 5 }

/**
 * True if a job may have stopped early because of its signal or `isValid()`, which turns false first. We do not call
 * `isValid()` here, because that would also count a synchronous job that outlasted the lease but did all its work.
 */
export function mayHaveStopped(leadership: Leadership): boolean {
  return leadership.signal.aborted || (leadership instanceof HeldLeadershipBase && leadership.wasFoundExpired)
}

export class Interruptions {
  readonly #env: BackendEnv
  /**
   * The run counts of each job's last interrupted tick. They are kept here, because a timer may ask for one tick in
   * many calls.
   */
  readonly #counts = new Map<string, { readonly tick: number; returned: number; threw: number }>()

  constructor(env: BackendEnv) {
    this.#env = env
  }

  /** Counts an interrupted run. If that was the last one allowed, it reports this and returns false. */
  add(job: string, tick: number, ending: Ending): boolean {
    const known = this.#counts.get(job)
    const counts = known?.tick === tick ? known : { tick, returned: 0, threw: 0 }
    this.#counts.set(job, counts)
    const max = RUNS_MAX[ending]
    if (++counts[ending] < max) return true
    const value = counts.returned + counts.threw
    const message = `this replica gives up the tick ${tick}, because its leadership ended during ${value} runs: check whether the job is done. If it blocks the event loop, raise leaseMs`
    const error = new MandateError('LIMIT_EXCEEDED', message, { limit: 'runs of one tick', value, max })
    this.#env.report({ during: `job '${job}'`, error })
    return false
  }
}
