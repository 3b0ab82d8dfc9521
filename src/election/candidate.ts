/**
 * One candidate in one election, as Mandate's own modules use it: jobs, spreads, `mandate run` and, through
 * `election.ts`, the public API. It makes one campaign at a time, and trusts its arguments.
 */
import type { Cancellable, Guarantee, SessionShare } from '../contract/backend.ts'
import { isMandateError, MandateError } from '../errors.ts'
import { checkTrimmed, oddName } from '../input/suspicious-names.ts'
import type { Drain } from '../seams/drain.ts'
import { linkSignals, settledOrAborted } from '../waiting/abort.ts'
import { closeAndWait } from '../waiting/close-and-wait.ts'
import { pause } from '../waiting/pause.ts'
import { BackendShares } from './backend-shares.ts'
import { campaign, type CampaignContext, type CampaignPlan } from './campaign/campaign.ts'
import type { Entry } from './campaign/candidacy.ts'
import { StateTracker, type CandidateState } from './campaign/candidate-state.ts'
import { DrainedCandidate } from './campaign/drained-candidate.ts'
import { untilNameReturned } from './campaign/lent-names.ts'
import { RetryRule } from './campaign/retry-rule.ts'
import { campaignThroughOutages, type OutagePlan } from './campaign/through-outages.ts'
import { concurrentAttempt, tryCampaign, type Skipped } from './campaign/try-campaign.ts'
import { HealthWatch } from './health/health.ts'
import type { HeldAdvisoryLeadership, LeadershipOf } from './leadership/advisory-leadership.ts'
import type { HeldLeadership } from './leadership/leadership.ts'
import type { LeaderOf } from './observe/leader.ts'
import { currentState, type StateSource } from './observe/observe.ts'
import type { ElectionSettings } from './options.ts'
import { useShutdownSignal } from './shutdown-signal.ts'
import type { AnyWork } from './work/lead-once.ts'
import { leadUntilDone, type LeadPlan, type WorkListener } from './work/lead.ts'
import type { FailureListener } from './work/work-retries.ts'

/** How many times an attempt is made if it collides with a finishing call that has the same candidate id. */
const DUPLICATE_TRIES = 3
/** The pause between two attempts while a lock has the election's name (`lent-names.ts`), but does not lead. */
const LENT_AGAIN_MS = 50

/** How a candidate is connected to the process around it. */
export interface CandidateHooks {
  /** Without this, the candidate ignores `mandate drain`. */
  readonly drain?: Drain | undefined
  /** Returns a promise for the next turn of the event loop if the caller has to yield, and otherwise undefined. */
  readonly overdueTurn?: (() => Promise<void> | undefined) | undefined
  /** Without this, the candidate does not tell other processes that its work or its health check keeps failing. */
  readonly listenerOf?: ((settings: ElectionSettings) => WorkListener) | undefined
  readonly onFailure?: FailureListener | undefined
  /** Makes `start()` wait without a limit until the store has accepted the candidate, so that it gets every refusal. */
  readonly awaitsAcceptance?: boolean | undefined
  /** Logs that the candidate has become unhealthy. @default a background failure */
  readonly reportUnhealthy?: ((cause: unknown) => void) | undefined
}

export interface WinOptions extends Cancellable, CampaignPlan {
  /** Makes the campaign wait for a store that it has never reached. @default the campaign rejects */
  readonly outages?: OutagePlan | undefined
}

/** A leadership with its internal members. */
export type HeldOf<G extends Guarantee> = LeadershipOf<G> &
  (G extends 'advisory' ? HeldAdvisoryLeadership : HeldLeadership)

export type TryWinResult<G extends Guarantee> =
  | { readonly won: true; readonly leadership: HeldOf<G> }
  | { readonly won: false; readonly leader: LeaderOf<G> }

/** `G` is the guarantee that the backend declares, which the compiler cannot follow into a leadership, hence the casts. */
export class Candidate<G extends Guarantee = 'linearizable'> implements CampaignContext {
  readonly name: string
  readonly settings: ElectionSettings
  readonly health: HealthWatch | null
  readonly drain: DrainedCandidate | null
  readonly retryRule: RetryRule
  readonly tracker: StateTracker
  entry: Entry | undefined
  protected readonly hooks: CandidateHooks
  /** Whether the campaign belongs to `keepLeading()`, and so outlasts a leadership. */
  protected isLooping = false
  readonly #closed = new AbortController()
  readonly #shares: BackendShares
  /** The campaign that is under way. That of `lead()` includes its leaderships. */
  #campaign: Promise<unknown> | undefined
  #isCampaigning = false
  #source: StateSource | undefined
  #closing: Promise<void> | undefined

