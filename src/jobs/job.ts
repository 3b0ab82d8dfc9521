/**
 * One job on one replica. Every replica with a tick due campaigns in the job's election and gets a turn. The first one
 * runs the tick. The others are its standbys: on their turn they find the run finished, or else it was interrupted.
 */
import type { Election } from '../election/election.ts'
import type { HeldLeadership } from '../election/leadership.ts'
import { RetryRule } from '../election/retry-rule.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { Attempt } from './attempt.ts'
import type { JobList } from './job-list.ts'
import type { MemoBackend } from './memos.ts'
import type { OldSchedule } from './old-schedule.ts'
import type { JobSettings } from './options.ts'
import { isAfter, withEnd, withMissed, withStart, type JobRecord } from './record.ts'
import type { JobReports, MissReason } from './reports.ts'
import type { StoredRecord } from './stored-record.ts'
import { TickRequest, type JobRun, type TickPlan } from './tick-request.ts'
import type { Timetable } from './timetable.ts'
import { WaitingTick } from './waiting-tick.ts'

export const RETRY_MS = [200, 4000] as const
const MISSED_MAX = 1000

export interface JobParts {
  readonly settings: JobSettings
  readonly backend: MemoBackend
  readonly election: Election
  readonly record: StoredRecord
  readonly reports: JobReports
  readonly list: JobList
  readonly oldSchedule: OldSchedule
}

export class Job {
  readonly parts: JobParts
  /** Set by `jobs.cron()`. */
  timetable: Timetable | undefined
  readonly #waiting: WaitingTick
  readonly #retryRule: RetryRule
  /** Ticks that this replica has reported as missed, and has yet to count in the record. */
  readonly #missed = new Set<number>()
  readonly #closing = new AbortController()
  /** Writes outlast `closing`, because a tick whose start is recorded still has to run. */
  readonly #writes = new AbortController()
  /** The request whose start is being recorded, or whose work runs. */
  #current: TickRequest | undefined
  #attempt: Attempt | undefined
  #turns: Promise<void> | undefined
  #wantsTurn = false

