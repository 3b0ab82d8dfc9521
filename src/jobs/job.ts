/**
 * One job on one replica. A *tick* is one time at which the job is due. All replicas ask for the same ticks, and only
 * one of them may make a tick's first attempt, although a retry or a repeat may begin elsewhere. An election alone
 * cannot ensure that: A may win, run the tick and release, and B then wins and would run it again. So the job's
 * election only keeps runs from overlapping, and its *record* says which tick has begun. A winner reads that record
 * before it decides, and writes its start there before it works (`#hold`).
 *
 * The rest of this class is the loop around `decide()`. After each event it gathers the facts, settles the callers'
 * promises, sends the reports, sets the timer for the next read, and enters or leaves the election. The facts include
 * the *controls*, which hold operators' requests such as pauses and triggers. README.md has an overview.
 */
import { isDeepStrictEqual } from 'node:util'
import type { OngoingFailure } from '../contract/backend.ts'
import { HINTS, ON_RIVAL, type OwnCampaignOptions } from '../election/campaign.ts'
import type { HeldLeadership } from '../election/leadership.ts'
import { isMandateError } from '../errors.ts'
import type { Timer } from '../seams/clock.ts'
import { backOffMs } from '../waiting/back-off.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { JobWork } from './attempt.ts'
import { withoutTriggers } from './controls.ts'
import { decide, type Step } from './decide.ts'
import { NOTHING_PENDING, withAsked, withoutAsked, type Facts, type RunId, type Freshness } from './facts.ts'
import { holdElection } from './hold-election.ts'
import type { JobDeps } from './job-deps.ts'
import { Listing } from './listing.ts'
import { coalesced, RETRY_MS } from './memos.ts'
import { finishedTriggers } from './run-rules.ts'
import { Runner } from './runner.ts'
import { withVerdictsNow } from './skipped-ticks.ts'
import { accountedTick, type StoredJob } from './stored-job.ts'
import { TickCall, type TickPlan } from './tick-call.ts'
import { SLEEP_MAX_MS, type Timetable } from './timetable.ts'

/** What a decision rests on: the record as this replica remembers it, or the result of a read. */
type RecordReading =
  | { readonly freshness: 'remembered' }
  | { readonly freshness: 'read'; readonly sentAtMs: number }
  | { readonly freshness: 'unreadable'; readonly error: unknown }

export class Job {
  readonly deps: JobDeps
  readonly runner: Runner
  readonly listing: Listing
  readonly #closing = new AbortController()
  /** The pending calls of `ask`, by tick. A call stays for as long as its tick waits or runs here. */
  readonly #calls = new Map<number, TickCall>()
  /** Whether a call has been pending since this job's controls last changed, as they do when it is forgotten. */
  #wasCalled = false
  #pending = NOTHING_PENDING
  #cron: { readonly timetable: Timetable; readonly work: JobWork } | undefined
  /** The call whose start is being recorded, or whose work runs. */
  #running: TickCall | undefined
  #campaigning: Promise<void> | undefined
  /** Ends the campaign that is under way. */
  #leave: AbortController | undefined
  #timer: Timer | undefined
  #failure: OngoingFailure | undefined

