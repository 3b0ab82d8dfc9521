/**
 * The lifecycle of one session and its candidacies, which is the same for every store. A session is normally one lease
 * that covers all elections of a candidate id. This class passes each renewal on to the candidacies, makes a new
 * candidacy wait for the release of the previous one, and ends them all together.
 *
 * A session ends in one of three ways: the caller closes it (`#close`), the store ends it (`#ended`), or this class
 * gives it up because it would otherwise block elections that it cannot lead (`#abandon`). Ending a session at the
 * store lets successors win, so its leaders are always told before the driver is closed.
 */
import type {
  BackendEnv,
  Cancellable,
  Candidacy,
  CandidacyEvents,
  CandidacyRequest,
  LeaseTiming,
  LossReason,
  ObserveEvents,
  Renewal,
  Session,
  SessionRequest,
  SessionTicket,
} from '../../contract/backend.ts'
import type { CostlySession } from '../../contract/costly-session.ts'
import type { Instant } from '../../seams/clock.ts'
import { orAborted } from '../../waiting/abort.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { answerWithin } from '../../waiting/within.ts'
import { closeDriver } from './close-driver.ts'
import { earlyEvents } from './early-events.ts'
import { entryProblem, refusedCandidacy } from './entry-rules.ts'
import type { EntryRules } from './entry-rules.ts'
import { retryDelayMs, sessionGone } from './failures.ts'
import { ManagedCandidacy } from './managed-candidacy.ts'
import type { CandidacyHost } from './managed-candidacy.ts'
import { Observations } from './observations.ts'
import { unexpired } from './renewals.ts'
import { SessionRenewals } from './session-renewals.ts'
import type { SessionDriver, SessionEvents, StoreDriver } from './store-driver.ts'

/** A caller waits at most this long for an answer. The request itself continues. */
const ANSWER_MAX_MS = 3000
/** After this many leases the store has forgotten a session, even if its clock runs slower than ours. */
const FORGET_LEASES = 1.1
/** A grant is given up if, for this many leases, every renewal has arrived too late to confirm it. */
const UNPROVEN_LEASES = 3

export interface ManagedSessionOptions {
  readonly store: Pick<StoreDriver, 'observe' | 'scopeOf'>
  readonly env: BackendEnv
  readonly timing: LeaseTiming
}

export class ManagedSession implements Session, CostlySession {
  readonly scope: string
  readonly ticket?: () => SessionTicket
  /** Undefined if each election has its own lease. */
  readonly onRenewed?: (listener: (renewal: Renewal) => void) => void
  readonly releaseAtExit: (() => void) | undefined
  readonly keepUnreferenced: CostlySession['keepUnreferenced']
  readonly #options: ManagedSessionOptions
  readonly #driver: SessionDriver
  readonly #host: CandidacyHost
  readonly #renewals: SessionRenewals
  /** The callbacks for the driver. */
  readonly events: SessionEvents = {
    renewed: (renewal) => this.#renewals.renewed(renewal),
    ended: (reason, cause) => this.#ended(reason, cause),
    handoverRequested: async (request) => this.#candidacies.get(request.election)?.handoverRequested(request),
  }
  readonly #candidacies = new Map<string, ManagedCandidacy>()
  /**
   * Pending releases by election. The next candidacy waits for them, or the store would give it the old place and
   * token.
   */
  readonly #releasing = new Map<string, Promise<unknown>>()
  /** Candidacies that the store has granted, but whose win no renewal has confirmed yet. */
  readonly #unproven = new Set<ManagedCandidacy>()
  readonly #observations = new Observations()
  readonly #renewalListeners: ((renewal: Renewal) => void)[] = []
  readonly #over = new AbortController()
  /** When the current series of renewals began that all arrived too late to confirm a grant. */
  #lateSince: number | undefined
  #rules: EntryRules | undefined
  #closing: Promise<void> | undefined
  #closingDriver: Promise<boolean> | undefined
  /** Aborts when the caller closes the session, which cuts short the waits of `#abandon`. */
  readonly #closedByCaller = new AbortController()
  /** Set once the session is abandoned. Resolves when the store has forgotten it. */
  #forgotten: Promise<unknown> | undefined

  /** Opens a session at the store. */
  static async open(
    options: ManagedSessionOptions & { readonly store: Pick<StoreDriver, 'open' | 'observe' | 'scopeOf'> },
    request: SessionRequest,
    o: Cancellable,
  ): Promise<ManagedSession> {
    // The lease counts from before the request was sent.
    const sentAt = options.env.clock.holderInstant()
    const { on, deliver } = earlyEvents()
    const session = new ManagedSession(options, await options.store.open(request, on, o), sentAt)
    deliver(session.events)
    return session
  }