  constructor(parts: JobParts) {
    this.parts = parts
    this.#retryRule = new RetryRule(parts.backend, 'campaign')
    allowManyListeners(this.closing)
    this.#waiting = new WaitingTick({
      clock: parts.backend.env.clock,
      known: () => parts.record.newest,
      read: () => this.read(),
      missed: (tick, reason) => this.#miss(tick, reason),
      storeFailed: (error) => this.storeFailed(error),
    })
  }

  get closing(): AbortSignal {
    return this.#closing.signal
  }

  get run(): JobRun | undefined {
    return this.#attempt?.run
  }

  /** Settles like the work if the tick runs here, and resolves with undefined otherwise. */
  async ask(plan: TickPlan): Promise<unknown> {
    const isAsked = plan.tick === this.#current?.tick || plan.tick === this.#waiting.request?.tick
    if (isAsked || this.closing.aborted) return undefined
    const request = new TickRequest(plan)
    this.#waiting.add(request)
    if (!request.settled.aborted) this.wantTurn()
    return request.result
  }

  /** Wins the election once more, to bring the record up to date. */
  wantTurn(): void {
    this.#wantsTurn = true
    if (!this.closing.aborted) this.#turns ??= this.#takeTurns()
  }

  read(): Promise<JobRecord> {
    return this.#withOldSchedule(this.parts.record.read(this.closing))
  }

  storeFailed(error: unknown): void {
    if (!this.closing.aborted) this.parts.reports.storeFailed(error)
  }

  /** Starts nothing new, and waits for the run that is under way. */
  async close(): Promise<void> {
    this.#closing.abort()
    this.#leaveWaitingTick()
    await this.#turns
    this.#leaveWaitingTick()
    await this.parts.election.close()
  }

  /** Cuts `close()` short. */
  interrupt(): void {
    if (this.#attempt === undefined) this.#writes.abort()
    else this.#attempt.interrupt(this.parts.settings.leaseMs)
  }

  async #takeTurns(): Promise<void> {
    const { backend, election } = this.parts
    const { clock, random } = backend.env
    let failures = 0
    while (!this.closing.aborted && (this.#wantsTurn || this.#waiting.request !== undefined)) {
      try {
        const leadership = (await election.campaign({ signal: this.closing })) as HeldLeadership
        try {
          await this.#takeTurn(leadership)
        } finally {
          await leadership.release()
        }
        failures = 0
      } catch (error) {
        this.#turnFailed(error)
        await pauseAtMost(clock, backOffMs(random, ++failures, ...RETRY_MS), this.closing)
      }
    }
    this.#turns = undefined
  }

  /** A caller of `run()` gets a configuration error right away. `cron()` has no caller, so it reports and retries. */
  #turnFailed(error: unknown): void {
    const hasCaller = this.timetable === undefined && this.#waiting.request !== undefined
    const failsFast = hasCaller && !this.#retryRule.retries(error)
    this.#wantsTurn = !failsFast
    if (failsFast) this.#waiting.take()?.fail(error)
    else this.storeFailed(error)
  }

  async #takeTurn(leadership: HeldLeadership): Promise<void> {
    const { record: stored, list, backend } = this.parts
    const found = await this.#withOldSchedule(stored.open(this.closing))
    // Without the lease, an open run may belong to a healthy successor.
    if (!leadership.isValid()) return
    list.add(found.job, { isNew: stored.isNew })
    this.#waiting.review()
    this.#wantsTurn = false
    const request = this.#waiting.request
    if (request !== undefined && !(await this.#claim(request, found, leadership))) return this.wantTurn()
    const record = this.#countMissed(this.#closeOpenRun(found, request), request)
    if (request === undefined) return this.#write(record, leadership)

    const token = leadership.token.toString()
    const start = {
      tick: request.tick,
      replica: leadership.candidateId,
      token,
      startedAt: backend.env.clock.wallMs(),
    }
    await this.#run(withStart(record, start), request, leadership)
  }

  /** Whether `request` can still begin under this leadership, once no `createSchedule` can run its tick. */
  async #claim(request: TickRequest, record: JobRecord, leadership: HeldLeadership): Promise<boolean> {
    try {
      const isFree = await this.parts.oldSchedule.claim(record, request.tick, request.settled)
      return isFree && !request.settled.aborted && leadership.isValid()
    } catch (error) {
      if (request.settled.aborted) return false
      throw error
    }
  }

  /** Interruptions and misses are reported before they are written, so that a crash in between cannot hide them. */
  #closeOpenRun(record: JobRecord, request: TickRequest | undefined): JobRecord {
    if (record.outcome !== 'running' || request?.falseStarts.has(record.token) === true) return record
    const ended = withEnd(record, { outcome: 'interrupted', endedAt: null })
    const isSuperseded = request !== undefined && request.tick !== record.tick
    this.parts.reports.ended(ended, 'interrupted', this.parts.settings.repeats && !isSuperseded)
    return ended
  }

  #countMissed(record: JobRecord, request: TickRequest | undefined): JobRecord {
    const reported = [...this.#missed].filter(
      (tick) => isAfter(tick, record) && tick < (request?.tick ?? Infinity),
    )
    const outstanding =
      this.timetable?.outstandingBefore(request?.tick ?? Math.max(...reported), record) ?? []
    const unreported = outstanding.filter((tick) => !this.#missed.has(tick))
    this.#missed.clear()
    const ticks = [...reported, ...unreported].toSorted((a, b) => a - b)
    if (ticks.length === 0) return record
    if (unreported.length > 0) this.parts.reports.missed(outstanding, 'absent')
    this.parts.reports.counted('missed', ticks.length)
    return withMissed(record, ticks)
  }

  async #run(started: JobRecord, request: TickRequest, leadership: HeldLeadership): Promise<void> {
    const { backend, record: stored, reports, settings } = this.parts
    if (this.#waiting.request !== request) return this.wantTurn()
    this.#current = this.#waiting.take()
    let isOver = false
    try {
      request.falseStarts.add(started.token)
      await this.#write(started, leadership)
      if (!leadership.isValid()) return
      request.falseStarts.clear()
      this.#attempt = new Attempt(request, started.attempt, leadership, backend.env.clock)
      const end = await this.#attempt.execute()
      isOver = end.outcome !== 'interrupted' || request.plan.source === 'node-cron'
      const ended = withEnd(started, end)
      reports.ended(ended, end.outcome, settings.repeats)
      // If this write fails, the next turn delivers the outcome.
      stored.remember(ended)
      await this.#write(ended, leadership)
    } finally {
      this.#attempt?.allowRelease()
      this.#attempt = undefined
      this.#current = undefined
      if (isOver) request.settle()
      else this.#waiting.putBack(request)
    }
  }

  async #write(record: JobRecord, { token }: HeldLeadership): Promise<void> {
    await this.parts.record.write(this.timetable?.withNextTick(record) ?? record, token, this.#writes.signal)
    this.#retryRule.succeeded()
    this.parts.reports.seen(record)
  }

  async #withOldSchedule(reading: Promise<JobRecord>): Promise<JobRecord> {
    const { record, oldSchedule } = this.parts
    await Promise.all([reading, oldSchedule.refresh()])
    return record.remember(oldSchedule.mergeInto(record.newest))
  }

  #miss(tick: number, reason: MissReason): void {
    if (this.closing.aborted) return
    this.parts.reports.missed([tick], reason)
    if (!isAfter(tick, this.parts.record.newest) || this.#missed.size >= MISSED_MAX) return
    this.#missed.add(tick)
    this.wantTurn()
  }

  #leaveWaitingTick(): void {
    const request = this.#waiting.take()
    if (request === undefined) return
    this.parts.reports.leftToOthers(request.tick)
    request.settle()
  }
}