  constructor(deps: JobDeps) {
    this.deps = deps
    allowManyListeners(this.closing)
    this.listing = new Listing(deps)
    this.runner = new Runner(deps, {
      written: () => this.listing.recordWritten(),
      facts: () => this.#facts('held'),
      updatePending: (change) => (this.#pending = change(this.#pending)),
    })
  }

  get closing(): AbortSignal {
    return this.#closing.signal
  }

  get isCron(): boolean {
    return this.#cron !== undefined
  }

  /** Whether this job waits for the answer to a bid, or has won and is recording its start. */
  get isBidding(): boolean {
    const { state } = this.deps.election
    if (state.type === 'waiting') return state.reason === 'connecting'
    return state.type === 'leading' && this.runner.run === undefined
  }

  /** Why the latest campaign or write has failed, unless a later one has reached the store. */
  get failure(): OngoingFailure | undefined {
    if (this.#failure === undefined) return undefined
    // `#failure` is cleared only when a campaign ends, which can take a whole run. But standing by or running already
    // shows that the store answers.
    const { state } = this.deps.election
    const isAccepted = state.type === 'waiting' && state.reason !== 'connecting'
    return isAccepted || this.runner.run !== undefined ? undefined : this.#failure
  }

  schedule(timetable: Timetable, work: JobWork): void {
    this.#cron = { timetable, work }
  }

  /**
   * Settles like the tick's last attempt on this replica, and resolves with undefined if there was none or a retry has
   * begun elsewhere. It can also reject without running the work, if the store stays unreadable until the tick is given
   * up (`#decide`), or with an error that is not retried (`#failed`).
   */
  ask(plan: TickPlan): Promise<unknown> {
    if (this.#calls.has(plan.tick) || this.closing.aborted) return Promise.resolve(undefined)
    const call = new TickCall(plan)
    this.#calls.set(plan.tick, call)
    this.#wasCalled = true
    this.#enqueueTick(call)
    this.advance()
    return call.result
  }

  /**
   * Decides anew after any event, and enters or leaves the election accordingly.
   *
   * A read is judged as of the time when it was sent. If this process is frozen while the answer waits, another replica
   * may start the tick meanwhile. Compared with the current time, the old answer would seem to prove that the tick was
   * missed.
   */
  advance(record: RecordReading = { freshness: 'remembered' }): void {
    if (this.closing.aborted) return
    const facts = this.#facts(record.freshness, record.freshness === 'read' ? record.sentAtMs : undefined)
    const step = this.#decide(facts, record.freshness === 'unreadable' ? record.error : undefined)
    if (step.is === 'campaign') this.#campaigning ??= this.#campaign()
    else if (record.freshness === 'read') this.#leave?.abort('nothing is left to do')
  }

  controlsChanged(): void {
    this.#wasCalled = this.#calls.size > 0
    this.listing.controlsChanged()
    this.runner.stopCancelled()
    this.advance()
    // Another replica may have begun a triggered run already. Or the change may be a pause that was restored after a
    // loss of data, in which case the record may be lost too.
    if (this.#campaigning === undefined) void this.#poll(() => this.deps.record.read(this.closing))
  }

  /**
   * Reads the record, and also the stored values (*memos*) that all jobs of this name share: the controls, and what an
   * earlier `createSchedule` has recorded.
   */
  read(): Promise<StoredJob> {
    return this.#withSharedMemos(this.deps.record.read(this.closing))
  }

  /** Retries until the store answers. Resolves with undefined if the job is closed first. */
  async readWithRetry(): Promise<StoredJob | undefined> {
    const { clock, random } = this.deps.backend.env
    for (let attempt = 1; !this.closing.aborted; attempt++) {
      try {
        return await this.read()
      } catch (error) {
        this.storeFailed(error)
        await pauseAtMost(clock, backOffMs(random, attempt, ...RETRY_MS), this.closing)
      }
    }
    return undefined
  }

  /** Writes the record back if the store has lost it, before a new replica can take the job for a new one. */
  readonly restoreRecord = coalesced(async () => {
    const place = await this.deps.waves.enter(Infinity, { isLowPriority: true })
    await this.readWithRetry()
    this.advance()
    if (this.deps.record.isLost) place.holdWhile(() => this.isBidding)
    else place.release()
  })

  storeFailed(error: unknown): void {
    if (this.closing.aborted) return
    this.deps.reports.storeFailed(error)
    this.deps.list.storeFailed(this.deps.job, error)
  }

  /** Starts nothing new, and waits for the run that is under way. */
  async close(): Promise<void> {
    this.#closing.abort('closed')
    this.#leave?.abort('closed')
    this.#timer?.cancel()
    this.#leaveTicksToOthers()
    await this.#campaigning
    // The attempt that was under way may have planned a retry.
    this.#leaveTicksToOthers()
    await this.runner.finished()
    await this.deps.election.close()
  }

  #facts(freshness: Freshness, nowMs = this.deps.backend.env.clock.wallMs()): Facts {
    const { job, record, controls, settings, election } = this.deps
    const known = { record: record.newest, controls: controls.of(job), pending: this.#pending }
    return {
      ...known,
      isRecordLost: record.isLost,
      freshness,
      nowMs,
      settings,
      timetable: this.#cron?.timetable,
      replica: election.candidateId,
    }
  }

  /** Decides, sends the reports and sets the timer. The caller performs the step that is returned. */
  #decide(facts: Facts, readError?: unknown): Step {
    const { reports, knownRecord, pending, step, pollAtMs } = decide(facts)
    this.#pending = pending
    if (readError !== undefined)
      for (const { tick } of pending.givenUp) this.#calls.get(tick)?.fail(readError)
    this.#settleCalls()
    this.#pollAt(pollAtMs)
    for (const report of reports) this.deps.reports.send(report, knownRecord)
    return step
  }

  #pollAt(atMs: number): void {
    const { clock } = this.deps.backend.env
    this.#timer?.cancel()
    if (atMs === Infinity) return
    const leftMs = Math.max(0, Math.ceil(atMs - clock.wallMs()))
    this.#timer = clock.setTimer(Math.min(leftMs, SLEEP_MAX_MS), () =>
      leftMs > SLEEP_MAX_MS ? this.#pollAt(atMs) : void this.#poll(() => this.read()),
    )
  }

  async #poll(read: () => Promise<StoredJob>): Promise<void> {
    const { backend, controls, reports } = this.deps
    const sentAtMs = backend.env.clock.wallMs()
    if (this.closing.aborted) return
    try {
      reports.publishLastSuccess(await read())
    } catch (error) {
      this.storeFailed(error)
      return this.advance({ freshness: 'unreadable', error })
    }
    controls.adviseIfDenied()
    this.advance({ freshness: 'read', sentAtMs })
  }

