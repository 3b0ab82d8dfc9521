/**
 * One job on one replica. Every replica with a run due campaigns in the job's election and gets a turn. The first one
 * makes the attempt. The others are its standbys: on their turn they find the run ended, or else it was interrupted.
 */
import type { OngoingFailure } from '../contract/backend.ts'
import type { HeldLeadership } from '../election/leadership.ts'
import type { Timer } from '../seams/clock.ts'
import { backOffMs } from '../waiting/back-off.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { activePause, isCancelled } from './controls.ts'
import { holdElection } from './hold-election.ts'
import type { JobParts } from './job-parts.ts'
import { RETRY_MS } from './memos.ts'
import { RunRequest, type JobWork, type RunPlan } from './run-request.ts'
import { mayBegin } from './run-rules.ts'
import { Runner } from './runner.ts'
import { SkippedTicks } from './skipped-ticks.ts'
import {
  RUN_KINDS,
  runIn,
  withEnd,
  withoutFurtherAttempts,
  type RunKind,
  type StoredJob,
} from './stored-job.ts'
import { SLEEP_MAX_MS, type Timetable } from './timetable.ts'
import { WaitingTick } from './waiting-tick.ts'
import { WaitingTrigger } from './waiting-trigger.ts'

export class Job {
  readonly parts: JobParts
  readonly runner: Runner
  readonly #tick: WaitingTick
  readonly #skipped: SkippedTicks
  readonly #closing = new AbortController()
  /** Only a job of `cron()` has work that can be triggered. */
  #trigger: WaitingTrigger | undefined
  /** The request whose start is being recorded, or whose work runs. */
  #current: RunRequest | undefined
  #turns: Promise<void> | undefined
  #wantsTurn = false
  #retryTimer: Timer | undefined
  #failure: OngoingFailure | undefined

