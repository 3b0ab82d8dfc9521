/** The record of which ticks have run, and what it implies for a tick that is due. */
import { fieldsOf, jsonIn } from '../clients/foreign-data.ts'
import { isRecord } from '../input/values.ts'

/** The newest tick of one job that a leader has begun. */
export interface Begun {
  /** In ms since 1970. */
  readonly tick: number
  /** The token of the leader, as decimal text. */
  readonly token: string
  readonly isDone?: true
  /**
   * The first tick of the span that ends with `tick`. By default, a job's span is just that tick, and a gap has no
   * beginning.
   */
  readonly fromMs?: number | undefined
  /** The latest other span, if the clock was changed in between. */
  readonly other?: Span | undefined
}

/** The first and last of a series of consecutive ticks that ran. */
type Span = readonly [number, number]

/**
 * A period in which any tick may have been begun, because this replica had no contact, or the memo had no room for
 * some jobs.
 */
export interface Gap {
  /** The first tick that may have been begun, in ms since 1970. Undefined means every tick up to `untilMs`. */
  readonly fromMs: number | undefined
  readonly untilMs: number
}

/** The gap is stored like a job, so that older versions preserve it. No real job has this name. */
const GAP = ''

/** The record of each job, by its name. */
export type Ticks = Readonly<Record<string, Begun>>

/** A recorded tick that is further ahead than this came from a wrong clock, and must not block the job until then. */
export const AHEAD_MAX_MS = 3_600_000

/** The tolerance when comparing a job's periods. Days and months vary in length by less than this fraction. */
const UNEVEN_SHARE = 0.15
const PERIOD_MAX_MS = 32 * 86_400_000

/** True if `tick` need not run, because the job's latest begun tick is no older and is plausible. */
export const isCovered = (tick: number, newest: number, wallMs: number): boolean =>
  newest >= tick && newest <= wallMs + AHEAD_MAX_MS

/**
 * Returns the record for a tick that begins. A tick that is further ahead than the time that has passed comes from a
 * clock that was changed, and begins a new span. That way, the ticks between the spans can still run when the clock
 * is set back. `elapsedMs` is the time since `before` was due, or 0 if it ran elsewhere.
 */
export function begin(
  before: Begun | undefined,
  { tick, token, elapsedMs }: { readonly tick: number; readonly token: string; readonly elapsedMs: number },
): Begun {
  const spans = spansOf(before)
  if (before !== undefined && repeatsStep(before, tick, elapsedMs))
    return { tick, token, fromMs: before.other?.[0] }
  const joined = spans.find(([, last]) => last <= tick && tick - last <= elapsedMs + AHEAD_MAX_MS)
  const others = spans.filter((span) => span !== joined && (joined === undefined || span[1] > tick))
  const [other] = others.toSorted(([, a], [, b]) => b - a)
  return { tick, token, fromMs: joined?.[0], other }
}

/**
 * True if the steps before and after a lone tick are equally long. They are then the job's period rather than clock
 * changes, even if no single leader has measured both.
 */
function repeatsStep({ tick: last, fromMs = last, other }: Begun, tick: number, elapsedMs: number): boolean {
  const stepMs = tick - last
  const longestMs = elapsedMs === 0 ? PERIOD_MAX_MS : elapsedMs + AHEAD_MAX_MS
  if (other === undefined || fromMs !== last || stepMs > longestMs) return false
  return Math.abs(last - other[1] - stepMs) < UNEVEN_SHARE * stepMs
}

const spansOf = (begun: Begun | undefined): readonly Span[] =>
  begun === undefined
    ? []
    : [[begun.fromMs ?? begun.tick, begun.tick], ...(begun.other === undefined ? [] : [begun.other])]

export function readTicks(text: string | null): Ticks {
  const entries = Object.entries(fieldsOf(jsonIn(text ?? '')))
  return Object.fromEntries(entries.filter((entry): entry is [string, Begun] => isBegun(entry[1])))
}

/** Leaders only ever write JSON objects, so anything else is damage. */
export const isDamaged = (text: string | null): boolean => text !== null && !isRecord(jsonIn(text))

/** Returns a record which says that any tick up to `untilMs` may have been begun. */
export const unknownUntil = (untilMs: number): Ticks => ({ [GAP]: { tick: untilMs, token: '0' } })

function isBegun(value: unknown): boolean {
  return isRecord(value) && typeof value['tick'] === 'number' && typeof value['token'] === 'string'
}

/**
 * Serializes the record. If it does not fit, the jobs that ran longest ago are left out, `leftOut` is called for
 * each, and the gap covers their ticks. Among jobs with the same tick, the first ones stay.
 */
export function writeTicks(
  ticks: Ticks,
  bytesMax: number,
  leftOut: (job: string) => void = () => undefined,
): string {
  let gap = ticks[GAP]
  const jobs = Object.entries(ticks).filter(([job]) => job !== GAP)
  const newest = jobs.toSorted(([, a], [, b]) => b.tick - a.tick)
  for (;;) {
    const text = JSON.stringify({ ...Object.fromEntries(newest), [GAP]: gap })
    if (Buffer.byteLength(text) <= bytesMax || newest.length <= 1) return text
    const [job, begun] = newest.pop()!
    const { tick, token } = gap !== undefined && gap.tick >= begun.tick ? gap : begun
    gap = { tick, token }
    leftOut(job)
  }
}

export function writeGap(text: string | null, { fromMs, untilMs }: Gap, bytesMax: number): string {
  const gap = { tick: untilMs, token: '0', ...(fromMs === undefined ? {} : { fromMs }) }
  return writeTicks({ ...readTicks(text), [GAP]: gap }, bytesMax)
}

/**
 * - `due`: nobody has begun it
 * - `own`: this leadership has begun it
 * - `interruptible`: another leadership has begun but not finished it, so it runs again once that one has ended
 * - `over`: it must not run again
 */
export type TickState = 'due' | 'own' | 'interruptible' | 'over'

export function tickState(
  ticks: Ticks,
  job: string,
  tick: number,
  now: { readonly wallMs: number; readonly token: string | undefined; readonly repeats: boolean },
): TickState {
  const begun = ticks[job]
  if (begun?.tick === tick && begun.token === now.token) return 'own'
  if (begun?.tick === tick) return now.repeats && begun.isDone !== true ? 'interruptible' : 'over'
  const covers = (newest: Begun | undefined): boolean =>
    newest !== undefined && isCovered(tick, newest.tick, now.wallMs)
  const gap = ticks[GAP]
  // This leadership may have left out the job before it began the tick, because too many were due at once.
  const isLeftOut = gap?.tick === tick && gap.token === now.token
  // If ticks may repeat, ignore the gap, since running twice is then better than not at all.
  if (!now.repeats && !isLeftOut && covers(gap) && tick >= (gap?.fromMs ?? -Infinity)) return 'over'
  if (covers(begun)) return 'over'
  const hasRun = spansOf(begun).some(([first, last]) => first <= tick && tick <= last)
  return hasRun && !now.repeats ? 'over' : 'due'
}

/** True if the tick is far too small to be a time in ms. The ticks of such a job never pass the end of the gap. */
export function neverLeavesGap(ticks: Ticks, job: string, tick: number): boolean {
  const gap = ticks[GAP]
  const isNew = tick > (ticks[job]?.tick ?? -Infinity)
  return isNew && gap !== undefined && gap.fromMs === undefined && tick < gap.tick / 100
}
