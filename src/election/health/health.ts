import type { BackendEnv } from '../../contract/backend.ts'
import { TIMER_MAX_MS } from '../../input/duration.ts'
import { unknownOption } from '../../input/unknown-options.ts'
import { MandateError, formatValue } from '../../errors.ts'
import type { HealthLog } from './health-log.ts'
import { afterCheck, unchecked, type Hysteresis } from './hysteresis.ts'
import type { Timer } from '../../seams/clock.ts'
import { invalidOption } from '../../input/invalid-option.ts'
import { inCurrentContext } from '../../waiting/async-context.ts'

/**
 * Fails if this process cannot do the leader's work: it throws, or returns `false` or a response whose `ok` is false. `signal` aborts after `timeoutMs`. A check that
 * ignores it counts as failed while it hangs, and the next one starts only after it has settled.
 */
export type HealthCheck = (
  signal: AbortSignal,
) => PromiseLike<void | object | string | boolean | null> | boolean | void

export interface HealthOptions {
  readonly check: HealthCheck
  /** The time between checks, in ms. @default 2000 */
  readonly intervalMs?: number | undefined
  /** How long a check may take, in ms. @default 1000 */
  readonly timeoutMs?: number | undefined
  /** Consecutive failures after which the candidate is unhealthy. @default 3 */
  readonly failures?: number | undefined
  /** Consecutive successes after which it is healthy again. @default 2 */
  readonly successes?: number | undefined
}

/** Like `HealthOptions`, with a predicate in place of `check`. */
export interface HealthPredicateOptions extends Omit<HealthOptions, 'check'> {
  /** Whether this process can do the leader's work. An exception or a timeout counts as false. */
  readonly isHealthy: (signal: AbortSignal) => boolean | PromiseLike<boolean>
}

export type HealthSettings = {
  readonly [option in keyof HealthOptions]-?: NonNullable<HealthOptions[option]>
}

export interface LoggedHealthSettings extends HealthSettings {
  readonly log: HealthLog
}

const COUNT_MAX = 1000

/** Validates the options and fills in the defaults. @throws INVALID_OPTIONS */
export function healthSettings(given: unknown, option: string): HealthSettings {
  if (typeof given === 'function') return healthSettings({ check: given }, option)
  if (typeof given !== 'object' || given === null)
    throw invalidOption(option, given, 'a function, or an object such as { check, intervalMs: 2000 }')
  if ('isHealthy' in given) return healthSettings(withCheck(given, option), option)
  const defaults = { intervalMs: 2000, timeoutMs: 1000, failures: 3, successes: 2 }
  const known = ['check', 'isHealthy', ...Object.keys(defaults satisfies Omit<HealthSettings, 'check'>)]
  for (const key of Object.keys(given))
    if (!known.includes(key)) throw unknownOption(key, known, `${option}.`)
  const settings = { ...defaults, ...withoutAbsent(given) } as HealthSettings
  const { check, intervalMs, timeoutMs, failures, successes } = settings
  const isMethod = typeof Reflect.get(given, 'check') === 'function'
  if (typeof check !== 'function')
    throw invalidOption(
      `${option}.check`,
      check,
      isMethod ? 'an arrow function that calls this method' : 'a function',
    )
  for (const [name, value] of Object.entries({ intervalMs, timeoutMs })) {
    if (Number.isFinite(value) && value >= 1 && value <= TIMER_MAX_MS) continue
    throw invalidOption(`${option}.${name}`, value, `1 to ${TIMER_MAX_MS} ms`)
  }
  for (const [name, value] of Object.entries({ failures, successes })) {
    if (Number.isSafeInteger(value) && value >= 1 && value <= COUNT_MAX) continue
    throw invalidOption(`${option}.${name}`, value, `a whole number from 1 to ${COUNT_MAX}`)
  }
  return {
    ...settings,
    check: inCurrentContext(failingIfNegative(check.bind(settings))),
  }
}

/** Converts an `isHealthy` predicate into a check that throws. */
function withCheck({ isHealthy, ...rest }: { isHealthy: unknown; check?: unknown }, option: string): object {
  if (typeof isHealthy !== 'function') throw invalidOption(`${option}.isHealthy`, isHealthy, 'a function')
  if (rest.check !== undefined)
    throw invalidOption(`${option}.check`, rest.check, 'either check or isHealthy')
  const check: HealthCheck = async (signal) => {
    const answer: unknown = await isHealthy(signal)
    if (!answer) throw new Error(`isHealthy returned ${formatValue(answer)}`)
  }
  return { ...rest, check }
}

function failingIfNegative(check: HealthCheck): HealthCheck {
  return async (signal) => {
    const answer: unknown = await check(signal)
    if (answer === false) throw new Error('the check returned false')
    if (Reflect.get(Object(answer), 'ok') === false)
      throw new Error('the check returned a result that is not ok')
  }
}

function withoutAbsent(given: object): object {
  return Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined))
}

interface Run {
  readonly abort: AbortController
  /** Whether the result is ignored, because the check took too long or is no longer needed. */
  isIgnored: boolean
}

/**
 * Checks the health of one candidate while it campaigns or leads, one check at a time. When checking resumes after a
 * pause, a candidate that was healthy needs one success, and one that was unhealthy needs `successes` of them.
 */
