/** A leader that cannot use the memo runs no tick. Another replica may have the right or the connection that it lacks. */
import { isForbidden } from '../backends/session/failures.ts'
import type { Leadership } from '../election/leadership.ts'
import type { Clock } from '../seams/clock.ts'

export interface MemoFailureOptions {
  readonly clock: Clock
  readonly leaseMs: number
  readonly isWorking: () => boolean
  readonly report: (error: unknown) => void
}

/** For each tick, because all replicas may have the same problem. */
const RESIGNATIONS_MAX = 3
const PATIENCE_MIN_MS = 5000

export class MemoFailures {
  readonly #options: MemoFailureOptions
  /** The first of the failures in a row. */
  #first: { readonly leadership: Leadership; readonly atMs: number } | undefined
  #isReported = false
  #resignations = 0

  constructor(options: MemoFailureOptions) {
    this.#options = options
  }

  tickCame(): void {
    this.#resignations = 0
  }

  /** Called when this process has used the memo as the leader. */
  clear(): void {
    this.#first = undefined
    this.#isReported = false
  }

  /** Never resigns while a job runs here. */
  add(error: unknown, leadership: Leadership): void {
    const { clock, leaseMs, isWorking, report } = this.#options
    const nowMs = clock.monotonicMs()
    // The next look is soon, and may find what has just started.
    if (this.#first?.leadership !== leadership) return void (this.#first = { leadership, atMs: nowMs })
    if (!this.#isReported) report(error)
    this.#isReported = true
    // An outage of the whole backend ends the leadership within a lease.
    const lasts = isForbidden(error) || nowMs - this.#first.atMs > Math.max(leaseMs, PATIENCE_MIN_MS)
    if (lasts && !isWorking() && this.#resignations++ < RESIGNATIONS_MAX)
      leadership.resign().catch(() => undefined)
  }
}
