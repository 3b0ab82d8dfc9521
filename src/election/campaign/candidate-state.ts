import type { OngoingFailure } from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import { withError } from '../../redaction/redact.ts'
import type { Clock } from '../../seams/clock.ts'

/**
 * Why a candidate waits. `standby` is the normal case: the store has accepted it, and it is not its turn. `connecting`
 * means that the store has not answered yet. An `unhealthy` or `drained` candidate stays out of the election.
 */
export type WaitReason = 'standby' | 'connecting' | 'unhealthy' | 'drained'

/** What a candidate is doing. `since` is in ms since 1970. An `idle` one has not been asked to campaign, or is done. */
export type CandidateState =
  | { readonly type: 'idle' | 'leading' | 'closed'; readonly since: number }
  | { readonly type: 'waiting'; readonly since: number; readonly reason: WaitReason }
  | FailingState

/** The candidate cannot lead, because the backend fails or because its own work has just thrown. */
export interface FailingState {
  readonly type: 'failing'
  readonly since: number
  readonly reason: 'backend' | 'work'
  /** The message of `error`, without secrets. */
  readonly message: string
  /** The original error. It may hold secrets, so `JSON.stringify` and `console.log` leave it out. */
  readonly error: unknown
}

/** Opening a session may have to wait for an earlier lease and then for a vote. Anything longer counts as a failure. */
const OPENING_LEASES = 2
const OPENING_SLACK_MS = 5000

/** Keeps the facts from which `election.state` is computed on demand, so that the state needs no timer or request. */
export class StateTracker {
  readonly #clock: Clock
  readonly #openingMaxMs: number
  #since: number
  #reason: WaitReason = 'connecting'
  #failing: FailingState | undefined
  #openingAtMs: number | undefined

  constructor(clock: Clock, leaseMs: number) {
    this.#clock = clock
    this.#openingMaxMs = OPENING_LEASES * leaseMs + OPENING_SLACK_MS
    this.#since = clock.wallMs()
  }

  /** The candidate has started or stopped campaigning or leading. */
  changed(): void {
    this.#since = this.#clock.wallMs()
    this.#reason = 'connecting'
    this.#failing = undefined
  }

  waits(reason: WaitReason): void {
    this.#reason = reason
    // A new attempt to connect does not end an outage.
    if (reason !== 'connecting') this.#failing = undefined
  }

  /**
   * Times the opening of a session. Embedded backends wait for a quorum without an error, so the delay is the only
   * symptom.
   */
  opensSession(isOpening: boolean): void {
    this.#openingAtMs = isOpening ? this.#clock.monotonicMs() : undefined
  }

  failed(reason: FailingState['reason'], error: unknown, since = this.#clock.wallMs()): void {
    this.#failing = this.#failingWith(reason, { error, since })
  }

  stateOf(phase: 'idle' | 'campaigning' | 'leading' | 'closed', failure?: OngoingFailure): CandidateState {
    const since = this.#since
    if (phase === 'idle') return this.#failing ?? { type: phase, since }
    if (phase !== 'campaigning') return { type: phase, since }
    if (failure !== undefined) return this.#failingWith('backend', failure)
    return this.#failing ?? this.#overdue() ?? { type: 'waiting', since, reason: this.#reason }
  }

  #failingWith(reason: FailingState['reason'], { error, since }: OngoingFailure): FailingState {
    return withError({ type: 'failing', since: this.#failing?.since ?? since, reason }, error)
  }

  #overdue(): FailingState | undefined {
    if (this.#openingAtMs === undefined) return undefined
    const waitedMs = this.#clock.monotonicMs() - this.#openingAtMs
    if (waitedMs < this.#openingMaxMs) return undefined
    const message = `the backend has not opened a session within ${this.#openingMaxMs} ms`
    const since = Math.round(this.#clock.wallMs() - waitedMs)
    this.failed('backend', new MandateError('BACKEND_UNAVAILABLE', message, {}), since)
    return this.#failing
  }
}
