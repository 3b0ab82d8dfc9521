import { oddName } from '../input/suspicious-names.ts'
import { linkSignals } from '../waiting/abort.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import type { Cancellable, Guarantee, Observer, SessionShare } from '../contract/backend.ts'
import type { LeadershipOf } from './advisory-leadership.ts'
import { campaign } from './campaign.ts'
import type { Entry } from './candidacy.ts'
import type { CampaignContext, CampaignOptions } from './campaign.ts'
import { DrainedCandidate } from './drained-candidate.ts'
import { HealthWatch } from './health.ts'
import { checkLeadOptions, leadUntilDone } from './lead.ts'
import type { AnyWork, LeadOptions, Work } from './lead.ts'
import { currentState, statesOf } from './observe.ts'
import type { ElectionState, StateSource } from './observe.ts'
import { checkCallback, electionSettings, signalOf } from './options.ts'
import type { ElectionOptions, ElectionSettings } from './options.ts'
import { MandateError, isMandateError } from '../errors.ts'
import type { Drain } from '../seams/drain.ts'
import { invalidOption } from '../input/invalid-option.ts'

/**
 * One candidate in one election. Keeps its session open, and its backend running, until `close()`.
 * The methods can be used without the object: `const { lead } = election`.
 */
export interface Election<G extends Guarantee = 'linearizable'> {
  readonly name: string
  readonly candidateId: string
  /** Whether this candidate leads now. Agrees with `isValid()` of its leadership. Read it again before each step. */
  readonly isLeader: boolean
  /** The leadership that this candidate holds now. Undefined if it does not lead. */
  readonly leadership: LeadershipOf<G> | undefined
  /**
   * Runs `work` while this candidate leads, and again after every loss, until `work` returns. Resolves after the release with
   * the value of `work`, or with undefined if `signal` aborted or the election was closed. While the arbiter cannot be
   * reached, it retries and reports a background failure.
   *
   * Work that ignores its signal goes on: see `drainMs`.
   * @throws the error of `work` if `onError` returned `stop`; CLOSED; DUPLICATE_ID, INVALID_OPTIONS and other refusals
   */
  lead<T>(work: Work<T, G>, options?: LeadOptions): Promise<T | undefined>
  /**
   * Resolves when this candidate leads. An election refuses a second `campaign` or `lead` until the first has failed or its
   * leadership has ended.
   * @throws CANCELLED after the release of anything that was won; DUPLICATE_ID, INVALID_OPTIONS, BACKEND_UNAVAILABLE,
   * UNAUTHORIZED, FORBIDDEN, LIMIT_EXCEEDED, CLOSED
   */
  campaign(o?: CampaignOptions): Promise<LeadershipOf<G>>
  /**
   * Yields the present state, and then every change. A slow reader gets only the newest state. Tokens never go back. Ends
   * without an error when `signal` aborts or the election is closed.
   * @throws CLOSED from the call; UNAUTHORIZED, FORBIDDEN from the loop, at its start. A later refusal is the `cause`
   * of an `unknown`.
   */
  observe(o?: Cancellable): AsyncIterable<ElectionState<G>>
  /**
   * Reads the present state: `led` or `vacant`. Beside `observe()`, some backends answer with its newest state.
   * @throws BACKEND_UNAVAILABLE if it is unknown; CANCELLED, CLOSED, UNAUTHORIZED, FORBIDDEN
   */
  current(o?: Cancellable): Promise<ElectionState<G>>
  /** Ends `lead()`, `campaign()`, the leadership and all observers, and releases the backend. Idempotent. Never rejects. */
  close(): Promise<void>
  /** The same as `close()`. */
  [Symbol.asyncDispose](): Promise<void>
}

/** Returns a turn of the event loop if the caller must wait for one. */
type OverdueTurn = () => Promise<void> | undefined

/** As in `index.ts`. Without `drain`, the candidate does not care whether its machine is drained. */
export function createElection<G extends Guarantee = 'linearizable'>(
  options: ElectionOptions<G>,
  drain?: Drain,
  overdueTurn: OverdueTurn = () => undefined,
): Election<G> {
  return new CandidateElection<G>(electionSettings(options), drain, overdueTurn)
}

/** `G` is the guarantee that the backend declares, hence the casts. */
class CandidateElection<G extends Guarantee> implements Election<G>, CampaignContext, StateSource {
  readonly name: string
  readonly candidateId: string
  readonly settings: ElectionSettings
  readonly health: HealthWatch | null
  readonly drain: DrainedCandidate | null
  entry: Entry | undefined
  readonly #closed = new AbortController()
  readonly #overdueTurn: OverdueTurn
  /** The newest `lead()` or `campaign()`. */
  #running: Promise<unknown> = Promise.resolve()
  #share: SessionShare | undefined
  #observer: { readonly observer: Observer; leave(): Promise<void> } | undefined
  #campaigning = false
  #isNameChecked = false
  #closing: Promise<void> | undefined

