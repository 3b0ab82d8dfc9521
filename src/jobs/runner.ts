import type { HandoverRequest } from '../contract/backend.ts'
import type { HeldLeadership } from '../election/leadership.ts'
import { Attempt, type AttemptEnd } from './attempt.ts'
import { activePause, isCancelled, withTriggerTaken } from './controls.ts'
import type { JobParts } from './job-parts.ts'
import type { JobRun, RunRequest } from './run-request.ts'
import { retryDelayMs } from './run-rules.ts'
import { isTime, runIn, withEnd, withStart, type StoredJob } from './stored-job.ts'
import type { Timetable } from './timetable.ts'

/** Makes the attempts of one job on this replica, and writes its record. All of that needs the job's election. */
export class Runner {
  /** Set by `jobs.cron()`. */
  timetable: Timetable | undefined
  readonly #parts: JobParts
  /** Writes outlast the job's `close()`, because a tick whose start is recorded still has to run. */
  readonly #writes = new AbortController()
  /** The attempt that holds the election. */
  #attempt: Attempt | undefined
  /** Includes abandoned attempts for which `close()` waits. */
  readonly #unfinished = new Set<Attempt>()

  constructor(parts: JobParts) {
    this.#parts = parts
  }

  get run(): JobRun | undefined {
    return this.#attempt?.run
  }

  /**
   * Records the start, calls the work, and records the end. If the lease is lost first, the work is not called.
   * @throws the store's error if a write fails
   */
  async attempt(request: RunRequest, record: StoredJob, leadership: HeldLeadership): Promise<void> {
    const { backend, record: stored, settings } = this.#parts
    const started = await this.#recordStart(request, record, leadership)
    if (!leadership.isValid()) return
    request.falseStarts.clear()
    const { attempt: number } = runIn(started, request.kind)
    const attempt = new Attempt(request, number, leadership, settings, backend.env.clock)
    this.#attempt = attempt
    this.#unfinished.add(attempt)
    void attempt.over.then(() => this.#unfinished.delete(attempt))
    try {
      this.stopCancelled()
      const end = await attempt.execute((failure) => this.#parts.reports.workFailed(failure))
      const ended = this.#end(request, started, end)
      // If this write fails, the next turn delivers the outcome.
      stored.remember(ended)
      await this.write(ended, leadership)
    } finally {
      attempt.allowRelease()
      this.#attempt = undefined
    }
  }

  async write(record: StoredJob, { token }: HeldLeadership): Promise<void> {
    await this.#parts.record.write(this.timetable?.withNextTick(record) ?? record, token, this.#writes.signal)
    this.#parts.retryRule.succeeded()
    this.#parts.reports.seen(record)
  }

  stopCancelled(): void {
    const controls = this.#parts.controls.of(this.#parts.job)
    for (const attempt of this.#unfinished)
      if (isCancelled(controls, attempt.request.kind, attempt.request.tick)) attempt.stop('cancelled')
  }

  /** Answers `mandate resign`, `mandate transfer` and `mandate drain`. */
  readonly handOver = ({ to }: HandoverRequest): void => {
    const { election, drain, reports } = this.#parts
    const { leadership } = election
    if (this.#attempt !== undefined && drain.isDrained) reports.waitsFor('the drain', this.#attempt.run)
    const end = (): void =>
      void (to === null ? leadership?.resign() : leadership?.transfer(to).catch(() => undefined))
    if (this.#attempt === undefined) end()
    else this.#attempt.stop(drain.isDrained ? 'drained' : 'resigned', end)
  }

  /** Stops the work, or the write that would start it. */
  interrupt(): void {
    if (this.#attempt === undefined) this.#writes.abort()
    for (const attempt of this.#unfinished) attempt.stop('closed')
  }

  announceClosing(): void {
    for (const { run } of this.#unfinished) this.#parts.reports.waitsFor('close()', run)
  }

  async finished(): Promise<void> {
    await Promise.all([...this.#unfinished].map(({ over }) => over))
  }

  async #recordStart(request: RunRequest, record: StoredJob, leadership: HeldLeadership): Promise<StoredJob> {
    const { backend, controls, settings } = this.#parts
    const { tick, kind } = request
    const token = leadership.token.toString()
    const startedAt = backend.env.clock.wallMs()
    const timeoutAt = [startedAt + settings.timeoutMs].find(isTime)
    const started = withStart(
      record,
      { tick, replica: leadership.candidateId, token, startedAt, timeoutAt },
      kind,
    )
    request.falseStarts.add(token)
    await this.write(started, leadership)
    if (kind === 'trigger') await controls.update((all) => withTriggerTaken(all, tick), leadership.signal)
    return started
  }

  /** Failures are reported before they are written, so that a crash in between cannot hide them. */
  #end(request: RunRequest, started: StoredJob, end: AttemptEnd): StoredJob {
    const { reports, settings } = this.#parts
    const retryAt = end.mayRetry ? this.#retryAt(request, started) : undefined
    const ended = withEnd(started, { ...end, retryAt }, request.kind)
    reports.ended(runIn(ended, request.kind), request.kind, settings.repeats)
    // The caller of `run()` gets the error of the last attempt.
    const isThrown = request.plan.source === 'run' && retryAt === undefined
    if (end.failure !== undefined && !isThrown) reports.workFailed(end.failure)
    return ended
  }

  #retryAt({ kind, tick, plan }: RunRequest, started: StoredJob): number | undefined {
    const { backend, controls, job, settings } = this.#parts
    const delayMs = retryDelayMs(runIn(started, kind), settings.retries)
    if (delayMs === undefined || plan.source === 'node-cron') return undefined
    const retryAt = backend.env.clock.wallMs() + delayMs
    if (kind === 'trigger') return retryAt
    const isPaused = activePause(controls.of(job)) !== undefined
    return isPaused || retryAt >= (this.timetable?.next(tick) ?? Infinity) ? undefined : retryAt
  }
}
