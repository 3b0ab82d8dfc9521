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

interface WaitingTick {
  readonly untilMs: number
  readonly isBeingWritten?: true
  readonly next?: WaitingTick
}

const PATIENCE_MIN_MS = 5000

export class MemoFailures {
  readonly #options: MemoFailureOptions
  /** The first of the failures in a row. */
  #first: { readonly leadership: Leadership; readonly atMs: number } | undefined
  #isReported = false

  constructor(options: MemoFailureOptions) {
    this.#options = options
  }

  /** Called when this process has used the memo as the leader. */
  clear(): void {
    this.#first = undefined
    this.#isReported = false
  }

  /** Resigns only while another replica could still begin a tick, and no job runs here. */
  add(error: unknown, leadership: Leadership, waiting: readonly WaitingTick[]): void {
    const { clock, leaseMs, isWorking, report } = this.#options
    const nowMs = clock.monotonicMs()
    // The next look is soon, and may find what has just started.
    if (this.#first?.leadership !== leadership) return void (this.#first = { leadership, atMs: nowMs })
    if (!this.#isReported) report(error)
    this.#isReported = true
    const open = waiting.flatMap((tick) => [tick, tick.next ?? tick]).filter(({ untilMs }) => nowMs < untilMs)
    if (open.length === 0 || isWorking()) return
    // An outage of the whole backend ends the leadership within a lease.
    const lasts = nowMs - this.#first.atMs > Math.max(leaseMs, PATIENCE_MIN_MS)
    // Only this leadership can run a tick that it has written down.
    if (isForbidden(error) || (lasts && !open.some(({ isBeingWritten }) => isBeingWritten)))
      leadership.resign().catch(() => undefined)
  }
}
