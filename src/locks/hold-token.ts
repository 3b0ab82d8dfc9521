/**
 * The token of one hold, and whether its program may know it.
 *
 * The holders of one turn would all have the same token, so a guard would accept the late write of the first in the middle
 * of the second's work. Therefore the next holder needs a higher token if this one may know its own, and a holder that has
 * ended without reading its token can no longer get it.
 */
import type { TokenLoan } from '../lock-contract/guarded-lock.ts'

export class HoldToken {
  readonly #token: bigint
  #wasRead = false
  #openLoans = 0
  #hasEnded = false

  constructor(token: bigint) {
    this.#token = token
  }

  /** Whether the program may still write with this token after its work. */
  get isKnown(): boolean {
    return this.#wasRead
  }

  /** Undefined if the work has ended without reading it. */
  read(): bigint | undefined {
    this.#wasRead ||= !this.#hasEnded
    return this.#wasRead ? this.#token : undefined
  }

  /** Undefined once the work has ended. */
  lend(): TokenLoan | undefined {
    if (this.#hasEnded) return undefined
    this.#openLoans++
    return { token: this.#token, repay: () => void this.#openLoans-- }
  }

  /** The work has ended. A transaction that it has left open can still write, so its loan counts as a read. */
  end(): void {
    this.#wasRead ||= this.#openLoans > 0
    this.#hasEnded = true
  }
}
