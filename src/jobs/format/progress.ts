/** The progress of a run, as the record stores it and as people read it. */
import { fieldsOf } from '../../clients/foreign-data.ts'
import { roughDuration } from '../../input/duration.ts'

/** What a run has last passed to `run.progress()`. */
export interface JobProgress {
  readonly done: number
  readonly total: number | null
  /** When `done` last changed, in ms since 1970. */
  readonly at: number
  /** How long the rest will take from `at` on, at the run's recent pace. Null without a total or a pace. */
  readonly remainingMs: number | null
}

/** An estimate means little once the run has stood still for this long. */
const STALLED_MS = 60_000

/** Damaged progress counts as none, because it must not make the whole record unreadable. */
export function progressIn(stored: unknown): JobProgress | undefined {
  const { done, total, at, remainingMs } = fieldsOf(stored)
  if (typeof done !== 'number' || typeof at !== 'number') return undefined
  return { done, total: numberOrNull(total), at, remainingMs: numberOrNull(remainingMs) }
}

/** From 0 to 1, or undefined if there is no total to compare with. */
export function shareDone({ done, total }: JobProgress): number | undefined {
  return total === null || total <= 0 ? undefined : Math.max(0, Math.min(1, done / total))
}

/** Such as `1,200 of 5,000` and `about 3 min left`. */
export function describeProgress({ done, total, at, remainingMs }: JobProgress, nowMs: number): string[] {
  const count = total === null ? `${countText(done)} done` : `${countText(done)} of ${countText(total)}`
  const [stalledMs, leftMs] = [nowMs - at, at + (remainingMs ?? -Infinity) - nowMs]
  if (stalledMs > STALLED_MS) return [count, `no progress for ${roughDuration(stalledMs)}`]
  return leftMs < 1000 ? [count] : [count, `about ${roughDuration(leftMs).replace(/\.\d s$/, ' s')} left`]
}

const countText = (count: number): string => count.toLocaleString('en', { maximumFractionDigits: 2 })
const numberOrNull = (value: unknown): number | null => (typeof value === 'number' ? value : null)