  constructor(settings: ElectionSettings, hooks: CandidateHooks = {}) {
    const { name, backend, leaseMs } = settings
    this.name = name
    this.settings = settings
    this.hooks = hooks
    this.health = healthWatchOf(settings, hooks)
    this.drain = hooks.drain === undefined ? null : new DrainedCandidate(hooks.drain, settings)
    this.retryRule = new RetryRule(backend, 'campaign')
    this.tracker = new StateTracker(backend.env.clock, leaseMs)
    this.#shares = new BackendShares(settings, this.closed, settings.closeOwner ?? this.close)
  }

  get candidateId(): string {
    return this.settings.candidateId
  }

  get isLeader(): boolean {
    return this.leadership !== undefined
  }

  get leadership(): HeldOf<G> | undefined {
    const leadership = this.entry?.leadership
    return leadership?.isValid() === true ? (leadership as unknown as HeldOf<G>) : undefined
  }

  get state(): CandidateState {
    if (this.closed.aborted) return this.tracker.stateOf('closed')
    if (this.isLeader) return this.tracker.stateOf('leading')
    return this.tracker.stateOf(this.#isCampaigning ? 'campaigning' : 'idle', this.entry?.failure)
  }

  get closed(): AbortSignal {
    return this.#closed.signal
  }

  /** Resolves when this candidate is elected. It throws as `Election.campaign()` does. */
  async win({ signal, outages, ...plan }: WinOptions = {}): Promise<HeldOf<G>> {
    try {
      const leadership = await this.#alone(signal, (stop) =>
        outages === undefined
          ? campaign(this, stop, plan)
          : campaignThroughOutages(this, stop, outages, plan),
      )
      return leadership as unknown as HeldOf<G>
    } catch (error) {
      throw this.#orClosed(error)
    }
  }

  /** Gives up as soon as it sees another leader. It throws as `Election.tryCampaign()` does. */
  tryWin({ signal, ...plan }: Omit<WinOptions, 'outages'> = {}): Promise<TryWinResult<G>> {
    return this.tryAlone(signal, (stop) => tryCampaign(this, stop, plan)) as Promise<TryWinResult<G>>
  }

  /** Like `Election.lead()`, for Mandate's own work, such as a slot, which is waited for without a limit. */
  async leadOwnWork<T>(work: (leadership: HeldOf<G>) => Promise<T>, signal: AbortSignal): Promise<void> {
    await this.keepLeading(signal, { work: work as unknown as AnyWork<T> })
  }

  readonly close = (): Promise<void> =>
    closeAndWait(this, this.settings.env, () => {
      return (this.#closing ??= this.settings.closeLimit.during(this, this.settings, () => this.leave()))
    })

  // ---- for the campaign -------------------------------------------------------------------------------------------

  session(signal: AbortSignal): Promise<SessionShare> {
    return this.#shares.session(signal)
  }

  untilHealthy(health: HealthWatch, signal: AbortSignal): Promise<void> {
    return this.hooks.listenerOf?.(this.settings).untilHealthy(health, signal) ?? health.untilHealthy(signal)
  }

  accepted(): void {
    this.retryRule.succeeded()
  }

  // ---- for the public API -----------------------------------------------------------------------------------------

  protected get source(): StateSource {
    return (this.#source ??= {
      settings: this.settings,
      closed: this.closed,
      retryRule: new RetryRule(this.settings.backend, 'observe'),
      observer: (signal) => this.#shares.observer(signal),
    })
  }

