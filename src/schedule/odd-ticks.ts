import type { BackendEnv } from '../contract/backend.ts'
import { MandateError } from '../errors.ts'
import { AHEAD_MAX_MS } from './ticks.ts'

/**
 * A tick below this is suspiciously small. It is above any day of the year, second of the day, or time written as
 * HHMMSS.
 */
const SMALL_TICK = 240_000
const REPORTED = -Infinity
/** The limit on reported jobs, because a program may generate their names. */
const JOBS_REPORTED_MAX = 10
/** Two calls for one tick within this time come from two tasks. Later ones may come from a clock that was set back. */
const AT_ONCE_MS = 500

/**
 * Warns about small ticks that decrease, ticks far in the future, and tasks that share a name. It rejects none of
 * them.
 */
export class OddTicks {
  readonly #env: BackendEnv
  /** The latest small tick of each job. `REPORTED` replaces it after a warning. */
  readonly #smallTicks = new Map<string, number>()
  readonly #jobsAhead = new Set<string>()
  /** The jobs that node-cron has asked about for its latest tick. `atMs` is the time of the first call. */
  #asked = { tick: NaN, atMs: 0, jobs: new Set<string>() }
  readonly #sharedNames = new Set<string>()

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

  /** node-cron asks once per tick and task, so a second call must come from another task. */
  checkTask(job: string, tick: number): void {
    this.check(job, tick)
    const atMs = this.#env.clock.monotonicMs()
    if (tick !== this.#asked.tick || atMs - this.#asked.atMs > AT_ONCE_MS)
      this.#asked = { tick, atMs, jobs: new Set() }
    const isShared = this.#asked.jobs.has(job)
    this.#asked.jobs.add(job)
    if (!isShared || this.#sharedNames.has(job) || this.#sharedNames.size === JOBS_REPORTED_MAX) return
    this.#sharedNames.add(job)
    const problem = 'is due for several tasks with this name, and only one of them runs'
    this.#report(job, tick, `${problem}: give each task a name of its own, and schedule it once`)
  }

  /** Warns when a small tick decreases, as an hour of the day does at midnight, after which the job stops running. */
  #checkSmall(job: string, tick: number): void {
    const before = this.#smallTicks.get(job) ?? tick
    if (before === REPORTED) return
    this.#smallTicks.set(job, tick < before ? REPORTED : tick)
    if (tick >= before) return
    const problem = `follows ${before}, and only ticks above all earlier ones run`
    this.#report(job, tick, `${problem}: pass a Date, or ms since 1970`)
  }

  #report(job: string, tick: number, problem: string): void {
    const details = { option: 'tick', value: tick }
    const error = new MandateError('INVALID_OPTIONS', `the tick ${tick} ${problem}`, details)
    this.#env.report({ during: `job '${job}'`, error })
  }
}
