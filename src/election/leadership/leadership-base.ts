/**
 * The object that a leader holds, from its win to its release. A successor may start as soon as the store has released
 * the election, so the leader's work has to be over by then. However a leadership ends, it therefore takes the same
 * steps: `isValid()` turns false, the signal aborts, the work stops, and only then is the release sent.
 * `leaseSignal` aborts just before the release, or as soon as the lease is lost.
 *
 * `end` takes the first two steps, synchronously. `release` waits for any work that was registered with `drainFirst`,
 * and takes the last. If the lease runs out instead, the store waits for nobody. The leader then relies on its
 * deadline, which passes before the lease does (`session-deadline.ts`).
 */
import { checkCandidateId } from '../../contract/backend.ts'
import { isFailureElection } from '../../contract/failure-names.ts'
import { releaseOf } from '../../contract/spread-names.ts'
import { signalIn } from '../../waiting/call-signal.ts'
import { UserWork } from '../../waiting/inside-work.ts'
import { pause } from '../../waiting/pause.ts'
import { answerWithin } from '../../waiting/within.ts'
import type {
  Cancellable,
  Candidacy,
  LossReason,
  Metadata,
  HandoverRequest,
  Renewal,
} from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import { publish } from '../../observability/channels.ts'
import { LossNotice } from './loss-notice.ts'
import { metadataOf } from '../options.ts'
import type { ElectionSettings } from '../options.ts'
import type { Dependent, LiveDeadline } from './session-deadline.ts'
import { WorkStop } from '../work/work-stop.ts'

/**
 * A symbol instead of a #private name, so that the signals and `lost` can be read through a `Proxy` or a derived object.
 */
const notice = Symbol('notice')

/** The delay before a report of stuck work is sent again, if the store has not answered. */
const REPORT_AGAIN_MS = 1000

type HandOverResult = 'done' | 'refused' | 'unknown'

/** The common part of all leaderships. The methods are bound, so you can destructure them: `const { isValid } = leadership`. */
export interface LeadershipBase {
  readonly candidateId: string
  readonly electionName: string
  /** Aborts when the leadership ends. `isValid()` is false before that, and stays false. */
  readonly signal: AbortSignal
  /**
   * Aborts when a successor may start: the lease is lost, or Mandate no longer waits for the work. In a planned stop that
   * is later than `signal`, so pass `signal` to waits, and this to requests that should finish. Under `campaign()` nothing
   * waits for the work, so it aborts right after `signal`.
   */
  readonly leaseSignal: AbortSignal
  /** Resolves with the reason after `signal` has aborted. Never rejects. */
  readonly lost: Promise<LossReason>
  /**
   * Whether this process leads now, by its own clocks. It sends no request and allocates nothing. In time mode no other
   * candidate leads while this is true. In token mode another candidate may lead at the same time. In an advisory
   * election, so may a candidate on the other side of a network partition.
   */
  isValid(): boolean
  /** @throws LEADERSHIP_LOST */
  assertValid(): void
  /** How long `isValid()` stays true without another renewal, in ms. 0 if it is false. */
  remainingMs(): number
  /**
   * Gives up the leadership: aborts `signal`, and then releases, so that the next candidate leads immediately. Resolves after the
   * release. In the work of `lead()` it resolves before, because the release waits for the work.
   * Idempotent. Also resolves if the leadership was lost before.
   */
  resign(): Promise<void>
  /**
   * Fails the work from a callback, where an exception would not reach it. `signal` aborts at once, and when the work
   * has stopped, `error` counts as if the work had thrown it. Under `campaign()` the error is reported, and the leadership
   * is given up. Only the first call counts, and none after the leadership has ended.
   */
  fail(error: unknown): void
  /**
   * Hands over to the candidate with the id `to`. `signal` aborts first, so the two leaderships never overlap. If that
   * candidate does not wait in the election, the answer is `refused`, and the leadership is released as by `resign()`.
   * The handover waits until the work has stopped, and goes ahead even if the call has resolved with `unknown` before
   * that: at once inside the work, and otherwise after a lease.
   * @throws UNSUPPORTED, INVALID_OPTIONS
   */
  transfer(to: string, o?: Cancellable): Promise<'done' | 'refused' | 'unknown'>
  /**
   * Replaces the metadata that observers see. `unknown`: the answer was lost, so the metadata may have changed or not.
   * @throws UNSUPPORTED, INVALID_OPTIONS, LIMIT_EXCEEDED
   */
  proclaim(metadata: Metadata, o?: Cancellable): Promise<'done' | 'was-not-holder' | 'unknown'>
  /** The same as `resign()`. */
  [Symbol.asyncDispose](): Promise<void>
}

