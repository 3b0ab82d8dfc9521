import type { Clock, Timer } from '../../seams/clock.ts'

export interface Deadline {
  /** 0 after the deadline. */
  remainingMs(): number
  /** The deadline is checked at least this often, because timers do not run while the machine is suspended. */
  readonly checkEveryMs: number
  /** Called once from a timer when the deadline has passed. It must remove this deadline from the watch. */
  expire(): void
}

/**
 * Watches all deadlines of one session with a single timer. A renewal does not reset the timer, which is simply rearmed
 * when it fires. It does not read queued packets first, because a leader whose deadline has passed must stop even if a
 * renewal has arrived.
 */
export class DeadlineWatch {
  readonly #clock: Clock
  readonly #deadlines = new Set<Deadline>()
  #timer: Timer | undefined
  #dueMs = Number.POSITIVE_INFINITY

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** How late the timer is, in ms. Negative before it is due. */
  get lateMs(): number {
    return this.#clock.monotonicMs() - this.#dueMs
  }

  add(deadline: Deadline): void {
    this.#deadlines.add(deadline)
    this.#arm(Math.min(deadline.remainingMs(), deadline.checkEveryMs))
  }

  remove(deadline: Deadline): void {
    if (!this.#deadlines.delete(deadline) || this.#deadlines.size > 0) return
    this.#timer?.cancel()
    this.#timer = undefined
  }

  /** Checks all deadlines in the next timer phase. */
  checkSoon(): void {
    if (this.#deadlines.size > 0) this.#arm(0)
  }

  #arm(waitMs: number): void {
    // Round up, because a timer of less than 1 ms would fire immediately, over and over.
    const delayMs = Math.ceil(waitMs)
    const dueMs = this.#clock.monotonicMs() + delayMs
    if (this.#timer !== undefined) {
      if (this.#dueMs <= dueMs) return
      this.#timer.cancel()
    }
    this.#dueMs = dueMs
    this.#timer = this.#clock.setTimer(delayMs, () => this.#check())
  }

  #check(): void {
    this.#timer = undefined
    let nextMs = Number.POSITIVE_INFINITY
    for (const deadline of this.#deadlines) {
      const remainingMs = deadline.remainingMs()
      if (remainingMs <= 0) deadline.expire()
      else nextMs = Math.min(nextMs, remainingMs, deadline.checkEveryMs)
    }
    if (this.#deadlines.size > 0) this.#arm(nextMs === Number.POSITIVE_INFINITY ? 0 : nextMs)
  }
}
