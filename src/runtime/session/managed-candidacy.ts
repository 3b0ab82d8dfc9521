/** The lifecycle of one candidacy, which is the same for every store. */
import type {
  Cancellable,
  Candidacy,
  CandidacyEvents,
  CandidacyRequest,
  LossReason,
  Metadata,
  OngoingFailure,
  OperatorRequest,
  Renewal,
} from '../../contract/backend.ts'
import { releaseOf } from '../../contract/spread-names.ts'
import type { Clock } from '../../seams/clock.ts'
import { LateSignal } from '../../seams/late-signal.ts'
import { deferred } from '../../waiting/deferred.ts'
import { asOutage } from './close-driver.ts'
import { checkToken, isForbidden, isRefusal, newFailures } from './failures.ts'
import type { Claim, SessionDriver } from './store-driver.ts'
import type { BackgroundFailure } from '../../contract/backend.ts'

type LeaveResult = 'left' | 'was-not-holder' | 'unknown'

/** The part of the session that a candidacy needs. */
export interface CandidacyHost {
  readonly driver: SessionDriver
  readonly clock: Clock
  /** Aborts when the session has ended. The store then frees everything that the session held. */
  readonly over: AbortSignal
  /** Returns `own`, or else the session's newest renewal, unless its lease has expired. */
  liveRenewal(own: Renewal | undefined): Renewal | undefined
  /** Why the session is not being renewed. */
  failure(): OngoingFailure | undefined
  /** Calls the candidacy's `tryConfirmWin` at the next renewal. */
  awaitProof(candidacy: ManagedCandidacy): void
  /** Reports that a candidacy has ended. The next one in the same election waits for `released`. */
  ended(candidacy: ManagedCandidacy, released: Promise<void>): void
  /** Waits before a failed call is retried, and resolves early if the session ends. */
  pause(tries: number): Promise<void>
  /** Resolves with the result of `promise`, or with `unknown` if that takes too long. */
  awaitOrUnknown<T>(promise: Promise<T>, o: Cancellable): Promise<T | 'unknown'>
  /** Stops renewing the session, because the store has forbidden a release. */
  abandon(cause: unknown): void
  report(during: string, error: unknown, activity?: BackgroundFailure['activity']): void
}

/** Created only once, because capturing an exception's stack costs as much as the rest of a release. */
const CANDIDACY_ENDED = new DOMException('the candidacy has ended', 'AbortError')

const late = Symbol('late')
type SignalSource = { readonly [late]: LateSignal }
/** All claims share this getter, because V8 turns an object literal with a getter of its own into a hash table. */
const SIGNAL: PropertyDescriptor = {
  enumerable: true,
  get(this: SignalSource) {
    return this[late].signal
  },
}

type State =
  | { readonly is: 'asking' }
  /**
   * The store has granted the election, but the win is reported only once a renewal proves that the session is alive.
   */
  | { readonly is: 'granted'; readonly token: bigint }
  | { readonly is: 'held'; readonly token: bigint }
  | { readonly is: 'over' }

/** Whether the target of a handover waits in the election. `unsupported` means that the driver cannot find out. */
type TargetStatus = 'waiting' | 'absent' | 'unsupported' | 'no-answer'

export class ManagedCandidacy implements Candidacy {
  readonly claim: Claim
  hasReported = false
  readonly #on: CandidacyEvents
  readonly #host: CandidacyHost
  readonly #abort = new LateSignal()
  #state: State = { is: 'asking' }
  /** Settles with the latest call of `acquire`. Undefined if no request has been sent to the store. */
  #acquiring: Promise<unknown> | undefined
  /** `claim.lost` was called before `acquire` resolved. */
  #isLost = false
  #hasReportedWaiting = false
  #failure: OngoingFailure | undefined
  /** An operator's request that arrived before the win that it refers to. */
  #earlyRequest: OperatorRequest | undefined
  /** The newest update of the metadata. */
  #updating: Promise<unknown> | undefined
  /** The pending checks of whether an operator's chosen successor is waiting, keyed by its id. */
  #targetChecks: Map<string, Promise<TargetStatus>> | undefined
  /** The latest call of `isWaiting`. */
  #waitingQuery: Promise<unknown> = Promise.resolve()
  /** Only set if each election has its own lease. */
  #ownRenewal: Renewal | undefined

