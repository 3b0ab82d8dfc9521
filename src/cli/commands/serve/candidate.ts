/**
 * The candidate of `serve`. Its only work is to tell a program whether it leads, and for how long that answer is valid.
 */
import type { Leadership } from '../../../election/leadership/leadership.ts'
import type { Clock } from '../../../seams/clock.ts'

/** A promise to a program that this candidate leads at the moment of the response, and for a short time afterwards. */
export interface Permit {
  readonly token: bigint
  readonly tokenScope: string
  /** Counted from when the program sent its request. No other candidate can lead before this time is over. */
  readonly validForMs: number
}

export interface CandidateOptions {
  readonly id: string
  /** The longest validity of a permit. */
  readonly validForMs: number
  /** This bound also applies to the clocks of the programs that ask. */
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
  /** The largest relative drift between our clock and a program's. */
  readonly #drift: number
  #leadership: Leadership | undefined
  #isStopping = false
  #lastPermitEndMs = Number.NEGATIVE_INFINITY

  constructor(options: CandidateOptions) {
    this.id = options.id
    this.#options = options
    this.#drift = 2 * options.maxClockDrift
  }

  /**
   * Call this in the same turn that writes the response. It checks the clock, so it does not depend on a timer having
   * fired.
   */
  permit(): Permit | undefined {
    if (this.leads() === undefined || this.#leadership === undefined) return undefined
    const { token, tokenScope } = this.#leadership
    const { clock, validForMs: mostMs } = this.#options
    const validForMs = Math.floor(Math.min(this.#leadership.remainingMs() * (1 - this.#drift), mostMs))
    if (validForMs <= 0) return undefined
    this.#lastPermitEndMs = Math.max(this.#lastPermitEndMs, clock.monotonicMs() + validForMs)
    return { token, tokenScope, validForMs }
  }

  /** Returns the token if this candidate leads. This is not a permit, so no program may act on it. */
  leads(): bigint | undefined {
    const leadership = this.#leadership
    return leadership?.isValid() === true && !this.#isStopping ? leadership.token : undefined
  }

  /** The scope of the latest leadership, or '' before the first one. */
  get tokenScope(): string {
    return this.#leadership?.tokenScope ?? ''
  }

  /** Returns 0 if this candidate does not lead. */
  remainingMs(): number {
    return this.leads() === undefined ? 0 : (this.#leadership?.remainingMs() ?? 0)
  }

  /** Whether a program may still act on an earlier response. The lease is kept until then. */
  get hasValidPermit(): boolean {
    return this.#options.clock.monotonicMs() < this.#lastPermitEndMs
  }

  /** From now on, this candidate reports that it does not lead. */
  stopAnswering(): void {
    this.#isStopping = true
  }

  /**
   * The work for `lead()`. It ends once the leadership has ended and the last permit has expired. The lease is kept
   * until then, so that no successor leads while a program is still acting on a permit.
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
