/** One candidacy of an engine without a log. It connects the engine's events with the claim of the managed session. */
import type { Exclusivity, LossReason, Metadata } from '../../../contract/backend.ts'
import { otherExclusivity } from '../../../contract/other-exclusivity.ts'
import type { Claim } from '../../../runtime/session/store-driver.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'

/**
 * The requests that a candidacy sends through its engine. A wait ends after a lease without an answer, or by its
 * signal.
 */
export interface CandidacyProtocol {
  campaign(): void
  /** Gives up the election and pending requests. Resolves with false if the cluster did not confirm it. */
  leave(heir: string | null, signal: AbortSignal | undefined): Promise<boolean>
  /**
   * Whether this candidate is waiting, and so can be named as successor, or null if there was no answer. Only one such
   * request may be open at a time.
   */
  stands(candidate: string, signal: AbortSignal | undefined): Promise<boolean | null>
  proclaim(
    metadata: Metadata,
    signal: AbortSignal | undefined,
  ): Promise<'done' | 'was-not-holder' | 'unknown'>
  /** Called when the session no longer needs the candidacy. */
  over(): void
}

export class EngineCandidacy {
  readonly protocol: CandidacyProtocol
  /** Resolves with the token. Rejects when the candidate gives up. */
  readonly won: Promise<bigint>
  readonly #claim: Claim
  readonly #tokenBase: bigint
  readonly #won = Promise.withResolvers<bigint>()
  #isGranted = false
  #token: number | null = null

  constructor(claim: Claim, protocol: CandidacyProtocol, tokenBase: bigint) {
    this.#claim = claim
    this.#tokenBase = tokenBase
    this.protocol = protocol
    this.won = settledOrAborted(this.#won.promise, claim.signal)
  }

  /** The token without the base, or null if the candidate does not lead. */
  get token(): number | null {
    return this.#token
  }

  waiting(): void {
    this.#claim.waiting()
  }

  granted(token: number): void {
    if (this.#isGranted) return
    this.#isGranted = true
    this.#token = token
    this.#won.resolve(this.#tokenBase + BigInt(token))
  }

  /** Reports that the rank of an advisory leadership has increased. */
  rose(token: number): void {
    if (!this.#isGranted) return
    this.#token = token
    this.#claim.rankChanged(this.#tokenBase + BigInt(token))
  }

  lost(reason: LossReason, cause?: unknown): void {
    this.#token = null
    this.#claim.lost(reason, cause)
  }

  /** Reports that the election uses the other exclusivity. */
  refused(theirs: Exclusivity): void {
    this.#won.reject(otherExclusivity(this.#claim, theirs))
  }
}