export class HealthWatch {
  readonly #settings: LoggedHealthSettings
  readonly #env: Pick<BackendEnv, 'clock' | 'report'>
  readonly #during: string
  readonly #changed = new Set<() => void>()
  #users = 0
  #state: Hysteresis = unchecked
  /** Whether a check has finished since checking last resumed. */
  #fresh = false
  #hasJustFailed = false
  #cause: unknown
  #run: Run | null = null
  #timer: Timer | null = null

  constructor(settings: LoggedHealthSettings, env: Pick<BackendEnv, 'clock' | 'report'>, during: string) {
    this.#settings = settings
    this.#env = env
    this.#during = during
  }

  get isHealthy(): boolean {
    return this.#fresh && this.#state.is === 'up'
  }

  /** The error of the last check that failed. */
  get cause(): unknown {
    return this.#cause
  }

  /** Starts the checks. They stop once every caller has called the function that this returned. */
  use(): () => void {
    if (++this.#users === 1) this.#begin()
    let using = true
    return () => {
      if (!using) return
      using = false
      if (--this.#users === 0) this.#end()
    }
  }

  /** Resolves when the candidate is healthy, or `signal` aborts. Needs `use()`. */
  untilHealthy(signal: AbortSignal): Promise<void> {
    return this.#until(() => this.isHealthy, signal)
  }

  /** Resolves when the candidate is healthy, a check has failed, or `signal` aborts. Needs `use()`. */
  untilChecked(signal: AbortSignal): Promise<void> {
    return this.#until(() => this.isHealthy || (this.#fresh && this.#hasJustFailed), signal)
  }

  async #until(isDone: () => boolean, signal: AbortSignal): Promise<void> {
    if (isDone() || signal.aborted) return
    await new Promise<void>((resolve) => {
      const onChange = (): void => {
        if (!isDone() && !signal.aborted) return
        this.#changed.delete(onChange)
        signal.removeEventListener('abort', onChange)
        resolve()
      }
      this.#changed.add(onChange)
      signal.addEventListener('abort', onChange, { once: true })
    })
  }

  /** Calls `unhealthy` once, as soon as the candidate is unhealthy. The returned function cancels this. */
  onceUnhealthy(unhealthy: () => void): () => void {
    const onChange = (): void => {
      if (this.isHealthy) return
      this.#changed.delete(onChange)
      unhealthy()
    }
    this.#changed.add(onChange)
    onChange()
    return () => void this.#changed.delete(onChange)
  }

  #begin(): void {
    this.#fresh = false
    if (this.#state.is === 'up') this.#state = unchecked
    // A check from before the pause may still be hanging.
    if (this.#run === null) this.#check()
    else this.#wait()
  }

  #end(): void {
    this.#timer?.cancel()
    this.#timer = null
    if (this.#run === null) return
    this.#run.isIgnored = true
    this.#run.abort.abort()
  }

  #check(): void {
    const run: Run = { abort: new AbortController(), isIgnored: false }
    this.#run = run
    const { clock } = this.#env
    const { timeoutMs } = this.#settings
    // After a stall of this process, the answer may have arrived but not been read.
    this.#timer = clock.setTimer(timeoutMs, () => {
      this.#timer = clock.afterPoll(() => this.#overdue(run))
    })
    void this.#ask(run)
  }

  /** Never rejects. */
  async #ask(run: Run): Promise<void> {
    try {
      await this.#settings.check(run.abort.signal)
      this.#answered(run, undefined)
    } catch (error) {
      this.#answered(run, { error })
    }
  }

  #answered(run: Run, failure: { readonly error: unknown } | undefined): void {
    this.#run = null
    if (this.#users === 0) return
    if (run.isIgnored) {
      // Normally a timer is already set for the next check. If checking has just resumed, it starts immediately.
      if (!this.#fresh) this.#next()
      return
    }
    this.#wait()
    this.#judge(failure)
  }

  #overdue(run: Run): void {
    run.isIgnored = true
    const { timeoutMs } = this.#settings
    const message = `${this.#during}: no answer within ${timeoutMs} ms`
    const error = new MandateError('TIMEOUT', message, { afterMs: timeoutMs })
    run.abort.abort(error)
    this.#wait()
    this.#judge({ error })
  }

  #wait(): void {
    this.#timer?.cancel()
    this.#timer = this.#env.clock.setTimer(this.#settings.intervalMs, () => this.#next())
  }

  #next(): void {
    this.#timer?.cancel()
    this.#timer = null
    if (this.#run === null) return this.#check()
    this.#wait()
    const message = `${this.#during}: the last check hangs`
    this.#judge({ error: new MandateError('TIMEOUT', message, { afterMs: this.#settings.intervalMs }) })
  }

  #judge(failure: { readonly error: unknown } | undefined): void {
    const before = this.#state.is
    this.#state = afterCheck(this.#state, failure === undefined, this.#settings)
    this.#fresh = true
    this.#hasJustFailed = failure !== undefined
    if (failure !== undefined) this.#cause = failure.error
    if (this.#state.is === 'down' && before !== 'down')
      this.#env.report({ during: this.#during, error: this.#cause, fromHealthCheck: true })
    this.#settings.log.checked(before, this.#state.is, failure)
    for (const onChange of [...this.#changed]) onChange()
  }
}
