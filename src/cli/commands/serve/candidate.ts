/** The candidate of `serve`. Its work is to answer whether it leads, and for how long a program may act upon that. */
import type { Leadership } from '../../../election/leadership.ts'
import type { Clock } from '../../../seams/clock.ts'

/** This candidate leads at the instant of the answer. */
export interface Permit {
  readonly token: bigint
  readonly tokenScope: string
  /** Counts from when the question was sent. No other candidate leads before it is over. */
  readonly validForMs: number
}

export interface CandidateOptions {
  readonly id: string
  /** The longest permit. */
  readonly validForMs: number
  /** Includes the clocks of the programs that ask. */
  readonly maxClockDrift: number
  readonly clock: Pick<Clock, 'monotonicMs' | 'setTimer'>
  /** Called after each change of `leads()`. */
  readonly changed: (event: LeadershipEvent) => void
}

export type LeadershipEvent =
  | { readonly is: 'elected'; readonly token: bigint }
  | { readonly is: 'lost'; readonly token: bigint; readonly reason: string }

export class ServedCandidate {
  readonly id: string
  readonly #options: CandidateOptions
  /** Between our clock and that of a program. */
  readonly #drift: number
  #leadership: Leadership | undefined
  #isStopping = false
  #lastPermitEndMs = Number.NEGATIVE_INFINITY

  constructor(options: CandidateOptions) {
    this.id = options.id
    this.#options = options
    this.#drift = 2 * options.maxClockDrift
  }

  /** Call it in the turn that writes the answer. It compares the deadline with the clock, even if no timer has fired yet. */
  permit(): Permit | undefined {
    if (this.leads() === undefined || this.#leadership === undefined) return undefined
    const { token, tokenScope } = this.#leadership
    const { clock, validForMs: mostMs } = this.#options
    const validForMs = Math.floor(Math.min(this.#leadership.remainingMs() * (1 - this.#drift), mostMs))
    if (validForMs <= 0) return undefined
    this.#lastPermitEndMs = Math.max(this.#lastPermitEndMs, clock.monotonicMs() + validForMs)
    return { token, tokenScope, validForMs }
  }

  /** The token with which it leads. It is not a permit, so no program may act upon it. */
  leads(): bigint | undefined {
    const leadership = this.#leadership
    return leadership?.isValid() === true && !this.#isStopping ? leadership.token : undefined
  }

  /** The scope of the latest leadership; '' before the first one. */
  get tokenScope(): string {
    return this.#leadership?.tokenScope ?? ''
  }

  /** 0 if it does not lead. */
  remainingMs(): number {
    return this.leads() === undefined ? 0 : (this.#leadership?.remainingMs() ?? 0)
  }

  /** From here on it answers that it does not lead. */
  stopAnswering(): void {
    this.#isStopping = true
  }

  /**
   * The work of `lead()`. It ends when the leadership and the last permit are over. Until then the lease is kept, so that no
   * successor leads while a program acts upon a permit.
   */
  readonly work = async (leadership: Leadership): Promise<never> => {
    const { clock, changed } = this.#options
    const { token } = leadership
    this.#leadership = leadership
    changed({ is: 'elected', token })
    const reason = await leadership.lost
    changed({ is: 'lost', token, reason })
    const leftMs = this.#lastPermitEndMs - clock.monotonicMs()
    if (leftMs > 0)
      await new Promise<void>((resolve) => void clock.setTimer(leftMs * (1 + this.#drift) + 1, resolve))
    throw leadership.signal.reason
  }
}
