import type { Leadership } from '../election/leadership.ts'
import { deferred } from '../waiting/deferred.ts'
import { hasBegun, mayBegin, type JobRecord } from './record.ts'

/** The leadership under which a job runs, with the tick that it runs for. */
export interface JobRun extends Leadership {
  /** The moment for which this run was planned. */
  readonly tick: Date
  /** 1, or more if an earlier attempt at this tick was interrupted. */
  readonly attempt: number
}

/** The work of a job. It should stop when `run.signal` aborts. */
export type JobWork<T = unknown> = (run: JobRun) => T | PromiseLike<T>

export interface TickPlan {
  readonly tick: number
  readonly work: JobWork
  /** Who asks. node-cron runs the work itself, can do so only once, and does not say whether it failed. */
  readonly source: 'cron' | 'run' | 'node-cron'
  /** The tick may not begin after this time, in ms since 1970. */
  readonly deadline: number
  readonly repeats: boolean
}

/** This replica's request to run one tick. */
export class TickRequest {
  readonly plan: TickPlan
  readonly tick: number
  /** The tokens with which this replica may have recorded a start, although it never called the work. */
  readonly falseStarts = new Set<string | null>()
  /** The latest attempt on this replica. */
  attempt: Promise<unknown> | undefined
  readonly #result = deferred<unknown>()
  readonly #settled = new AbortController()

  constructor(plan: TickPlan) {
    this.plan = plan
    this.tick = plan.tick
  }

  /** Settles like the last attempt on this replica, or resolves with undefined if there was none. */
  get result(): Promise<unknown> {
    return this.#result.promise
  }

  get settled(): AbortSignal {
    return this.#settled.signal
  }

  mayBegin(record: JobRecord): boolean {
    return this.falseStarts.has(record.token) || mayBegin(this.tick, record, this.plan.repeats)
  }

  /** The deadline applies only to the first attempt, because a run may be interrupted long after it. */
  isLate(record: JobRecord, nowMs: number): boolean {
    return nowMs >= this.plan.deadline && !(this.plan.repeats && hasBegun(this.tick, record))
  }

  settle(): void {
    this.#result.resolve(this.attempt)
    // A reason saves the stack trace of the default one.
    this.#settled.abort('settled')
  }

  fail(error: unknown): void {
    this.#result.reject(error)
    this.settle()
  }
}
