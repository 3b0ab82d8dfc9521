/**
 * Decides which jumps of a machine's clocks to simulate. A leader cannot notice a sleep that coincides with a backward
 * step of about the same length, because the wall clock then agrees with the monotonic one (`system/elapsed.ts`). Such
 * jumps are documented, and not simulated.
 */
interface Jump {
  readonly at: number
  /** By how much the wall clock has moved ahead of the monotonic one. */
  readonly ms: number
  readonly isSleep: boolean
}

/** Two jumps within this difference may cancel out: the 50 ms of `elapsed.ts`, and its slack. */
const ABOUT_MS = 80

export class ClockJumps {
  /** Older jumps are before every renewal that may still be valid. */
  readonly #windowMs: number
  #jumps: Jump[] = []

  constructor(windowMs: number) {
    this.#windowMs = windowMs
  }

  /** Returns false if the jump would hide a sleep, or be hidden by one. Otherwise remembers it. */
  admits(jump: Jump): boolean {
    this.#jumps = this.#jumps.filter(({ at }) => jump.at - at < this.#windowMs)
    if (this.#hides(jump)) return false
    this.#jumps.push(jump)
    return true
  }

  #hides(jump: Jump): boolean {
    let sum = jump.ms
    let slept = jump.isSleep
    let back = jump.ms < 0
    for (const earlier of this.#jumps.toReversed()) {
      sum += earlier.ms
      slept ||= earlier.isSleep
      back ||= earlier.ms < 0
      // During a sleep the sum passes through all values up to its end.
      const before = jump.isSleep ? sum - jump.ms : sum
      if (slept && back && Math.min(before, sum) <= ABOUT_MS && Math.max(before, sum) >= -ABOUT_MS)
        return true
    }
    return false
  }
}
