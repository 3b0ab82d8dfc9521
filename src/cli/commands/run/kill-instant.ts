/** When the guard kills the command: before the lease ends, or at the end of the grace if that is earlier. */
import { deadlineAfter } from './guard-protocol.ts'
import type { Deadline, readClocks } from './guard-protocol.ts'

type Clocks = ReturnType<typeof readClocks>

export class KillInstant {
  readonly #marginMs: number
  /** The end of the lease, as it was read last, less the margin. */
  #leaseEnd: Deadline | undefined
  #graceEnd: Deadline | undefined

  /** `marginMs`: between the kill and the end of the lease. */
  constructor(marginMs: number) {
    this.#marginMs = marginMs
  }

  /**
   * `clocks` must be read before `remainingMs`. Then a pause in between makes the instant too early, never too late.
   */
  renew(clocks: Clocks, remainingMs: number): void {
    // After a loss nothing remains, but no other candidate leads before the end that was read last.
    if (remainingMs > 0) this.#leaseEnd = deadlineAfter(clocks, remainingMs - this.#marginMs)
  }

  /** The command was asked to stop. A second grace can only end earlier. */
  grant(clocks: Clocks, graceMs: number): void {
    const end = deadlineAfter(clocks, graceMs)
    this.#graceEnd = this.#graceEnd === undefined ? end : earlier(this.#graceEnd, end)
  }

  get graceEnd(): Deadline | undefined {
    return this.#graceEnd
  }

  /** The deadline for the guard. If no lease was read, it is now. */
  at(clocks: Clocks): Deadline {
    const leaseEnd = this.#leaseEnd ?? deadlineAfter(clocks, 0)
    return this.#graceEnd === undefined ? leaseEnd : earlier(this.#graceEnd, leaseEnd)
  }
}

function earlier(a: Deadline, b: Deadline): Deadline {
  return BigInt(a.monotonicNs) < BigInt(b.monotonicNs) ? a : b
}
