/**
 * A leader must never count too little time, so it uses `holderInstant()` and `elapsedMs()`, which also see a suspended
 * machine. A voter or candidate that waits for a leader's lease must never count too much, so it uses `monotonicMs()`.
 */

/** A clock reading taken just before a request is sent. It has no meaning in another process. */
export interface Instant {
  /** CLOCK_MONOTONIC, in ms. It stops while the machine is suspended. */
  readonly monotonicMs: number
  /** Wall clock, in ms since 1970. */
  readonly wallMs: number
  /** Time since boot, suspend included, in ms (10 ms steps on Linux). */
  readonly bootMs: number
}

export interface Timer {
  cancel(): void
}

export interface Clock {
  /** Reads all three clocks. Call it once for each request. */
  holderInstant(): Instant
  /**
   * An upper bound on the time elapsed since `since`, in ms; `Infinity` when a suspend or (by policy) a clock step was
   * seen. Reads two clocks, allocates nothing, about 90 ns.
   */
  elapsedMs(since: Instant): number
  /** Monotonic time in ms, which stops while the machine is suspended. Only differences are meaningful. */
  monotonicMs(): number
  /** Wall clock in ms since 1970, for logs, and for tokens that must increase even after all data was lost. */
  wallMs(): number
  /** Calls `fire` once, not before `delayMs` by `monotonicMs()` (an implementation whose timers fire early re-arms). */
  setTimer(delayMs: number, fire: () => void): Timer
  /**
   * Calls `run` after all pending input has been read. After a stall, timers fire before input is read, so a process
   * calls this before it presumes another one dead.
   */
  afterPoll(run: () => void): Timer
}
