/** Decides when a replica has something to say in the report of `failure-report.ts`, and publishes it meanwhile. */
import type { Metadata } from '../../contract/backend.ts'
import type { Clock, Timer } from '../../seams/clock.ts'
import { linkSignals } from '../../waiting/abort.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { createElection } from '../election.ts'
import { reportAbandoned } from './abandoned-work.ts'
import { encodeFailureReport, FAILURES_MIN } from './failure-report.ts'
import type { HealthWatch } from '../health/health.ts'
import type { WorkListener } from '../work/lead.ts'
import { ReportBoard } from './report-board.ts'
import { publishReport, type Reporter } from './report-publisher.ts'
import { STABLE_AFTER_MS } from '../work/work-retries.ts'

/** A replica is often unhealthy while it starts, and an election is vacant during a handover. Both pass within this time. */
const SETTLE_MS = 3000

/** Failures in a row, each within a minute of its start. */
interface Streak {
  readonly since: number
  readonly over: AbortController
  failures: number
  metadata: Metadata
}

export function failureReporterOf(reporter: Reporter): WorkListener {
  return new FailureReporter(reporter)
}

/** It sends no request until the work or the health check has failed, and the work never waits for it. */
export class FailureReporter implements WorkListener {
  readonly #reporter: Reporter
  readonly #clock: Clock
  readonly #board: ReportBoard
  #streak: Streak | undefined
  #startedAtMs = 0
  #recovery: Timer | undefined
  #isClosed = false
  #watching: Promise<unknown> | undefined

  constructor(reporter: Reporter) {
    this.#reporter = reporter
    this.#clock = reporter.backend.env.clock
    this.#board = new ReportBoard(reporter)
  }

  started(): void {
    this.#startedAtMs = this.#clock.monotonicMs()
    if (this.#streak !== undefined)
      this.#recovery = this.#clock.setTimer(STABLE_AFTER_MS, () => this.#clear())
  }

  abandoned(ended: Promise<unknown>): Promise<void> {
    return reportAbandoned(this.#board, ended)
  }

  succeeded(): void {
    this.#clear()
  }

  interrupted(): void {
    this.#recovery?.cancel()
  }

  failed(error: unknown): void {
    this.#recovery?.cancel()
    if (this.#clock.monotonicMs() - this.#startedAtMs >= STABLE_AFTER_MS) this.#clear()
    else this.#count(error, 1)
  }

  putAside(error: unknown): void {
    this.#count(error, FAILURES_MIN)
  }

  /**
   * An unhealthy candidate does not campaign, so if all of them are unhealthy, the election looks as if nobody needed it.
   * They therefore report themselves, but only while it is vacant. Otherwise an unhealthy standby would hold the side
   * election, and hide the report of a leader whose work fails.
   */
  async untilHealthy(health: HealthWatch, signal: AbortSignal): Promise<void> {
    const healthy = new AbortController()
    const over = linkSignals([signal, healthy.signal])
    const since = this.#clock.wallMs()
    const report = (): Metadata => encodeFailureReport(health.cause, since, 'unhealthy')
    const reporting = this.#reportWhileVacant(report, over.signal)
    await health.untilHealthy(signal)
    healthy.abort()
    await reporting
    over.unlink()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#clear()
    await Promise.all([this.#watching, this.#board.close()])
  }

  #count(error: unknown, failures: number): void {
    if (this.#isClosed) return
    const streak = (this.#streak ??= this.#beginStreak())
    const isPublished = streak.failures >= FAILURES_MIN
    streak.failures += failures
    streak.metadata = encodeFailureReport(error, streak.since)
    if (!isPublished && streak.failures >= FAILURES_MIN)
      this.#board.post(() => streak.metadata, streak.over.signal)
  }

  #clear(): void {
    this.#recovery?.cancel()
    this.#streak?.over.abort()
    this.#streak = undefined
  }

  /** The watch begins with the first failure, or three failures that lie weeks apart would count as a streak. */
  #beginStreak(): Streak {
    const over = new AbortController()
    this.#watching = Promise.all([this.#watching, this.#watchOtherLeaders(over.signal)]).then(() => undefined)
    return { since: this.#clock.wallMs(), over, failures: 0, metadata: {} }
  }

  /** Ends the streak once another replica has led for a minute. */
  async #watchOtherLeaders(signal: AbortSignal): Promise<void> {
    const { name, backend, candidateId } = this.#reporter
    const election = createElection({ name, backend, logger: false })
    let timed: bigint | string | undefined
    let timer: Timer | undefined
    try {
      for await (const state of election.observe({ signal })) {
        const other = state.type === 'led' && state.leader.id !== candidateId ? state.leader : undefined
        const leadership = other && ('token' in other ? other.token : other.id)
        if (leadership === timed) continue
        timed = leadership
        timer?.cancel()
        if (other !== undefined) timer = this.#clock.setTimer(STABLE_AFTER_MS, () => this.#clear())
      }
    } catch {
      // The store has refused the election for good, which its candidate reports.
    } finally {
      timer?.cancel()
      await election.close()
    }
  }

  async #reportWhileVacant(report: () => Metadata, signal: AbortSignal): Promise<void> {
    await pauseAtMost(this.#clock, SETTLE_MS, signal)
    if (signal.aborted) return
    const { name, backend } = this.#reporter
    const election = createElection({ name, backend, logger: false })
    let vacancy: AbortController | undefined
    let publishing: Promise<unknown> | undefined
    try {
      for await (const { type } of election.observe({ signal })) {
        if (type === 'led') vacancy?.abort()
        if (type !== 'vacant' || vacancy?.signal.aborted === false) continue
        const { signal: filled } = (vacancy = new AbortController())
        const settled = Promise.all([publishing, pauseAtMost(this.#clock, SETTLE_MS, filled)])
        publishing = settled.then(() => publishReport(this.#reporter, { read: report }, filled))
      }
    } catch {
      // The store refuses the election, which its candidate reports once it is healthy.
    } finally {
      vacancy?.abort()
      await publishing
      await election.close()
    }
  }
}
