import type { BackgroundFailure, LossReason } from '../contract/backend.ts'
import type { HeldLeadership, Leadership } from '../election/leadership.ts'
import { isAbort } from '../election/run-work.ts'
import { MandateError } from '../errors.ts'
import { formatDuration } from '../input/duration.ts'
import { storedError } from '../input/stored-error.ts'
import type { Clock, Timer } from '../seams/clock.ts'
import { deferred } from '../waiting/deferred.ts'
import type { RunId } from './facts.ts'
import type { JobSettings } from './options.ts'
import type { RunEnd } from './stored-job.ts'

/** The leadership under which a job runs, with the tick that it runs for. */
export interface JobRun extends Leadership {
  /** The moment for which this run was planned, or at which it was triggered. */
  readonly tick: Date
  /** 1, or more if an earlier attempt at this tick failed or was interrupted. */
  readonly attempt: number
}

/** The work of a job. It should stop when `run.signal` aborts. */
export type JobWork<T = unknown> = (run: JobRun) => T | PromiseLike<T>

interface AttemptPlan extends RunId {
  readonly work: JobWork
  /** The work does not say whether it has failed, and cannot be called again. */
  readonly isRunByNodeCron: boolean
}

/** The ways to lose a lease without anybody asking for it, as in a failover of the store. */
const LEASE_LOSSES: readonly LossReason[] = ['expired', 'suspended', 'superseded', 'revoked', 'session-lost']

/** Why this replica stops a run whose lease still holds, and how the record says so. */
const STOP_REASONS = {
  timeout: 'it timed out',
  cancelled: 'an operator cancelled it',
  resigned: 'an operator asked its replica to resign',
  unhealthy: 'its replica became unhealthy',
  closed: 'its replica was closed',
  drained: 'its machine was drained',
}

export type StopReason = keyof typeof STOP_REASONS

export type WorkFailure = Pick<BackgroundFailure, 'error' | 'fromCallback'>

export interface AttemptEnd extends RunEnd {
  /** What the work threw, or why it counts as failed. Absent if it only followed its signal. */
  readonly failure?: WorkFailure | undefined
  /** How the attempt has ended if a retry follows. Absent if it must not be retried. */
  readonly ifRetried?: { readonly outcome: 'failed'; readonly failure: WorkFailure } | undefined
}

type Settled = { readonly error: unknown } | 'returned'

/**
 * One call of a job's work. The election is kept until `allowRelease()`, even if the leadership is given up earlier.
 *
 * Work that is stopped gets one lease to settle, and is abandoned after that. A drain sets no such limit, and neither does
 * a lost lease, because much correct work ignores its signal and neither of them keeps the job from running elsewhere.
 */
export class Attempt {
  readonly plan: AttemptPlan
  readonly run: HeldLeadership & JobRun
  /** Settles like the work, or rejects if the run times out or is cancelled. Set by `execute()`. */
  result: Promise<unknown> | undefined
  readonly #settings: JobSettings
  readonly #clock: Clock
  readonly #reasons = new Set<StopReason>()
  readonly #timers: Timer[] = []
  readonly #releasable = deferred<void>()
  readonly #abandoned = deferred<undefined>()
  readonly #over = deferred<void>()
  #isOver = false
  #isHandover = false
  /** The error of a run that timed out or was cancelled. */
  #stopError: MandateError | undefined