  constructor(settings: ElectionSettings, drain: Drain | undefined, overdueTurn: OverdueTurn) {
    // Every call of `current()` listens, and a server may make one for each request.
    allowManyListeners(this.#closed.signal)
    this.settings = settings
    this.#overdueTurn = overdueTurn
    this.name = settings.name
    this.candidateId = settings.candidateId
    const { health, backend, candidateId } = settings
    this.health =
      health === null
        ? null
        : new HealthWatch(health, backend.env, `health check of candidate '${candidateId}'`)
    this.drain = drain === undefined ? null : new DrainedCandidate(drain, settings)
  }

  get isLeader(): boolean {
    return this.leadership !== undefined
  }

  get leadership(): LeadershipOf<G> | undefined {
    const leadership = this.entry?.leadership
    return leadership?.isValid() === true ? (leadership as unknown as LeadershipOf<G>) : undefined
  }

  get election(): string {
    return this.name
  }

  get guarantee(): Guarantee {
    return this.settings.backend.capabilities.guarantee
  }

  get env() {
    return this.settings.backend.env
  }

  get closed(): AbortSignal {
    return this.#closed.signal
  }

  readonly lead = async <T>(asked: Work<T, G>, options: LeadOptions = {}): Promise<T | undefined> => {
    const signal = signalOf(options, ['signal', 'onError', 'drainMs'])
    checkLeadOptions(asked, options)
    const work: AnyWork<T> = (leadership) => asked(leadership as unknown as LeadershipOf<G>)
    const { onError, drainMs = this.settings.leaseMs } = options
    return this.#alone(signal, (stop) => leadUntilDone(this, { work, onError, drainMs, stop }))
  }

  readonly campaign = async (o: CampaignOptions = {}): Promise<LeadershipOf<G>> => {
    const given = signalOf(o, ['signal', 'onHandoverRequest', 'onAsked'])
    // oxlint-disable-next-line typescript/no-deprecated -- still offered
    const { onHandoverRequest = o.onAsked } = o
    checkCallback('onHandoverRequest', onHandoverRequest)
    try {
      const leadership = await this.#alone(given, (signal) => campaign(this, signal, onHandoverRequest))
      return leadership as unknown as LeadershipOf<G>
    } catch (error) {
      if (this.closed.aborted && isMandateError(error, 'CANCELLED')) throw this.#closedError()
      throw error
    }
  }

  readonly observe = (o: Cancellable = {}): AsyncIterable<ElectionState<G>> => {
    if (typeof o === 'function')
      throw invalidOption(
        'options',
        o,
        'an object, not a callback: write `for await (const state of election.observe())`',
      )
    const signal = signalOf(o)
    this.#refuseIfClosed()
    return statesOf(this, signal) as AsyncIterable<ElectionState<G>>
  }

  readonly current = async (o: Cancellable = {}): Promise<ElectionState<G>> => {
    const signal = signalOf(o)
    this.#refuseIfClosed()
    const turn = this.#overdueTurn()
    if (turn !== undefined) await turn
    return (await currentState(this, signal)) as ElectionState<G>
  };

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  readonly close = (): Promise<void> => (this.#closing ??= this.#close())

  /** Gives the same session again, unless it has ended. */
  async session(signal: AbortSignal): Promise<SessionShare> {
    const before = this.#share
    if (before?.hasEnded === false) return before
    const { backend, candidateId, leaseMs } = this.settings
    const beforeClose = (): Promise<void> => this.close()
    this.#share = await backend.share({ candidateId, leaseMs }, { signal, beforeClose })
    if (before !== undefined) void this.#settle(before.leave({}))
    return this.#share
  }

  async observer(signal: AbortSignal): Promise<Observer> {
    const present = this.#present()
    if (present !== undefined) return present
    const beforeClose = (): Promise<void> => this.close()
    const opened = await this.settings.backend.shareObserver({ signal, beforeClose })
    // Another call may have opened one meanwhile.
    const other = this.#present()
    if (other === undefined && !this.closed.aborted) {
      this.#observer = opened
      return opened.observer
    }
    await this.#settle(opened.leave())
    if (other === undefined) throw this.#closedError()
    return other
  }

  #present(): Observer | undefined {
    return this.#observer?.observer
  }

  async #close(): Promise<void> {
    this.#closed.abort(this.#closedError())
    // The signal ends `lead()` and campaigns. A leadership of `campaign()` is released here.
    await Promise.allSettled([this.#running])
    await this.entry?.release()
    const share = this.#share
    this.#share = undefined
    if (share !== undefined) await this.#settle(share.leave({}))
    if (this.#observer !== undefined) await this.#settle(this.#observer.leave())
    if (share === undefined) await this.settings.backend.settled?.()
    this.drain?.close()
  }

  /** Runs `task` as the only campaign of this election. */
  async #alone<T>(signal: AbortSignal | undefined, task: (stop: AbortSignal) => Promise<T>): Promise<T> {
    this.#refuseIfClosed()
    if (this.#campaigning || this.isLeader) throw this.#alreadyCampaigns()
    this.#campaigning = true
    this.#reportOddName()
    const stop = linkSignals([signal, this.closed])
    const checked = this.health?.use()
    const running = task(stop.signal)
    this.#running = running
    try {
      return await running
    } finally {
      this.#campaigning = false
      checked?.()
      stop.unlink()
      // Without a session, `backend.close()` does not close this election, and the watch could keep the process alive.
      if (this.#share === undefined) this.drain?.close()
    }
  }

  /** Waits for `leaving`, and reports its failure. */
  async #settle(leaving: Promise<void>): Promise<void> {
    try {
      await leaving
    } catch (error) {
      this.env.report({ during: `close of election '${this.name}'`, error })
    }
  }

  #refuseIfClosed(): void {
    if (this.closed.aborted) throw this.#closedError()
  }

  #reportOddName(): void {
    const error = this.#isNameChecked ? undefined : oddName(this.name)
    this.#isNameChecked = true
    if (error !== undefined) this.env.report({ during: 'reading the options', error })
  }

  #closedError(): MandateError<'CLOSED'> {
    return new MandateError('CLOSED', `election '${this.name}' is closed; create another`, {
      what: 'election',
    })
  }

  #alreadyCampaigns(): MandateError<'DUPLICATE_ID'> {
    return new MandateError(
      'DUPLICATE_ID',
      `candidate '${this.candidateId}' already campaigns or leads in election '${this.name}'; use one campaign() or lead() at a time`,
      { id: this.candidateId },
    )
  }
}