  async #campaign(): Promise<void> {
    const { clock, random } = this.deps.backend.env
    let failures = 0
    do {
      try {
        await this.#campaignOnce()
        failures = 0
        this.#failure = undefined
      } catch (error) {
        this.#failed(error)
        await pauseAtMost(clock, backOffMs(random, ++failures, ...RETRY_MS), this.closing)
      }
    } while (!this.closing.aborted && this.#decide(this.#facts('remembered')).is === 'campaign')
    this.#campaigning = undefined
    this.#failure = undefined
  }

  async #campaignOnce(): Promise<void> {
    const { backend, election, record, controls, job } = this.deps
    const { signal } = (this.#leave = new AbortController())
    const options: OwnCampaignOptions = {
      signal,
      onHandoverRequest: this.runner.handOver,
      // It does not matter who runs a tick, so after a release this replica need not wait for rivals that poll.
      [HINTS]: { takesTurns: false },
      // A new leader means that a run may have ended. If the record shows that nothing is left to do, this standby
      // leaves the election, which spares the others another round of bids.
      [ON_RIVAL]: () =>
        void this.#poll(() => (controls.of(job).length > 0 ? this.read() : record.read(this.closing))),
    }
    try {
      await holdElection(backend, election, options, (leadership) => this.#hold(leadership))
    } catch (error) {
      if (!signal.aborted || !isMandateError(error, 'CANCELLED')) throw error
    }
  }

  /**
   * A caller of `run()` gets any error that `retryRule` does not retry. Other errors are reported and retried, and so
   * are all errors of `cron()`, which has no caller.
   */
  #failed(error: unknown): void {
    const [asked] = this.#pending.asked
    if (asked !== undefined && !this.isCron && !this.deps.retryRule.retries(error)) {
      this.#calls.get(asked.tick)?.fail(error)
      this.#pending = withoutAsked(this.#pending, asked.tick)
      return this.#settleCalls()
    }
    this.#failure = { error, since: this.#failure?.since ?? this.deps.backend.env.clock.wallMs() }
    this.storeFailed(error)
  }