  constructor(
    plan: AttemptPlan,
    attempt: number,
    leadership: HeldLeadership,
    settings: JobSettings,
    clock: Clock,
  ) {
    this.plan = plan
    this.run = Object.assign(leadership, { tick: new Date(plan.tick), attempt })
    this.#settings = settings
    this.#clock = clock
    leadership.drainFirst(this.#releasable.promise)
    void leadership.lost.then((reason) => reason === 'unhealthy' && this.stop(reason))
  }

  /** Resolves when `close()` need not wait for the work any longer, which may be long after it was abandoned. */
  get over(): Promise<void> {
    return this.#over.promise
  }

  /** Resolves when the work has settled or was abandoned. `failedLate` gets the error of abandoned work. Never rejects. */
  async execute(failedLate: (failure: WorkFailure) => void): Promise<AttemptEnd> {
    const { timeoutMs } = this.#settings
    if (timeoutMs !== Infinity) this.#timers.push(this.#clock.setTimer(timeoutMs, () => this.stop('timeout')))
    // A cancellation may have arrived while the start was being recorded.
    const working = (async () => this.#stopError ?? this.plan.work(this.run))()
    const settling = working.then(
      (): Settled => 'returned',
      (error: unknown): Settled => ({ error }),
    )
    void settling.then(() => this.#finish())
    this.result = Promise.race([settling, this.over]).then(() =>
      this.#stopError === undefined ? working : Promise.reject(this.#stopError),
    )
    this.result.catch(() => undefined)
    const settled = await Promise.race([settling, this.#abandoned.promise])
    if (settled === undefined)
      void settling.then((late) => this.#failureIn(late)).then((late) => late && failedLate(late))
    return this.#endOf(settled)
  }

  /** Aborts the work's signal. `end` gives up the leadership in another way than by resigning. */
  stop(reason: StopReason, end?: () => void): void {
    if (this.#isOver || this.#reasons.has(reason)) return
    this.#reasons.add(reason)
    if (this.run.isValid()) this.#isHandover = reason === 'closed' || reason === 'drained'
    if (reason === 'timeout' || reason === 'cancelled') this.#stopError ??= this.#errorFor(reason)
    if (reason !== 'drained')
      this.#timers.push(this.#clock.setTimer(this.#settings.leaseMs, () => this.#abandon(reason)))
    end?.()
    this.run.end('resigned', this.#stopError)
  }

  allowRelease(): void {
    this.#releasable.resolve()
  }

  /** A replica often turns unhealthy or resigns because it is shutting down, so `close()` still waits after those. */
  #abandon(reason: StopReason): void {
    this.#abandoned.resolve(undefined)
    if (reason !== 'resigned' && reason !== 'unhealthy') this.#finish()
  }

  #finish(): void {
    this.#isOver = true
    for (const timer of this.#timers) timer.cancel()
    this.#over.resolve()
  }

  /** `settled` is undefined if the work was abandoned. */
  #endOf(settled: Settled | undefined): AttemptEnd {
    const endedAt = this.#clock.wallMs()
    const failure = this.#failureIn(settled)
    // A closed replica is about to exit, which ends its work as a crash would.
    const isStuck = [...this.#reasons].some((reason) => reason !== 'closed' && reason !== 'drained')
    const verdict = settled === undefined && isStuck ? this.#abandonment() : this.#stopError
    if (verdict !== undefined) {
      const failed = { outcome: 'failed', failure: { error: verdict } } as const
      const mayRetry = settled !== undefined && !this.#reasons.has('cancelled') && !this.plan.isRunByNodeCron
      return { ...failed, endedAt, error: verdict.message, ifRetried: mayRetry ? failed : undefined }
    }
    const error = failure && storedError(failure.error)
    // Work may have stopped early only if it could see the loss. Synchronous work that outlasted its lease is complete.
    if (this.run.reason !== undefined || this.run.wasFoundExpired) {
      const why = error ?? `the run was stopped because ${this.#why()}`
      const ifRetried = this.#failureAfterLoss(settled)
      return { outcome: 'interrupted', endedAt, error: why, failure, isHandover: this.#isHandover, ifRetried }
    }
    if (this.plan.isRunByNodeCron) return { outcome: 'ended', endedAt }
    if (failure === undefined) return { outcome: 'succeeded', endedAt }
    return { outcome: 'failed', endedAt, error, failure, ifRetried: { outcome: 'failed', failure } }
  }

  /** `retries` declares that work may start again after it has thrown, so it also covers work that threw for a lost lease. */
  #failureAfterLoss(settled: Settled | undefined): AttemptEnd['ifRetried'] {
    const isLost = this.#reasons.size === 0 && LEASE_LOSSES.includes(this.run.reason ?? 'expired')
    if (typeof settled !== 'object' || !isLost || this.#settings.repeats) return undefined
    return { outcome: 'failed', failure: this.#failureIn(settled) ?? { error: this.run.signal.reason } }
  }

  #failureIn(settled: Settled | undefined): WorkFailure | undefined {
    if (typeof settled !== 'object') return undefined
    return this.run.reason !== undefined && isAbort(settled.error, this.run.signal)
      ? undefined
      : { ...settled, fromCallback: true }
  }

  #why(): string {
    const [reason] = this.#reasons
    return reason === undefined
      ? `its leadership ended (${this.run.reason ?? 'expired'})`
      : STOP_REASONS[reason]
  }

  #errorFor(reason: 'timeout' | 'cancelled'): MandateError {
    const afterMs = this.#settings.timeoutMs
    return reason === 'timeout'
      ? new MandateError('TIMEOUT', `the run timed out after ${formatDuration(afterMs)}`, { afterMs })
      : new MandateError('CANCELLED', 'the run was cancelled by an operator', {})
  }

  #abandonment(): MandateError {
    const afterMs = this.#settings.leaseMs
    const stopped = this.#stopError?.message ?? `the run was stopped because ${this.#why()}`
    const message = `${stopped}, and was abandoned when its work had not ended ${formatDuration(afterMs)} later`
    return new MandateError('TIMEOUT', message, { afterMs }, { cause: this.#stopError })
  }
}
