import type { Clock, Timer } from '../seams/clock.ts'

/** The number of calls between two checks of the event loop. */
const CALLS_PER_CHECK = 64

/**
 * Lets timers and sockets run during a loop of calls that are answered from memory. Such a loop awaits only promises, so
 * it would block renewals, and the news that it waits for.
 */
export class EventLoopTurns {
  readonly #clock: Clock
  #calls = 0
  /** Set at a check, and cleared by the next turn of the event loop. */
  #pending: { readonly sinceMs: number; readonly timer: Timer } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Counts a call. True: time has passed since the last check, but the event loop has not turned. */
  isOverdue(): boolean {
    if (++this.#calls % CALLS_PER_CHECK !== 0) return false
    const nowMs = this.#clock.monotonicMs()
    this.#pending ??= { sinceMs: nowMs, timer: this.#clock.afterPoll(() => (this.#pending = undefined)) }
    // The clock of a test stands still during such a loop, and a pause on it would never end.
    return nowMs > this.#pending.sinceMs
  }

  close(): void {
    this.#pending?.timer.cancel()
  }
}