  /**
   * Uses one win of the election. Whatever made this replica campaign may be outdated by now, because the previous
   * holder may have run the tick, or an operator may have paused the job. So it reads the record and the controls
   * again, now that no other replica may begin a run, and decides on those.
   *
   * The lease can end at any moment after that, and a successor may then begin the same tick. Each start is therefore a
   * compare-and-set on the record as it was read here, so of two replicas that have read the same record, only one gets
   * to call the work.
   */
  async #hold(leadership: HeldLeadership): Promise<void> {
    const { record: stored, controls } = this.deps
    const sharesRead = controls.isBeingRead
    await this.#withSharedMemos(stored.readForUpdate(this.closing))
    // If a read of the controls was already under way, we got its answer, although it may have been sent before the
    // win. It could then still show a trigger that the previous holder has taken since.
    if (sharesRead && this.#nextRun()?.kind === 'trigger') await controls.refresh()
    const next = this.#nextRun()
    if (next?.kind === 'tick' && leadership.isValid() && !(await this.#claimFromOldSchedule(next.tick)))
      return
    // If the lease has ended during these reads, an open run in the record may belong to a healthy successor, and
    // deciding as the holder would report it as interrupted.
    if (!leadership.isValid() || this.closing.aborted) return
    // A call of `run()` lists a forgotten job again, even if the reads above have settled it. But the win alone proves
    // no call, because a replica also campaigns to restore a lost record, or to stand by for a run elsewhere.
    const isRequested =
      (!this.isCron && !stored.isLost && this.#wasCalled) ||
      [...this.#calls.values()].some(({ plan }) => plan.source !== 'cron')
    this.listing.ensure({ isRequested })
    controls.adviseIfDenied()
    const step = this.#decide(this.#facts('held'))
    if (step.is !== 'write') return
    if (next !== undefined || accountedTick(step.record) !== accountedTick(stored.newest))
      this.listing.removeTombstone({ isRequested })
    // If a different run is due by now, it has not passed the checks above, and is left to the next win.
    if (next !== undefined && isDeepStrictEqual(next, this.#nextRun()))
      await this.#attempt(next, step.record, leadership)
    else await this.runner.write(step.record, leadership)
    this.#removeFinishedTriggers()
  }

  /** The run that the holder of the election would begin now. */
  #nextRun(): RunId | undefined {
    const { step } = decide(this.#facts('held'))
    return step.is === 'write' && !this.closing.aborted ? step.begin : undefined
  }

  /** Waits until no `createSchedule` can begin `tick` any more. Resolves with false if the tick is given up first. */
  async #claimFromOldSchedule(tick: number): Promise<boolean> {
    const { oldSchedule, record } = this.deps
    const signal = this.#calls.get(tick)?.signal ?? this.closing
    try {
      await oldSchedule.claim(record.newest, tick, { signal })
      record.remember(oldSchedule.mergeInto(record.newest))
    } catch (error) {
      if (!signal.aborted) throw error
    }
    return !signal.aborted
  }

  async #attempt(run: RunId, record: StoredJob, leadership: HeldLeadership): Promise<void> {
    const call = run.kind === 'tick' ? this.#calls.get(run.tick) : undefined
    if (call !== undefined) this.#pending = withoutAsked(this.#pending, run.tick)
    this.#running = call
    try {
      await this.runner.attempt(
        { ...run, call, work: call?.plan.work ?? this.#cron!.work },
        record,
        leadership,
      )
    } finally {
      this.#running = undefined
      // The tick is queued again, so that `decide()` can retry or drop it. node-cron runs its task at most once for
      // each call, so its tick is queued only if the work never began.
      if (call !== undefined && (call.plan.source !== 'node-cron' || call.attempt === undefined))
        this.#enqueueTick(call)
      // Deciding now settles a finished call, so that `run()` returns before the election is released.
      this.advance()
    }
  }

  /**
   * Removes finished triggers from the controls, in the background. After a failure, the next holder of the election
   * tries again.
   */
  #removeFinishedTriggers(): void {
    const { controls, reports } = this.deps
    const ids = finishedTriggers(this.#facts('held'))
    this.#pending = { ...this.#pending, attemptedTriggerRemovals: ids }
    if (ids.length > 0)
      controls
        .update((all) => withoutTriggers(all, ids))
        .catch((error: unknown) => reports.storeFailed(error))
  }

  async #withSharedMemos(reading: Promise<StoredJob>): Promise<StoredJob> {
    const { record, oldSchedule, controls } = this.deps
    await Promise.all([reading, oldSchedule.refresh(), controls.refreshBeside(reading)])
    return record.remember(oldSchedule.mergeInto(record.newest))
  }

  #enqueueTick({ plan: { tick, deadline } }: TickCall): void {
    const askedAtMs = this.deps.backend.env.clock.wallMs()
    this.#pending = withAsked(this.#pending, { tick, deadline, askedAtMs })
  }

  #settleCalls(): void {
    for (const [tick, call] of this.#calls) {
      if (call === this.#running || this.#pending.asked.some((asked) => asked.tick === tick)) continue
      this.#calls.delete(tick)
      call.settle(this.deps.record.newest, this.deps.election.candidateId)
    }
  }

  #leaveTicksToOthers(): void {
    const facts = this.#facts('remembered')
    const decision = decide(facts)
    for (const { tick } of decision.pending.asked) this.deps.reports.leftToOthers(tick)
    const { pending, reports } = withVerdictsNow(facts)
    for (const report of reports) this.deps.reports.send(report, decision.knownRecord)
    this.#pending = { ...pending, asked: [] }
    this.#settleCalls()
  }
}