  /** `sentAt` is an instant before the session was requested. */
  constructor(options: ManagedSessionOptions, driver: SessionDriver, sentAt: Instant) {
    const { grantedMs, ticket } = driver
    this.#options = options
    this.#driver = driver
    this.scope = driver.scope
    this.releaseAtExit = driver.releaseAtExit?.bind(driver)
    if (driver.keepUnreferenced !== undefined)
      this.keepUnreferenced = (giveUp) => {
        this.#renewals.unref()
        driver.keepUnreferenced?.(giveUp)
      }
    this.#host = this.#hostOfCandidacies()
    if (grantedMs !== undefined) this.onRenewed = (listener) => void this.#renewalListeners.push(listener)
    if (ticket !== undefined) this.ticket = () => ticket.call(driver, this.#held())
    const { env, timing } = options
    this.#renewals = new SessionRenewals(
      driver,
      { env, leaseMs: timing.leaseMs, sentAt, over: this.#over.signal },
      {
        renewed: (renewal) => this.#renewed(renewal),
        ended: () => this.#ended(undefined, sessionGone()),
        silent: () => this.#abandon(sessionGone()),
      },
    )
  }

  scopeOf(election: string): string {
    return this.#options.store.scopeOf?.(election) ?? this.scope
  }

  /**
   * Undefined while the session is alive. Afterwards it resolves once the store has forgotten the session, so that the
   * next one can be opened.
   */
  get ended(): Promise<unknown> | undefined {
    return this.#isOver ? Promise.resolve(this.#forgotten) : undefined
  }

  /** From now on `enter` refuses requests that break these rules. */
  setEntryRules(rules: EntryRules): void {
    this.#rules = rules
  }

  enter(request: CandidacyRequest, on: CandidacyEvents): Candidacy {
    const { election } = request
    const problem = this.#rules && entryProblem(request, this.#rules, this.#candidacies.has(election))
    if (problem !== undefined) return refusedCandidacy(problem, on)
    const candidacy = new ManagedCandidacy(request, on, this.#host)
    this.#candidacies.set(election, candidacy)
    void Promise.resolve(this.#releasing.get(election)).then(() => {
      if (this.#isOver || this.#closing !== undefined) void candidacy.end('session-lost', sessionGone())
      else void candidacy.campaign()
    })
    return candidacy
  }

  observe(election: string, on: ObserveEvents): { close(): void } {
    return this.#observations.add(on, (guarded) => this.#options.store.observe(election, guarded))
  }

  close(o: Cancellable): Promise<void> {
    return (this.#closing ??= this.#close(o))
  }

  /**
   * Most stores free a session's elections together with it, so a release for each would be wasted. The session is
   * then marked as over first, which makes its candidacies end without a request. A store with `releasesFirst` would
   * keep the elections locked for a while, so there the session stays alive until the releases have been answered, or
   * the wait for them has run out.
   */
  async #close(o: Cancellable): Promise<void> {
    this.#closedByCaller.abort()
    const releasesFirst = this.#driver.releasesFirst === true
    if (!releasesFirst) this.#stop()
    for (const candidacy of [...this.#candidacies.values()]) void candidacy.end('resigned')
    this.#observations.closeAll()
    if (releasesFirst && !this.#isOver) await this.#answer(Promise.all(this.#releasing.values()), o)
    this.#stop()
    // A driver may finish a request that it has queued, but a caller that has given up does not wait for that.
    const closed = this.#closeDriver(o)
    await (o.signal === undefined ? closed : orAborted(closed, o.signal))
  }

  #closeDriver(o: Cancellable, report = this.#host.report): Promise<boolean> {
    const answer = (closed: Promise<boolean>): Promise<boolean | 'unknown'> => this.#answer(closed, o)
    return (this.#closingDriver ??= closeDriver(this.#driver, answer, report))
  }

  /**
   * A caller that listens to `onRenewed` keeps one deadline for all its leaderships, so the candidacies need not be
   * told one by one, and a renewal costs the same for one election as for ten thousand. A grant that this renewal is
   * too late to confirm puts itself back into `#unproven`.
   */
  #renewed(renewal: Renewal): void {
    for (const listener of this.#renewalListeners) listener(renewal)
    if (this.#renewalListeners.length === 0)
      for (const candidacy of this.#candidacies.values()) candidacy.renewed(renewal)
    const unproven = [...this.#unproven]
    this.#unproven.clear()
    for (const candidacy of unproven) candidacy.tryConfirmWin()
    if (this.#unproven.size === 0) this.#lateSince = undefined
    else if (this.#driver.renew !== undefined) this.#renewedLate(renewal)
  }

  /**
   * Suppose that every answer takes longer than the lease. Each renewal still reaches the store, which therefore keeps
   * the election for this session. But its lease has run out when the answer arrives, so the win is never reported.
   * This candidate would not lead, and no other could. A short spell of this is waited out, and after `UNPROVEN_LEASES`
   * the session is given up.
   */
  #renewedLate({ grantedMs }: Renewal): void {
    const now = this.#options.env.clock.monotonicMs()
    if (now - (this.#lateSince ??= now) < UNPROVEN_LEASES * grantedMs) return
    const error = new Error(
      `answers take longer than the lease of ${grantedMs} ms, so this candidate releases the elections that it wins: use a longer lease`,
    )
    this.#host.report('renewal', error)
    this.#abandon(error)
  }

  // ---- the end --------------------------------------------------------------------------------------------------

  get #isOver(): boolean {
    return this.#over.signal.aborted
  }

  /** Ends all candidacies without releasing them, because the store frees their elections with the session. */
  #ended(given: LossReason | undefined, cause: unknown): void {
    if (this.#isOver) return
    const reason = given ?? (this.#host.liveRenewal(undefined) === undefined ? 'session-lost' : 'revoked')
    this.#stop()
    for (const candidacy of [...this.#candidacies.values()])
      // A waiting candidate has lost only its session, and campaigns again on the next one.
      void candidacy.end(candidacy.holds ? reason : 'session-lost', cause)
  }

  /**
   * Gives up a session that the store may still keep: it is forbidden to release an election, its renewals arrive too
   * late, or the store has been silent for too long. Ending the session is the only way left to free its elections. Its
   * candidates campaign again on the next one.
   *
   * The session may also lead other elections. Those leaders are told at once, but their work needs time to stop, and
   * closing the session would let their successors start immediately. So if there are any, the session is first left
   * without renewals for a lease.
   *
   * The store may refuse the next session of this candidate id as a duplicate while it still has this one. So `ended`
   * resolves only when the store has confirmed the close, or else after another lease.
   */
  #abandon(cause: unknown): void {
    // If each election has its own lease, that lease expires by itself.
    if (this.#driver.grantedMs === undefined || this.#forgotten !== undefined) return
    const forgotten = Promise.withResolvers<unknown>()
    this.#forgotten = forgotten.promise
    const isLeading = this.#held().length > 0 && this.#host.liveRenewal(undefined) !== undefined
    this.#ended('session-lost', cause)
    const { clock } = this.#options.env
    const waitOutLease = (): Promise<void> =>
      pauseAtMost(clock, this.#renewals.leaseMs * FORGET_LEASES, this.#closedByCaller.signal)
    // A failure here is not reported, because the store's refusal of this session already was.
    const close = (): Promise<boolean> => this.#closeDriver({}, () => undefined)
    void (isLeading ? waitOutLease().then(close) : close()).then((isClosed) =>
      forgotten.resolve(isClosed ? undefined : waitOutLease()),
    )
  }

  #stop(): void {
    this.#renewals.stop()
    this.#over.abort()
  }

  #held(): readonly string[] {
    return [...this.#candidacies].flatMap(([election, { holds }]) => (holds ? [election] : []))
  }

  #answer<T>(promise: Promise<T>, { signal }: Cancellable): Promise<T | 'unknown'> {
    const { clock } = this.#options.env
    const ms = Math.min(ANSWER_MAX_MS, this.#renewals.leaseMs)
    return answerWithin(promise, 'unknown' as const, { clock, ms, signal })
  }

  #hostOfCandidacies(): CandidacyHost {
    const { env, timing } = this.#options
    return {
      driver: this.#driver,
      clock: env.clock,
      over: this.#over.signal,
      liveRenewal: (own) => unexpired(own ?? this.#renewals.newest ?? null, env.clock, timing) ?? undefined,
      failure: () => this.#renewals.failure,
      awaitProof: (candidacy) => {
        this.#unproven.add(candidacy)
        this.#renewals.renewNow()
      },
      ended: (candidacy, released) => this.#forget(candidacy, released),
      releaseIsBlocked: (election) => this.#candidacies.get(election)?.earlierReleaseIsBlocked(),
      pause: (tries) => pauseAtMost(env.clock, retryDelayMs(env.random, tries), this.#over.signal),
      awaitOrUnknown: (promise, o) => this.#answer(promise, o),
      abandon: (cause) => this.#abandon(cause),
      report: (during, error, activity) => env.report({ during, error, ...(activity && { activity }) }),
    }
  }

  /** Makes room for the next candidacy in this election, which `enter` holds back until `released` has resolved. */
  #forget(candidacy: ManagedCandidacy, released: Promise<void>): void {
    const { election } = candidacy.claim
    this.#unproven.delete(candidacy)
    if (this.#candidacies.get(election) === candidacy) this.#candidacies.delete(election)
    // An earlier release may still be pending, if this candidacy ended while waiting for it.
    const earlier = this.#releasing.get(election)
    const all = earlier === undefined ? released : Promise.all([earlier, released])
    this.#releasing.set(election, all)
    void all.then(() => this.#releasing.get(election) === all && this.#releasing.delete(election))
  }
}
