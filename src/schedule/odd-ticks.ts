import type { BackendEnv } from '../backends/backend.ts'
import { MandateError } from '../errors.ts'
import { AHEAD_MAX_MS } from './ticks.ts'

/** Above every hour, minute, day and week of a calendar. */
const SMALL_TICK = 400
/** A program may generate the names of its jobs. */
const JOBS_REPORTED_MAX = 10

/** Reports small ticks that fall, and times far ahead. They are not refused, because rising counters work. */
export class OddTicks {
  readonly #env: BackendEnv
  /** For each job, its latest tick below `SMALL_TICK`. */
  readonly #smallTicks = new Map<string, number>()
  readonly #jobsAhead = new Set<string>()

  constructor(env: BackendEnv) {
    this.#env = env
  }

  check(job: string, tick: number): void {
    if (tick < SMALL_TICK) this.#checkSmall(job, tick)
    if (this.#jobsAhead.has(job) || this.#jobsAhead.size === JOBS_REPORTED_MAX) return
    if (tick <= this.#env.clock.wallMs() + AHEAD_MAX_MS) return
    this.#jobsAhead.add(job)
    const problem = 'is more than an hour ahead of the clock, so it runs early and may run again'
    this.#report(job, tick, `${problem}: ask for a tick when it is due, with a Date or ms since 1970`)
  }

  /** An hour of the day, used as a tick, stops working at midnight. */
  #checkSmall(job: string, tick: number): void {
    const before = this.#smallTicks.get(job) ?? tick
    this.#smallTicks.set(job, tick)
    if (tick >= before) return
    const problem = `follows ${before}, and only ticks above all earlier ones run`
    this.#report(job, tick, `${problem}: give a Date, or ms since 1970`)
  }

  #report(job: string, tick: number, problem: string): void {
    const details = { option: 'tick', value: tick }
    const error = new MandateError('INVALID_OPTIONS', `the tick ${tick} ${problem}`, details)
    this.#env.report({ during: `job '${job}'`, error })
  }
}