  constructor(request: CandidacyRequest, on: CandidacyEvents, host: CandidacyHost) {
    this.#on = on
    this.#host = host
    const claim: Omit<Claim, 'signal'> & SignalSource = {
      [late]: this.#abort,
      waiting: () => {
        this.#failure = undefined
        if (this.#hasReportedWaiting || !this.#isAcquiring()) return
        this.#hasReportedWaiting = true
        this.#emit(() => on.waiting())
      },
      rivalIsAlive: (leader) => {
        if (this.#isAcquiring()) this.#emit(() => on.rivalIsAlive?.(leader))
      },
      lost: (reason, cause) => this.#lost(reason, cause),
      renewed: (renewal) => {
        this.#ownRenewal = renewal
        if (this.holds) this.renewed(renewal)
        else this.tryConfirmWin()
      },
      rankChanged: (order) => this.#rankChanged(order),
      // The spread comes last, because Node.js 20 adds fields fifty times more slowly to a literal that begins with
      // one.
      ...request,
    }
    this.claim = Object.defineProperty(claim, 'signal', SIGNAL) as typeof claim & Pick<Claim, 'signal'>
  }

  get holds(): boolean {
    return this.#state.is === 'held'
  }

  get failure(): OngoingFailure | undefined {
    return this.#failure ?? this.#host.failure()
  }

  /** Calls `acquire` until the store grants or refuses the election. */
  async campaign(): Promise<void> {
    const isNewFailure = newFailures(this.#host.clock)
    for (let tries = 1; this.#isAcquiring(); tries++) {
      this.#isLost = false
      const acquiring = this.#acquire()
      this.#acquiring = acquiring.catch(() => undefined)
      try {
        const token = await acquiring
        if (!this.#isAcquiring()) return
        if (this.#isLost) continue
        checkToken(token)
        this.#failure = undefined
        this.#state = { is: 'granted', token }
        return this.tryConfirmWin()
      } catch (error) {
        if (!this.#isAcquiring()) return
        this.#failure = { error, since: this.#failure?.since ?? this.#host.clock.wallMs() }
        if (isRefusal(error)) return void this.end('refused', error)
        if (isNewFailure(error)) this.#host.report(`campaign for '${this.claim.election}'`, error)
        await this.#host.pause(tries)
      }
    }
  }

  /** A driver written in JavaScript may throw synchronously, or return a foreign kind of promise. */
  #acquire(): Promise<bigint> {
    try {
      return Promise.resolve(this.#host.driver.acquire(this.claim))
    } catch (error) {
      return Promise.reject(error)
    }
  }

  /** Reports the win if there is one and a renewal proves its lease. */
  tryConfirmWin(): void {
    if (this.#state.is !== 'granted') return
    const renewal = this.#host.liveRenewal(this.#ownRenewal)
    if (renewal === undefined) return this.#host.awaitProof(this)
    const { token } = this.#state
    this.#state = { is: 'held', token }
    this.#emit(() => this.#on.won({ token, renewal }))
    if (this.#earlyRequest !== undefined) void this.handoverRequested(this.#earlyRequest)
  }

  renewed(renewal: Renewal): void {
    if (this.holds) this.#emit(() => this.#on.renewed(renewal))
  }

  #rankChanged(order: bigint): void {
    if (this.#state.is === 'granted') this.#state = { is: 'granted', token: order }
    if (this.holds) this.#emit(() => this.#on.rankChanged?.(order))
  }

  // ---- an operator's request ------------------------------------------------------------------------------------

  /** Resolves with undefined if the request refers to another leadership, or to one that has not been won yet. */
  async handoverRequested(request: OperatorRequest): Promise<'told' | 'no-such-candidate' | undefined> {
    const { token, to } = request
    if (!this.holds) this.#earlyRequest = request
    if (!this.#leads(token)) return undefined
    const target = to === null ? undefined : await this.#checkTarget(to)
    // The operator repeats a request that gets no answer.
    if (target === 'no-answer') return undefined
    if (!this.#leads(token) || this.#on.handoverRequested === undefined) return undefined
    if (target === 'absent') return 'no-such-candidate'
    this.#emit(() => this.#on.handoverRequested?.({ to }))
    return 'told'
  }

  /** Duplicates of a request share one check, or a duplicate could take effect after the operator was refused. */
  #checkTarget(to: string): Promise<TargetStatus> {
    const checks = (this.#targetChecks ??= new Map<string, Promise<TargetStatus>>())
    const check = checks.get(to) ?? this.#queryTarget(to, {}).finally(() => checks.delete(to))
    checks.set(to, check)
    return check
  }

  /** Sends one query at a time, because the engines handle only one, and an operator may ask during a transfer. */
  #queryTarget(candidate: string, o: Cancellable): Promise<TargetStatus> {
    const query = async (): Promise<TargetStatus> => {
      const isWaiting = await this.#host.driver.isWaiting?.(this.claim, candidate, o)
      if (isWaiting === undefined) return 'unsupported'
      return isWaiting ? 'waiting' : 'absent'
    }
    const status = this.#waitingQuery.then(query).catch((): TargetStatus => 'no-answer')
    this.#waitingQuery = status
    return status
  }

  #leads(token: bigint): boolean {
    return this.#state.is === 'held' && this.#state.token === token
  }

  // ---- what the caller asks -------------------------------------------------------------------------------------

  async leave(o: Cancellable): Promise<LeaveResult> {
    if (this.#state.is === 'over') return 'was-not-holder'
    return this.#host.awaitOrUnknown(this.#giveBack(undefined), o)
  }

  async transfer(to: string, o: Cancellable): Promise<'done' | 'refused' | 'unknown'> {
    if (!this.holds || this.#host.driver.isWaiting === undefined) return 'refused'
    const query = this.#queryTarget(to, o)
    // The query changes nothing in the store, so the leadership continues if it goes unanswered.
    if ((await this.#host.awaitOrUnknown(query, o)) !== 'waiting' || !this.holds) return 'refused'
    const left = await this.#host.awaitOrUnknown(this.end('transferred', undefined, to), o)
    if (left === 'unknown') return 'unknown'
    // `was-not-holder` here means that the successor has left in the meantime, so the election is free.
    return left === 'left' ? 'done' : 'refused'
  }

  /** Sends updates one at a time, so that the newest one takes effect last. */
  proclaim(metadata: Metadata, o: Cancellable): Promise<'done' | 'was-not-holder' | 'unknown'> {
    const update = async (): Promise<'done' | 'was-not-holder' | 'unknown'> => {
      const { driver } = this.#host
      if (!this.holds || driver.updateMetadata === undefined) return 'was-not-holder'
      try {
        return (await driver.updateMetadata(this.claim, metadata, o)) ? 'done' : 'was-not-holder'
      } catch (error) {
        if (isRefusal(error)) throw error
        return 'unknown'
      }
    }
    const updated = Promise.resolve(this.#updating).then(update)
    this.#updating = updated.catch(() => undefined)
    return this.#host.awaitOrUnknown(updated, o)
  }

  // ---- the end --------------------------------------------------------------------------------------------------

  /** Notifies the caller first, because the successor may lead as soon as the store gets the release. */
  end(reason: LossReason, cause?: unknown, successor?: string): Promise<LeaveResult> {
    if (this.#state.is === 'over') return Promise.resolve('was-not-holder')
    const left = this.#giveBack(successor)
    this.#emit(() => this.#on.ended(cause === undefined ? { reason } : { reason, cause }))
    return left
  }

  #lost(reason: LossReason | undefined, cause: unknown): void {
    if (this.#isAcquiring()) this.#isLost = true
    // This win has not been reported yet, so the caller has lost nothing, and the campaign continues.
    if (this.#state.is === 'granted') {
      this.#state = { is: 'asking' }
      // Runs after the driver's call has returned, because the driver may still have to remove the old entry.
      queueMicrotask(() => void this.campaign())
    }
    if (!this.holds) return
    const isExpired = this.#host.liveRenewal(this.#ownRenewal) === undefined
    void this.end(reason ?? (isExpired ? 'expired' : 'revoked'), cause)
  }

  #giveBack(successor: string | undefined): Promise<LeaveResult> {
    this.#state = { is: 'over' }
    this.#abort.abort(() => CANDIDACY_ENDED)
    const answer = deferred<LeaveResult>()
    this.#host.ended(this, this.#release(successor, answer.resolve))
    return answer.promise
  }

  /**
   * Answers the caller after the first attempt, but retries until the release succeeds, because the session stays alive
   * and the election would never expire.
   */
  async #release(successor: string | undefined, answer: (is: LeaveResult) => void): Promise<void> {
    const { driver, over, report, pause, abandon } = this.#host
    if (this.#acquiring === undefined) return answer('was-not-holder')
    // Wait for a pending `acquire`, so that a win in flight is released too.
    await (driver.releaseCancels === true ? undefined : this.#acquiring)
    if (this.#updating !== undefined) await this.#host.awaitOrUnknown(this.#updating, {})
    const isNewFailure = newFailures(this.#host.clock)
    for (let tries = 1; !over.aborted; tries++) {
      try {
        const is = await driver.release(this.claim, { successor })
        return answer(is === 'released' ? 'left' : 'was-not-holder')
      } catch (error) {
        this.hasReported = true
        answer('unknown')
        if (isNewFailure(error))
          report(releaseOf(this.claim.election), over.aborted ? asOutage(error) : error, 'release')
        if (isForbidden(error)) return abandon(error)
        await pause(tries)
      }
    }
    answer('left')
  }

  /** An error of the user's listener must not look like a failure of the store. */
  #emit(event: () => void): void {
    try {
      event()
    } catch (error) {
      this.#host.report('candidacy event', error)
    }
  }

  #isAcquiring(): boolean {
    return this.#state.is === 'asking'
  }
}