  /** Campaigns and runs the work until it returns. A final error is kept in `state`, because the process may go on. */
  protected keepLeading<T>(
    signal: AbortSignal | undefined,
    plan: Omit<LeadPlan<T>, 'stop' | 'listener'>,
  ): Promise<T | undefined> {
    // The loop rejects with an error of the work only if `onError` has seen that error.
    let workError: unknown
    const { onError } = plan
    const decide: typeof onError =
      onError &&
      ((error, attempt) => {
        workError = error
        return onError(error, attempt)
      })
    const leading = this.#alone(signal, (stop) => {
      this.isLooping = true
      const listener = this.hooks.listenerOf?.(this.settings)
      return leadUntilDone(this, {
        ...plan,
        onError: decide,
        onFailure: this.hooks.onFailure,
        stop,
        listener,
        reportAbandoned: listener && ((ended) => listener.abandoned(ended)),
      })
    })
    return leading.catch((error: unknown) => {
      this.tracker.failed(error === workError ? 'work' : 'backend', error)
      throw error
    })
  }

  /** Runs `attempt` as the only campaign. If the same candidate is busy in another call, the attempt is skipped. */
  protected async tryAlone<T extends object>(
    signal: AbortSignal | undefined,
    attempt: (stop: AbortSignal) => Promise<T>,
  ): Promise<T | Skipped> {
    const result = await this.#attemptOrSkip(signal, attempt)
    // A skip may need no request, so a caller that tries again at once would never let the leader's work go on.
    if ('leader' in result) await this.hooks.overdueTurn?.()
    return result
  }

  /** The steps of `close()`. */
  protected async leave(): Promise<void> {
    this.#closed.abort(this.#closedError())
    this.tracker.changed()
    // The signal ends `lead()` and campaigns. A leadership of `win()` is released here.
    await Promise.allSettled([this.#campaign])
    await this.entry?.release()
    await this.#shares.leave()
    this.settings.releaseId()
    this.drain?.close()
  }

  protected refuseIfClosed(): void {
    if (this.closed.aborted) throw this.#closedError()
  }

  protected refuseUnlessIdle(): void {
    this.refuseIfClosed()
    if (!this.#isCampaigning && !this.isLeader) return
    const message = `candidate '${this.candidateId}' already campaigns or leads in election '${this.name}'; use one start(), lead() or campaign() at a time`
    throw new MandateError('DUPLICATE_ID', message, { id: this.candidateId })
  }

  async #attemptOrSkip<T>(
    signal: AbortSignal | undefined,
    attempt: (stop: AbortSignal) => Promise<T>,
  ): Promise<T | Skipped> {
    for (let tries = 1; ; tries++) {
      this.refuseIfClosed()
      const concurrent = concurrentAttempt(this.settings)
      const own = this.#isCampaigning || this.isLeader ? this.entry?.leader : undefined
      const leader = concurrent === undefined ? own : await settledOrAborted(concurrent, signal)
      if (leader !== undefined) return { won: false, leader }
      if (concurrent !== undefined) continue
      try {
        return await this.#alone(signal, attempt)
      } catch (error) {
        if (!isMandateError(error, 'DUPLICATE_ID')) throw this.#orClosed(error)
        const state = await currentState(this.source, signal)
        if (state.type === 'led') return { won: false, leader: state.leader }
        if (untilNameReturned(this.settings) !== undefined) {
          // A lock of this process is about to win or to leave the election, however long the store takes.
          await pause(this.settings.env.clock, LENT_AGAIN_MS, signal)
          tries = 0
        } else if (tries >= DUPLICATE_TRIES) throw error
      }
    }
  }

  /** Runs `task` as the only campaign of this candidate. */
  #alone<T>(signal: AbortSignal | undefined, task: (stop: AbortSignal) => Promise<T>): Promise<T> {
    this.refuseUnlessIdle()
    checkTrimmed(this.name)
    this.#isCampaigning = true
    this.tracker.changed()
    const suspicion = oddName(this.name)
    if (suspicion !== undefined) this.settings.advise(suspicion.message)
    const stop = linkSignals([signal, this.closed])
    const endChecks = this.health?.use()
    const leaveSignal = useShutdownSignal(signal, this.settings)
    const running = task(stop.signal)
    const end = (): void => {
      this.#isCampaigning = this.isLooping = false
      this.tracker.changed()
      endChecks?.()
      leaveSignal?.()
      stop.unlink()
      // Without a session, `backend.close()` does not close this election, and the watch could keep the process alive.
      if (!this.#shares.hasSession) this.drain?.close()
    }
    // This is the first reaction, so it runs before the caller goes on.
    running.then(end, end)
    return (this.#campaign = running)
  }

  #orClosed(error: unknown): unknown {
    return this.closed.aborted && isMandateError(error, 'CANCELLED') ? this.#closedError() : error
  }

  #closedError(): MandateError<'CLOSED'> {
    const message = `election '${this.name}' is closed; create another`
    return new MandateError('CLOSED', message, { what: 'election' })
  }
}

function healthWatchOf(settings: ElectionSettings, { reportUnhealthy }: CandidateHooks): HealthWatch | null {
  const { health, env } = settings
  if (health === null) return null
  const own = reportUnhealthy && {
    clock: env.clock,
    report: ({ error }: { error: unknown }) => reportUnhealthy(error),
  }
  return new HealthWatch(health, own ?? env, `health check of candidate '${settings.candidateId}'`)
}
