/** Decides when a replica's leader work counts as failing, and publishes the report of `failure-report.ts` meanwhile. */
import type { Metadata } from '../contract/backend.ts'
import { isMandateError, messageOf } from '../errors.ts'
import type { Clock, Timer } from '../seams/clock.ts'
import { linkSignals } from '../waiting/abort.ts'
import { isTransient } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { createElection } from './election.ts'
import { encodeFailureReport, failureElectionName } from './failure-report.ts'
import { STABLE_AFTER_MS, type WorkListener } from './lead.ts'
import type { ElectionSettings } from './options.ts'

/** Fewer failures in a row are normal while a connection is being reopened. */
const FAILURES_MIN = 3
/** How soon a report shows a new error, and how soon a lost report is published again. */
const REVIEW_MS = 2000
/** A refusal lasts until somebody changes a permission, so asking again can wait. */
const AFTER_REFUSAL_MS = 60_000

type Reporter = Pick<
  ElectionSettings,
  'name' | 'backend' | 'exclusivity' | 'leaseMs' | 'candidateId' | 'releaseOnExit' | 'advise'
>

/** Failures in a row, each within a minute of its start. */
interface Streak {
  readonly since: number
  readonly over: AbortController
  failures: number
  metadata: Metadata
}

/** It sends no request until work has failed, and the work never waits for it. */
export class FailureReporter implements WorkListener {
  readonly #reporter: Reporter
  readonly #clock: Clock
  #streak: Streak | undefined
  #startedAtMs = 0
  #recovery: Timer | undefined
  #isClosed = false
  #watching: Promise<unknown> | undefined
  #publishing: Promise<void> | undefined

  constructor(reporter: Reporter) {
    this.#reporter = reporter
    this.#clock = reporter.backend.env.clock
  }

  started(): void {
    this.#startedAtMs = this.#clock.monotonicMs()
    if (this.#streak !== undefined)
      this.#recovery = this.#clock.setTimer(STABLE_AFTER_MS, () => this.#clear())
  }

  succeeded(): void {
    this.#clear()
  }

  interrupted(): void {
    this.#recovery?.cancel()
  }

  failed(error: unknown): void {
    this.#recovery?.cancel()
    if (this.#isClosed || this.#clock.monotonicMs() - this.#startedAtMs >= STABLE_AFTER_MS)
      return this.#clear()
    const streak = (this.#streak ??= this.#beginStreak())
    streak.metadata = encodeFailureReport(error, streak.since)
    if (++streak.failures === FAILURES_MIN) this.#publishing = this.#publish(streak, this.#publishing)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#clear()
    await Promise.all([this.#watching, this.#publishing])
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

  async #publish(streak: Streak, earlier: Promise<void> | undefined): Promise<void> {
    // A session can have only one candidacy in an election.
    await earlier
    const { signal } = streak.over
    while (!signal.aborted) {
      let pauseMs = REVIEW_MS
      try {
        await this.#leadSideElection(streak)
      } catch (error) {
        if (isMandateError(error, 'CLOSED')) return
        if (!isTransient(error)) pauseMs = AFTER_REFUSAL_MS
        if (isMandateError(error, 'FORBIDDEN') || isMandateError(error, 'UNAUTHORIZED')) {
          const missing = `permissions on the election '${failureElectionName(this.#reporter.name)}'`
          this.#reporter.advise(
            `without ${missing}, \`mandate status\` cannot show that the work keeps failing: ${messageOf(error)}`,
          )
        }
      }
      await pauseAtMost(this.#clock, pauseMs, signal)
    }
  }

  /** Resolves when the streak or the leadership has ended. The same id and lease share the main election's session. */
  async #leadSideElection(streak: Streak): Promise<void> {
    const { name, backend, exclusivity, leaseMs, candidateId, releaseOnExit } = this.#reporter
    const { guarantee, proclaim } = backend.capabilities
    let published = streak.metadata
    const election = createElection({
      name: failureElectionName(name),
      backend,
      exclusivity: guarantee === 'advisory' ? undefined : exclusivity,
      leaseMs,
      releaseOnExit,
      candidate: { id: candidateId, metadata: published },
      logger: false,
    })
    try {
      const leadership = await election.campaign({ signal: streak.over.signal })
      const { signal, unlink } = linkSignals([streak.over.signal, leadership.signal])
      while (!signal.aborted) {
        const { metadata } = streak
        if (proclaim && metadata['error'] !== published['error']) {
          const answer = await leadership.proclaim(metadata, { signal }).catch(() => 'unknown')
          if (answer === 'done') published = metadata
        }
        await pauseAtMost(this.#clock, REVIEW_MS, signal)
      }
      unlink()
    } finally {
      await election.close()
    }
  }
}
