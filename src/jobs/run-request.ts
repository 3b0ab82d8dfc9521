import type { Leadership } from '../election/leadership.ts'
import type { Timer } from '../seams/clock.ts'
import { LateSignal } from '../seams/late-signal.ts'
import { deferred } from '../waiting/deferred.ts'
import type { JobSettings } from './options.ts'
import { hasBegun, mayBegin } from './run-rules.ts'
import { runIn, type RunKind, type StoredJob } from './stored-job.ts'

/** The leadership under which a job runs, with the tick that it runs for. */
export interface JobRun extends Leadership {
  /** The moment for which this run was planned, or at which it was triggered. */
  readonly tick: Date
  /** 1, or more if an earlier attempt at this tick failed or was interrupted. */
  readonly attempt: number
}

/** The work of a job. It should stop when `run.signal` aborts. */
export type JobWork<T = unknown> = (run: JobRun) => T | PromiseLike<T>

export interface RunPlan {
  readonly tick: number
  readonly work: JobWork
  /** Who asks. node-cron runs the work itself, can do so only once, and does not say whether it failed. */
  readonly source: 'cron' | 'trigger' | 'run' | 'node-cron'
  /** The first attempt may not begin after this time, in ms since 1970. */
  readonly deadline: number
}

/** A trigger has no deadline, and must not hold up the ticks if this replica cannot mark it as taken. */
const TRIGGER_FALSE_STARTS_MAX = 5

/** This replica's request to run one tick or trigger, with all its attempts. */
export class RunRequest {
  readonly plan: RunPlan
  readonly tick: number
  readonly kind: RunKind
  /** The tokens with which this replica may have recorded a start, although it never called the work. */
  readonly falseStarts = new Set<string | null>()
  /** The latest attempt on this replica. */
  attempt: Promise<unknown> | undefined
  /** The timer for the next read of the record, which `settle()` cancels. */
  look: Timer | undefined
  #isSettled = false
  readonly #settings: JobSettings
  readonly #result = deferred<unknown>()
  readonly #settled = new LateSignal()

  constructor(plan: RunPlan, settings: JobSettings) {
    this.plan = plan
    this.tick = plan.tick
    this.kind = plan.source === 'trigger' ? 'trigger' : 'tick'
    this.#settings = settings
    // Only `run()` has a caller to hand the error to. For the others, each failed attempt is reported.
    this.result.catch(() => undefined)
  }

  /** Settles like the last attempt on this replica, or resolves with undefined if there was none. */
  get result(): Promise<unknown> {
    return this.#result.promise
  }

  get isSettled(): boolean {
    return this.#isSettled
  }

  /** Aborts when the request is settled. */
  get signal(): AbortSignal {
    return this.#settled.signal
  }

  hasBegun(record: StoredJob): boolean {
    return hasBegun(this.tick, runIn(record, this.kind))
  }

  isFalseStart(record: StoredJob): boolean {
    const run = runIn(record, this.kind)
    const hasGivenUp = this.kind === 'trigger' && this.falseStarts.size > TRIGGER_FALSE_STARTS_MAX
    return !hasGivenUp && this.falseStarts.has(run.token) && run.isFinal !== true
  }

  mayBegin(record: StoredJob): boolean {
    const wasPaused = this.kind === 'tick' && this.tick <= (record.pausedTick ?? -Infinity)
    if (wasPaused) return false
    return this.isFalseStart(record) || mayBegin(this.tick, runIn(record, this.kind), this.#settings.repeats)
  }

  /** Whether an attempt may begin here, now or after the one that is under way elsewhere. */
  isOpen(record: StoredJob): boolean {
    const { repeats, retries } = this.#settings
    const isUnderWay = this.hasBegun(record) && runIn(record, this.kind).outcome === 'running'
    return this.mayBegin(record) || (isUnderWay && (repeats || retries > 0))
  }

  /** The time before which the next attempt may not begin, in ms since 1970. */
  notBefore(record: StoredJob): number {
    return (this.hasBegun(record) ? runIn(record, this.kind).retryAt : undefined) ?? -Infinity
  }

  /** The deadline applies only to the first attempt, because a run may fail or be interrupted long after it. */
  isLate(record: StoredJob, nowMs: number): boolean {
    const isFirst = !this.hasBegun(record) || (record.attempt === 1 && this.isFalseStart(record))
    return isFirst && nowMs >= this.plan.deadline
  }

  settle(): void {
    if (this.#isSettled) return
    this.#isSettled = true
    this.look?.cancel()
    this.#result.resolve(this.attempt)
    this.#settled.abort(() => 'settled')
  }

  fail(error: unknown): void {
    this.#result.reject(error)
    this.settle()
  }
}