  constructor(parts: JobParts) {
    this.parts = parts
    this.runner = new Runner(parts)
    allowManyListeners(this.closing)
    this.#skipped = new SkippedTicks(parts, () => this.runner.timetable)
    this.#tick = new WaitingTick({
      clock: parts.backend.env.clock,
      known: () => parts.record.newest,
      read: () => this.read(),
      isPaused: (tick) => this.#skipped.isPaused(tick),
      gaveUp: (tick, reason) => {
        if (this.closing.aborted) return
        this.#skipped.giveUp(tick, reason)
        if (this.#skipped.isPending) this.wantTurn()
      },
      storeFailed: (error) => this.storeFailed(error),
    })
  }

  get closing(): AbortSignal {
    return this.#closing.signal
  }

  get isCron(): boolean {
    return this.#trigger !== undefined
  }

  /** Whether this job waits for the answer to a bid, or has won and is recording its start. */
  get isBidding(): boolean {
    const { state } = this.parts.election
    if (state.type === 'waiting') return state.reason === 'connecting'
    return state.type === 'leading' && this.runner.run === undefined
  }

  /** Why the latest turn has failed, unless a later one has reached the store. */
  get failure(): OngoingFailure | undefined {
    if (this.#failure === undefined) return undefined
    // A turn may last as long as a run, and must not keep an earlier error alive.
    const { state } = this.parts.election
    const isAccepted = state.type === 'waiting' && state.reason !== 'connecting'
    return isAccepted || this.runner.run !== undefined ? undefined : this.#failure
  }

  schedule(timetable: Timetable, work: JobWork): void {
    this.runner.timetable = timetable
    this.#trigger = new WaitingTrigger(this.parts, work)
  }

  /** Settles like the work if the tick runs here, and resolves with undefined otherwise. */
  ask(plan: RunPlan): Promise<unknown> {
    const asked = [this.#current, this.#tick.request]
    const isAsked = asked.some((request) => request?.kind === 'tick' && request.tick === plan.tick)
    if (isAsked || this.closing.aborted) return Promise.resolve(undefined)
    const request = new RunRequest(plan, this.parts.settings)
    this.#tick.add(request)
    if (!request.isSettled) this.wantTurn()
    return request.result
  }

  /** Wins the election once more, to bring the record up to date and to begin whatever is due. */
  wantTurn(): void {
    this.#wantsTurn = true
    if (!this.closing.aborted) this.#turns ??= this.#takeTurns()
  }

  controlsChanged(): void {
    this.runner.stopCancelled()
    this.wantTurn()
  }

  read(): Promise<StoredJob> {
    return this.#withSharedMemos(this.parts.record.read(this.closing))
  }

  storeFailed(error: unknown): void {
    if (!this.closing.aborted) this.parts.reports.storeFailed(error)
  }

  /** Starts nothing new, and waits for the run that is under way. */
  async close(): Promise<void> {
    this.#closing.abort('closed')
    this.#retryTimer?.cancel()
    this.#leaveWaitingTick()
    await this.#turns
    this.#leaveWaitingTick()
    await this.runner.finished()
    await this.parts.election.close()
  }

  async #takeTurns(): Promise<void> {
    const { backend, election } = this.parts
    const { clock, random } = backend.env
    const options = { signal: this.closing, onHandoverRequest: this.runner.handOver }
    let failures = 0
    while (!this.closing.aborted && (this.#wantsTurn || this.#dueRequest() !== undefined)) {
      try {
        await holdElection(backend, election, options, (leadership) => this.#takeTurn(leadership))
        failures = 0
        this.#failure = undefined
      } catch (error) {
        this.#turnFailed(error)
        await pauseAtMost(clock, backOffMs(random, ++failures, ...RETRY_MS), this.closing)
      }
    }
    this.#turns = undefined
    this.#awaitRetry()
  }

  /** A caller of `run()` gets a configuration error right away. `cron()` has no caller, so it reports and retries. */
  #turnFailed(error: unknown): void {
    const hasCaller = !this.isCron && this.#tick.request !== undefined
    const failsFast = hasCaller && !this.parts.retryRule.retries(error)
    this.#wantsTurn = !failsFast
    if (failsFast) return this.#tick.take()?.fail(error)
    this.#failure = { error, since: this.#failure?.since ?? this.parts.backend.env.clock.wallMs() }
    this.storeFailed(error)
  }

  async #takeTurn(leadership: HeldLeadership): Promise<void> {
    const { record: stored, list, controls, backend, job } = this.parts
    await this.#withSharedMemos(stored.open(this.closing))
    // That read may have been shared with a poll from before the win, which does not show who has taken the trigger since.
    if (this.#trigger?.requestIn(stored.newest) !== undefined) await controls.refresh()
    // Without the lease, an open run may belong to a healthy successor.
    if (!leadership.isValid()) return
    list.add(job, { isNew: stored.isNew })
    controls.adviseIfDenied()
    this.#settleRuns()
    this.#skipped.confirm()
    this.#tick.review(backend.env.clock.wallMs())
    // The review may have dropped a request whose false start had kept its run open.
    const found = this.#settleRuns()
    this.#wantsTurn = false
    const request = this.#dueRequest()
    if (request?.kind === 'tick' && !(await this.#claim(request, found, leadership))) return this.wantTurn()
    const record = this.#skipped.enterIn(found, this.#tick.request?.tick)
    if (request === undefined) await this.runner.write(record, leadership)
    else await this.#attempt(request, record, leadership)
    this.#trigger?.removeFinished(stored.newest)
  }

  /** Closes the runs that have lost their election, and applies pauses and cancellations to runs that could begin again. */
  #settleRuns(): StoredJob {
    const { record: stored, reports, settings } = this.parts
    let record = stored.newest
    for (const kind of RUN_KINDS) {
      const isOwn = this.#requests().some((request) => request.kind === kind && request.isFalseStart(record))
      const isInterrupted = runIn(record, kind).outcome === 'running' && !isOwn
      if (isInterrupted) record = withEnd(record, { outcome: 'interrupted', endedAt: null }, kind)
      if (this.#isStopped(record, kind, isOwn)) record = withoutFurtherAttempts(record, kind)
      const isSuperseded = kind === 'tick' && (this.#tick.request?.tick ?? record.tick) !== record.tick
      // The report comes before the write, so that a crash in between cannot hide the interruption.
      if (isInterrupted) reports.ended(runIn(record, kind), kind, settings.repeats && !isSuperseded)
    }
    return stored.remember(record)
  }

  #isStopped(record: StoredJob, kind: RunKind, isFalseStart: boolean): boolean {
    const run = runIn(record, kind)
    if (run.tick === null || run.attempt === 0 || !(isFalseStart || mayBegin(run.tick, run, true)))
      return false
    const controls = this.parts.controls.of(this.parts.job)
    return isCancelled(controls, kind, run.tick) || (kind === 'tick' && activePause(controls) !== undefined)
  }

  #requests(): RunRequest[] {
    const requests = [this.#tick.request, this.#trigger?.requestIn(this.parts.record.newest)]
    return requests.filter((request) => request !== undefined)
  }

  /** Ticks and triggers alternate, so that neither starves the other. A false start goes first, because its run is open. */
  #dueRequest(): RunRequest | undefined {
    const record = this.parts.record.newest
    const nowMs = this.parts.backend.env.clock.wallMs()
    const due = this.#requests().filter((request) => request.notBefore(record) <= nowMs)
    return due.find((request) => request.isFalseStart(record)) ?? due.at(record.latest === 'trigger' ? 0 : -1)
  }

  /** Nobody holds the election while a retry waits, so that any replica can take it. */
  #awaitRetry(): void {
    const { backend, record } = this.parts
    const { clock } = backend.env
    const leftMs = Math.min(...this.#requests().map((each) => each.notBefore(record.newest))) - clock.wallMs()
    this.#retryTimer?.cancel()
    if (leftMs === Infinity || this.closing.aborted) return
    this.#retryTimer = clock.setTimer(Math.min(Math.max(leftMs, 0), SLEEP_MAX_MS), () =>
      leftMs <= SLEEP_MAX_MS ? this.wantTurn() : this.#awaitRetry(),
    )
  }

  /** Whether `request` can still begin under this leadership, once no `createSchedule` can run its tick. */
  async #claim(request: RunRequest, record: StoredJob, leadership: HeldLeadership): Promise<boolean> {
    try {
      const isFree = await this.parts.oldSchedule.claim(record, request.tick, request)
      return isFree && !request.isSettled && leadership.isValid()
    } catch (error) {
      if (request.isSettled) return false
      throw error
    }
  }

  async #attempt(request: RunRequest, record: StoredJob, leadership: HeldLeadership): Promise<void> {
    if (!request.mayBegin(record) || !this.#requests().includes(request)) return this.wantTurn()
    if (request.kind === 'tick') this.#tick.take()
    this.#current = request
    try {
      await this.runner.attempt(request, record, leadership)
    } finally {
      this.#current = undefined
      // node-cron runs its task at most once for each call of its coordinator.
      if (request.plan.source === 'node-cron' && request.attempt !== undefined) request.settle()
      else if (request.kind === 'tick') this.#tick.putBack(request)
    }
  }

  async #withSharedMemos(reading: Promise<StoredJob>): Promise<StoredJob> {
    const { record, oldSchedule, controls } = this.parts
    await Promise.all([reading, oldSchedule.refresh(), controls.refreshBeside(reading)])
    return record.remember(oldSchedule.mergeInto(record.newest))
  }

  #leaveWaitingTick(): void {
    const request = this.#tick.take()
    if (request === undefined) return
    this.parts.reports.leftToOthers(request.tick)
    request.settle()
  }
}
