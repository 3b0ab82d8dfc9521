/** Cron expressions, time zones and daylight saving time are left to croner. No other file loads it. */
import { Cron } from 'croner'
import { messageOf } from '../errors.ts'
import { invalidOption } from '../input/invalid-option.ts'
import { warningAboutExpression, warningAboutZone } from './schedule-warnings.ts'
import { check } from './options.ts'
import type { NextTick } from './timetable.ts'

const EXPRESSION = "a cron expression such as '0 3 * * *'"
const ZONE = "an IANA time zone such as 'Europe/Berlin'"
const CACHED_MAX = 256
/** Accepts steps such as `0/5`, and treats `0 2,14 * * *` like `0 2 * * *` when daylight saving time begins or ends. */
const DIALECT = { sloppyRanges: true, fixedTimeRule: 'no-wildcard' } as const

/** Jobs with the same times share their calculations, which take about half a millisecond each in a time zone. */
export class CronExpressions {
  readonly #parsed = new Map<string, NextTick>()
  readonly #warnings = new Set<string>()
  readonly #warn: (warning: string) => void

  /** `warn` is called once for each expression or zone that is probably a mistake. */
  constructor(warn: (warning: string) => void) {
    this.#warn = warn
  }

  /** @throws INVALID_OPTIONS */
  parse(expression: string, timezone: string | undefined, nowMs: number): NextTick {
    // croner would take a text with a colon for a single date.
    check(typeof expression === 'string' && !expression.includes(':'), 'expression', expression, EXPRESSION)
    const key = JSON.stringify({ expression, timezone })
    const next = this.#parsed.get(key) ?? cached(cronOf(expression, timezone))
    check(next(nowMs) !== Infinity, 'expression', expression, 'one that matches a date in the future')
    if (!this.#parsed.has(key)) this.#warnAbout(expression, timezone)
    this.#parsed.set(key, next)
    return next
  }

  #warnAbout(expression: string, timezone: string | undefined): void {
    for (const warning of [warningAboutExpression(expression), timezone && warningAboutZone(timezone)]) {
      if (!warning || this.#warnings.has(warning)) continue
      this.#warnings.add(warning)
      this.#warn(warning)
    }
  }
}

/** @throws INVALID_OPTIONS */
export function checkTimezone(timezone: string | undefined): void {
  try {
    if (timezone !== undefined) Intl.DateTimeFormat('en', { timeZone: timezone })
  } catch {
    throw invalidOption('timezone', timezone, ZONE)
  }
}

function cronOf(expression: string, timezone: string | undefined): Cron {
  checkTimezone(timezone)
  try {
    return new Cron(expression, timezone === undefined ? DIALECT : { ...DIALECT, timezone })
  } catch (error) {
    throw invalidOption('expression', expression, `${EXPRESSION} (${messageOf(error)})`)
  }
}

function cached(cron: Cron): NextTick {
  const ticks = new Map<number, number>()
  return (afterMs) => {
    const secondMs = Math.floor(afterMs / 1000) * 1000
    const tick = ticks.get(secondMs) ?? cron.nextRun(new Date(secondMs))?.getTime() ?? Infinity
    if (ticks.size >= CACHED_MAX) ticks.clear()
    ticks.set(secondMs, tick)
    return tick
  }
}
