/** Decides from a job's record which runs may begin. These pure functions are why no attempt begins twice. */
import { exponentialMs } from '../waiting/back-off.ts'
import { runIn, type StoredJob, type StoredRun } from './stored-job.ts'

/** A job that kills its process must not take down one replica after another. */
const INTERRUPTIONS_MAX = 3
const RETRY_FIRST_MS = 5000
const RETRY_MAX_MS = 900_000

export function isAfter(tick: number, run: StoredRun): boolean {
  return run.tick === null || tick > run.tick
}

export function hasBegun(tick: number, run: StoredRun): boolean {
  return tick === run.tick && run.attempt > 0
}

/** Ticks only move forward. The latest one may begin again if a retry is planned, or if it `repeats` after an interruption. */
export function mayBegin(tick: number, run: StoredRun, repeats: boolean): boolean {
  if (!hasBegun(tick, run)) return tick === run.tick || isAfter(tick, run)
  if (run.isFinal === true) return false
  if (run.outcome === 'failed') return run.retryAt !== undefined
  const interruptions = run.attempt - (run.failures ?? 0) - (run.handovers ?? 0)
  return repeats && run.outcome === 'interrupted' && interruptions < INTERRUPTIONS_MAX
}

/** The time from a failure to its retry, which grows fourfold. Undefined if `run` has used up its retries. */
export function retryDelayMs({ failures = 0 }: StoredRun, retries: number): number | undefined {
  return failures < retries ? exponentialMs(2 * failures + 1, RETRY_FIRST_MS, RETRY_MAX_MS) : undefined
}

/** Whether the record shows that nobody has begun `tick`. It says nothing about ticks before `previousTick`. */
export function wasSkipped(tick: number, record: StoredJob): boolean {
  return !hasBegun(tick, record) && tick > (record.previousTick ?? -Infinity)
}

/** The latest tick that has run, was missed or was paused. */
export function accountedTick({ tick, pausedTick }: StoredJob): number | null {
  return pausedTick === undefined ? tick : Math.max(pausedTick, tick ?? -Infinity)
}

/** Whether `a` describes a later moment in the job's life than `b`. Ticks decide first, because 0.3.0 erases triggered runs. */
export function isNewer(a: StoredJob, b: StoredJob): boolean {
  return isNewerRun(a, b) || (!isNewerRun(b, a) && isNewerRun(runIn(a, 'trigger'), runIn(b, 'trigger')))
}

function isNewerRun(a: StoredRun, b: StoredRun): boolean {
  if (a.tick !== b.tick) return a.tick !== null && isAfter(a.tick, b)
  if (a.attempt !== b.attempt) return a.attempt > b.attempt
  return a.outcome !== 'running' && b.outcome === 'running'
}
