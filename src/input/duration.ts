/** Durations such as `3s`, `500 ms`, `1.5s`, `1h30m` and `7d`. A number without a unit is refused. */
import type { Parsed } from './values.ts'

const unitMs = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
} as const

/** The longest delay of a Node.js timer. With a longer one, it fires at once. */
export const TIMER_MAX_MS = 2 ** 31 - 1

/** Reads a duration in Go's format, plus `d` for 24 hours: `1m0.5s` is 60500. Undefined for any other text. */
export function durationMs(text: string): number | undefined {
  if (!/^(?:\d+(?:\.\d+)? ?(?:d|h|ms|m|s|us|µs|ns))+$/.test(text)) return undefined
  const parts = [...text.matchAll(/([\d.]+) ?(\D+)/g)]
  return parts.reduce(
    (sum, [, digits, unit]) => sum + Number(digits) * unitMs[unit as keyof typeof unitMs],
    0,
  )
}

/** Reads a user's duration, which must be a whole number of ms that a timer can wait for. */
export function parseDuration(text: string): Parsed<number> {
  const parsed = parseLongDuration(text)
  if (!parsed.ok || parsed.value <= TIMER_MAX_MS) return parsed
  return { ok: false, problem: `'${text}' is too long: at most 596h (24d20h)` }
}

/** The same for a duration that no timer has to wait for. */
export function parseLongDuration(text: string): Parsed<number> {
  const exact = durationMs(text.trim())
  if (exact === undefined) return { ok: false, problem: durationProblem(text) }
  const value = Math.round(exact)
  if (Math.abs(exact - value) > 1e-6 * exact)
    return { ok: false, problem: `'${text}' is not a whole number of ms: write ${value}ms` }
  return { ok: true, value }
}

function durationProblem(text: string): string {
  if (/^\d+$/.test(text)) return `'${text}' has no unit: write ${text}ms or ${text}s`
  return `'${text}' is not a duration: write a number with a unit, such as 500ms, 3s, 10m or 1h`
}

/** Reads `150ms-300ms`. A single duration stands for both ends. */
export function parseDurationRange(text: string): Parsed<readonly [number, number]> {
  const [first = '', second = first, ...more] = text.split('-')
  if (more.length > 0) return { ok: false, problem: `'${text}' is not a range: write it as 150ms-300ms` }
  const from = parseDuration(first)
  if (!from.ok) return from
  const to = parseDuration(second)
  if (!to.ok) return to
  if (from.value > to.value)
    return { ok: false, problem: `'${text}' runs backwards: write the smaller value first` }
  return { ok: true, value: [from.value, to.value] }
}

/** The shortest exact form: 3000 is `3s`, 1500 is `1500ms`. */
export function formatDuration(ms: number): string {
  if (ms !== 0 && ms % unitMs.h === 0) return `${ms / unitMs.h}h`
  if (ms !== 0 && ms % unitMs.m === 0) return `${ms / unitMs.m}m`
  if (ms % unitMs.s === 0) return `${ms / unitMs.s}s`
  return `${Math.round(ms)}ms`
}

/** For people, in the largest unit that keeps it informative: `0.3 s`, `45 s`, `12 min`, `5 h`, `3 days`. */
export function roughDuration(ms: number): string {
  const seconds = Math.max(0, ms / 1000)
  if (seconds < 9.95) return `${seconds.toFixed(1)} s`
  if (seconds < 119.5) return `${Math.round(seconds)} s`
  if (seconds < 7170) return `${Math.round(seconds / 60)} min`
  return seconds < 171_000 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} days`
}