export interface Win {
  readonly settings: ElectionSettings
  readonly tokenScope: string
  readonly candidacy: Candidacy
  /** The deadline may be shared by all leaderships of a session. */
  readonly deadline: LiveDeadline
  /** If this is undefined, a handover request ends the leadership immediately. */
  readonly onHandoverRequest: ((request: HandoverRequest) => unknown) | undefined
}

export abstract class HeldLeadershipBase implements LeadershipBase, Dependent {
  readonly candidateId: string
  readonly electionName: string
  declare readonly signal: AbortSignal
  declare readonly leaseSignal: AbortSignal
  declare readonly lost: Promise<LossReason>
  /** These are own properties, so that `{ ...leadership }` copies them. */
  static readonly #notices: PropertyDescriptorMap = {
    signal: {
      enumerable: true,
      get(this: HeldLeadershipBase) {
        return this[notice].signal
      },
    },
    leaseSignal: {
      enumerable: true,
      get(this: HeldLeadershipBase) {
        return this[notice].leaseSignal
      },
    },
    lost: {
      enumerable: true,
      get(this: HeldLeadershipBase) {
        return this[notice].lost
      },
    },
  }
  readonly #win: Win
  #working: Promise<unknown> | undefined
  readonly [notice] = new LossNotice()
  #isHeld = true
  /** Stays true while the work stops, until the lease is lost or the release is sent. */
  #isLeased = true
  #metadata: Metadata
  #stop: WorkStop | undefined
  /** Whether the win was published. If not, the end is not published either. */
  #isElected = false
  #reason: LossReason | undefined
  /** Whether the session has ended the candidacy, in which case it also sends any release that is needed. */
  #hasCandidacyEnded = false
  #drained: Promise<void> | undefined
  /** A call of `transfer`, which is carried out in place of the release. */
  #successor:
    | { readonly to: string; readonly o: Cancellable; readonly answer: (is: HandOverResult) => void }
    | undefined
  #failure: { readonly error: unknown } | undefined
  #request: HandoverRequest | undefined
  #releasing: Promise<void> | undefined

  constructor(win: Win) {
    this.candidateId = win.settings.candidateId
    this.electionName = win.settings.name
    Object.defineProperties(this, HeldLeadershipBase.#notices)
    this.#win = win
    this.#metadata = win.settings.metadata
    if (this.isValid()) win.deadline.add(this)
  }

  /** The token as decimal text, for channels and errors. Empty if there is none. */
  protected abstract get tokenText(): string

  /** Identifies this leadership in messages. */
  abstract get title(): string

  /** The candidate's metadata, or what the latest `proclaim()` has replaced it with. */
  get proclaimed(): Metadata {
    return this.#metadata
  }

  /** Why the leadership ended. Undefined before `signal` aborts. */
  get reason(): LossReason | undefined {
    return this.#reason
  }

  /**
   * Whether a check has already found the lease expired. This reads no clock, and the signal may not have aborted yet.
   */
  get wasFoundExpired(): boolean {
    return this.#win.deadline.lapse !== undefined
  }

  /** Whether the event loop was blocked when the lease expired. */
  get wasStalled(): boolean {
    return this.#win.deadline.wasStalled
  }

  /** Whether an operator or a drain has requested a handover. */
  get wasAskedToResign(): boolean {
    return this.#request !== undefined
  }

  /** Waits for the work once it has been told to stop, and knows how urgent that is. */
  get workStop(): WorkStop {
    return (this.#stop ??= new WorkStop(this.#win.settings, {
      isLeased: () => this.leasedMs > 0,
      publish: (added) => this.#addToMetadata(added),
    }))
  }

  /** The user's work under this leadership, once `beginWork()` was called. */
  get userWork(): UserWork | undefined {
    return this[notice].work
  }

  /** Prepares for the user's work, for which `close()` of each of the `owners` waits. The caller runs it and ends it. */
  beginWork(owners: readonly object[], onUncaught?: () => void): UserWork {
    return (this[notice].work = new UserWork({
      owners,
      leaseMs: this.#win.settings.leaseMs,
      onUncaught: () => {
        this.workStop.noteUncaught()
        onUncaught?.()
      },
    }))
  }

  /** How long no successor can start, in ms. Unlike `remainingMs()`, it does not drop to 0 while the work stops. */
  get leasedMs(): number {
    return this.#isLeased ? this.#win.deadline.remainingMs() : 0
  }

  /** Tells whether the work has learned of the loss. */
  get notice(): Pick<LossNotice, 'forgetReaders' | 'wasNoticed'> {
    return this[notice]
  }

  /** Reads the clock each time. After a pause, the timer that ends the leadership may not have run yet. */
  readonly isValid = (): boolean => {
    if (this.#isHeld && this.#win.deadline.holds()) return true
    this[notice].seen()
    return false
  }

  /** Like `isValid()`, but does not end a leadership whose deadline has passed. For the simulator. */
  seemsValid(): boolean {
    return this.#isHeld && this.#win.deadline.seemsToHold()
  }

  readonly assertValid = (): void => {
    if (!this.isValid()) throw this.#lossError(this.#reason ?? this.#win.deadline.lapse ?? 'expired')
  }

  readonly remainingMs = (): number => (this.isValid() ? this.#win.deadline.remainingMs() : 0)

  readonly resign = async (): Promise<void> => {
    this.end('resigned')
    // In `lead()` the release waits for the work, which may await this call.
    if (this.#drained === undefined) await this.release()
  }

  readonly fail = (error: unknown): void => {
    if (!this.isValid()) return
    this.#failure = { error }
    // Under `campaign()` nothing waits for the work, so nothing else would report its error.
    if (this.#drained === undefined) this.#report(`work of election '${this.electionName}'`, error)
    this.workStop.hurry('unplanned')
    this.end('resigned', error)
  }

  readonly transfer = async (to: string, o: Cancellable = {}): Promise<HandOverResult> => {
    checkCandidateId(to, 'to')
    const signal = signalIn(o)
    this.#checkSupported('transfer', this.#capabilities.transfer !== 'none')
    if (to === this.candidateId) {
      const message = `'${to}' leads already; name another candidate`
      throw new MandateError('INVALID_OPTIONS', message, { option: 'to', value: to })
    }
    if (!this.isValid()) {
      // `isValid()` may only just have noticed the deadline, so abort the signal before the caller gets the result.
      this.expire()
      return 'refused'
    }
    return new Promise((answer) => {
      this.#successor = { to, o: { signal }, answer }
      void this.#isHeldUpByWork().then((isHeldUp) => isHeldUp && answer('unknown'))
      this.end('transferred')
    })
  }

  /** Whether the work delays a transfer for too long. It may be awaiting the transfer, even if the stack does not show it. */
  async #isHeldUpByWork(): Promise<boolean> {
    if (this.#drained === undefined) return false
    if (this.userWork?.isCurrent === true) return true
    const { env, leaseMs } = this.#win.settings
    return (await answerWithin(this.#drained, true, { clock: env.clock, ms: leaseMs })) === true
  }

  readonly proclaim = async (
    metadata: Metadata,
    o: Cancellable = {},
  ): Promise<'done' | 'was-not-holder' | 'unknown'> => {
    const copy = metadataOf(metadata, this.#capabilities, 'metadata')
    this.#checkSupported('proclaim', this.#capabilities.proclaim)
    const signal = signalIn(o)
    if (!this.isValid()) return 'was-not-holder'
    this.#metadata = copy
    return this.#win.candidacy.proclaim(copy, { signal })
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.resign()
  }

  // ---- events of the store ----------------------------------------------------------------------------------------

  extend(renewal: Renewal): void {
    if (this.#isLeased) this.#win.deadline.renew(renewal)
  }

  endedByStore(reason: LossReason, cause: unknown): void {
    this.#hasCandidacyEnded = true
    this.#loseLease(reason, cause)
  }

  /** Only the first handover request counts, except that a forced one may follow it, even while the work stops. */
  requestHandover(request: HandoverRequest): void {
    const isRepeated = this.#request !== undefined && (request.force !== true || this.#request.force === true)
    if (request.force === true) this.workStop.hurry('forced')
    if (isRepeated || !this.isValid()) return
    this.#request = request
    this.#carryOut(request).catch((error: unknown) => {
      this.#report(`an operator's request about election '${this.electionName}'`, error)
    })
  }

  async #carryOut(request: HandoverRequest): Promise<void> {
    if (this.#win.onHandoverRequest !== undefined) await this.#win.onHandoverRequest(request)
    else if (request.to === null) this.end('resigned')
    else await this.transfer(request.to)
  }

  // ---- the end ------------------------------------------------------------------------------------------------------

  expire(): void {
    this.#loseLease('expired')
  }

  /** The lease may also be lost while the work stops, which turns a planned stop into an unplanned one. */
  #loseLease(reason: LossReason, cause?: unknown): void {
    this.#forgetLease()
    this.workStop.hurry('unplanned')
    this.end(reason, cause)
    this.#abortLeaseSignal(this.#win.deadline.lapse ?? reason, cause)
  }

  #abortLeaseSignal(reason: LossReason, cause?: unknown): void {
    this[notice].announceLeaseEnd(() => this.#lossError(reason, cause))
  }

  #forgetLease(): void {
    this.#isLeased = false
    this.#win.deadline.remove(this)
  }

  /** The error that was passed to `fail()`. */
  get failure(): { readonly error: unknown } | undefined {
    return this.#failure
  }

  /**
   * Ends the leadership in this process, and starts its release. The signal's listeners run inside this call, and may
   * check `isValid()` or end the leadership again, so its state changes before they are told. The release starts even
   * if one of them throws, or the session would go on renewing an election that nobody leads.
   *
   * Only the first call counts. If a check has already found the deadline passed, the leadership ended then, and keeps
   * that reason.
   */
  end(reason: LossReason, cause?: unknown): void {
    this.#isHeld = false
    if (this.#reason !== undefined) return
    const firstReason = this.#win.deadline.lapse ?? reason
    this.#reason = firstReason
    if (firstReason !== 'resigned' && firstReason !== 'transferred') this.workStop.hurry('unplanned')
    try {
      this[notice].announce(firstReason, () => this.#lossError(firstReason, cause))
    } finally {
      void this.release()
    }
    if (this.#isElected) publish('mandate:lost', () => ({ ...this.#about(), reason: firstReason }))
  }

  /**
   * Makes the release wait for `drained`, because work takes time to stop after its signal has aborted. The lease is
   * still renewed until then, which keeps the successor out. Call it before the leadership ends.
   */
  drainFirst(drained: Promise<void> | undefined): void {
    this.#drained = drained
  }

  /** Settles when the work of `lead()` has ended, which may be long after the release. */
  get working(): Promise<unknown> | undefined {
    return this.#working
  }

  set working(working: Promise<unknown>) {
    this.#working = working
  }

  /**
   * Ends the leadership, and resolves when the store has released it. Never rejects.
   *
   * This method and `end` call each other, so that a caller of either gets both, with the end first. That does not
   * loop: `end` returns early once it has a reason, and all calls of this method share one release.
   */
  release(): Promise<void> {
    this.end('resigned')
    return (this.#releasing ??= this.#releaseWhenDrained())
  }

  /**
   * A transfer is a release too, so it also waits for the work. If the store carries it out, the candidacy ends with
   * it. If it is refused, this process has stopped leading all the same, so the election is released as usual.
   */
  async #releaseWhenDrained(): Promise<void> {
    await this.#drained
    this.#forgetLease()
    this.#abortLeaseSignal(this.#reason ?? 'resigned')
    const { candidacy, settings } = this.#win
    if (this.#successor !== undefined) {
      const { to, o, answer } = this.#successor
      let is: HandOverResult = 'refused'
      try {
        if (!this.#hasCandidacyEnded) is = await candidacy.transfer(to, o)
      } catch (error) {
        is = 'unknown'
        this.#report(`transfer of election '${this.electionName}'`, error)
      }
      answer(is)
    }
    if (!this.#hasCandidacyEnded) await leave(candidacy, settings)
  }

  // ---- diagnostics ------------------------------------------------------------------------------------------------

  /** Called when the campaign resolves with this leadership. */
  elected(): void {
    if (isFailureElection(this.electionName)) return
    this.#isElected = true
    publish('mandate:elected', () => ({ ...this.#about(), tokenScope: this.#win.tokenScope }))
  }

  renewed(): void {
    if (!this.#isHeld || isFailureElection(this.electionName)) return
    publish('mandate:renewed', () => ({ ...this.#about(), remainingMs: this.remainingMs() }))
  }

  /** Resolves with false if it should be tried again. A refusal is final, and the log has the same report. */
  async #addToMetadata(added: Metadata): Promise<boolean> {
    const isAboutToRelease = !this.#isHeld && Object.keys(added).length === 0
    if (isAboutToRelease || this.leasedMs === 0 || !this.#capabilities.proclaim) return true
    try {
      const metadata = metadataOf({ ...this.#metadata, ...added }, this.#capabilities, 'metadata')
      if ((await this.#win.candidacy.proclaim(metadata, {})) !== 'unknown') return true
    } catch {
      return true
    }
    await pause(this.#win.settings.env.clock, REPORT_AGAIN_MS)
    return false
  }

  get #capabilities(): ElectionSettings['backend']['capabilities'] {
    return this.#win.settings.backend.capabilities
  }

  #report(during: string, error: unknown): void {
    this.#win.settings.env.report({ during, error })
  }

  #checkSupported(feature: string, supported: boolean): void {
    if (supported) return
    throw new MandateError('UNSUPPORTED', `this backend does not support ${feature}`, { feature })
  }

  #about(): { readonly election: string; readonly candidateId: string; readonly token: string } {
    return { election: this.electionName, candidateId: this.candidateId, token: this.tokenText }
  }

  lossMessage(reason: LossReason): string {
    return `'${this.candidateId}' no longer leads election '${this.electionName}' (${this.title}): ${reason}`
  }

  #lossError(reason: LossReason, cause?: unknown): MandateError<'LEADERSHIP_LOST'> {
    return new MandateError(
      'LEADERSHIP_LOST',
      this.lossMessage(reason),
      { election: this.electionName, token: this.tokenText, reason },
      { cause },
    )
  }
}

/** Leaves a candidacy, and reports a failure. Never rejects: the store frees the election when the lease has run out. */
export async function leave(candidacy: Candidacy, { name, env }: ElectionSettings): Promise<void> {
  try {
    if ((await candidacy.leave({})) !== 'unknown' || candidacy.hasReported === true) return
    throw new MandateError(
      'BACKEND_UNAVAILABLE',
      'no answer; the store frees the election when the lease has run out',
      {},
    )
  } catch (error) {
    env.report({ during: releaseOf(name), activity: 'release', error })
  }
}
