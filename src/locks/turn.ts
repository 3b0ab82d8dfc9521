/**
 * The time for which this process has a lock, and passes it from caller to caller.
 *
 * A guard could not tell two holders with one token apart, so after a holder that has read the token, the store has to
 * raise it. The answer to that request also shows whether another process waits. If none does, the turn begins anew, as
 * it would after a release and a win. On a store that cannot raise a token, the turn simply ends.
 */
import type { HeldLeadership } from '../election/leadership/leadership.ts'
import type { LockCandidate } from './lock-candidate.ts'

/** A waiter may have failed to join the line, so a turn does not begin anew for ever. */
const RENEWABLE_MS = 1000

export class Turn {
  readonly candidate: LockCandidate
  readonly leadership: HeldLeadership
  readonly #wonAtMs: number
  #endsAtMs: number

  constructor(candidate: LockCandidate, leadership: HeldLeadership) {
    this.candidate = candidate
    this.leadership = leadership
    this.#wonAtMs = this.#nowMs
    this.#endsAtMs = this.#wonAtMs + candidate.turnMs
  }

  /** Whether another hold may begin. A turn is short, so that other processes get theirs. */
  get isOpen(): boolean {
    return this.#nowMs < this.#endsAtMs
  }

  /** Resolves with whether another hold may begin, with a higher token. Never rejects. */
  async raiseToken(): Promise<boolean> {
    if (this.#nowMs > this.#wonAtMs + RENEWABLE_MS) return false
    const raised = await this.leadership.raiseToken(this.#endsAtMs - this.#nowMs)
    if (raised?.isAwaited === false) this.#endsAtMs = this.#nowMs + this.candidate.turnMs
    return raised !== undefined && this.isOpen
  }

  get #nowMs(): number {
    return this.candidate.settings.env.clock.monotonicMs()
  }
}
