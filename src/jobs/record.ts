/** The record of a job: its stored format, and the pure functions that advance it. */
import { fieldsOf, jsonIn } from '../clients/foreign-data.ts'

export const OUTCOMES = ['succeeded', 'failed', 'ended', 'interrupted', 'missed'] as const

/**
 * What became of a tick.
 *
 * - `succeeded`, `failed`: the work returned, or threw.
 * - `ended`: the result is unknown, because node-cron's coordinator or `createSchedule` ran the tick.
 * - `interrupted`: the process died or lost its lease during the run.
 * - `missed`: no replica began the tick in time.
 */
export type JobOutcome = 'succeeded' | 'failed' | 'ended' | 'interrupted' | 'missed'

/** The latest tick of a job, as plain JSON. Times are in ms since 1970, by the clock of the replica that wrote them. */
export interface JobRecord {
  readonly job: string
  /** Null until the job's first tick. */
  readonly tick: number | null
  readonly outcome: JobOutcome | 'running' | null
  /** The candidate id of the replica that ran the tick. */
  readonly replica: string | null
  /** The fencing token of the run, as a decimal string. */
  readonly token: string | null
  /** How often this tick has begun. */
  readonly attempt: number
  readonly startedAt: number | null
  /** Null while the job runs, and if its process died. */
  readonly endedAt: number | null
  /** The first 500 characters of the error's message. */
  readonly error: string | null
  /** When the latest successful run ended. */
  readonly lastSuccessAt: number | null
  /** The latest tick that began before `tick`. */
  readonly previousTick: number | null
  /** Null unless the job was registered with `jobs.cron()`. */
  readonly nextTick: number | null
  /** How often each outcome has occurred since the record was created. */
  readonly counts: Readonly<Record<JobOutcome, number>>
}

export interface RunStart {
  readonly tick: number
  readonly replica: string | null
  readonly token: string | null
  readonly startedAt: number | null
}

export interface RunEnd {
  readonly outcome: JobOutcome
  readonly endedAt: number | null
  readonly error?: string | undefined
}

/** A job that kills its process must not take down one replica after another. */
export const ATTEMPTS_MAX = 3
const ERROR_LENGTH_MAX = 500
const TIME_FIELDS = ['tick', 'startedAt', 'endedAt', 'lastSuccessAt', 'previousTick', 'nextTick']
const TEXT_FIELDS = ['outcome', 'replica', 'token', 'error']

export function emptyRecord(job: string): JobRecord {
  return {
    job,
    tick: null,
    outcome: null,
    replica: null,
    token: null,
    attempt: 0,
    startedAt: null,
    endedAt: null,
    error: null,
    lastSuccessAt: null,
    previousTick: null,
    nextTick: null,
    counts: { succeeded: 0, failed: 0, ended: 0, interrupted: 0, missed: 0 },
  }
}

/** Returns undefined if `text` is not a job's record. */
export function parseRecord(text: string | null): JobRecord | undefined {
  if (text === null) return undefined
  const fields = fieldsOf(jsonIn(text))
  const isRecord =
    typeof fields['job'] === 'string' &&
    Number.isInteger(fields['attempt']) &&
    TIME_FIELDS.every((name) => fields[name] === null || isTime(fields[name])) &&
    TEXT_FIELDS.every((name) => fields[name] === null || typeof fields[name] === 'string') &&
    OUTCOMES.every((outcome) => Number.isInteger(fieldsOf(fields['counts'])[outcome]))
  return isRecord ? (fields as unknown as JobRecord) : undefined
}

export function isTime(value: unknown): value is number {
  return typeof value === 'number' && !Number.isNaN(new Date(value).getTime())
}

export function isAfter(tick: number, record: JobRecord): boolean {
  return record.tick === null || tick > record.tick
}

export function hasBegun(tick: number, record: JobRecord): boolean {
  return tick === record.tick && record.attempt > 0
}

/** The one rule for ticks: they only move forward. A job that `repeats` may also begin its unfinished tick again. */
export function mayBegin(tick: number, record: JobRecord, repeats: boolean): boolean {
  if (!hasBegun(tick, record)) return tick === record.tick || isAfter(tick, record)
  const isUnfinished = record.outcome === 'running' || record.outcome === 'interrupted'
  return repeats && isUnfinished && record.attempt < ATTEMPTS_MAX
}

/** Whether the record shows that nobody has begun `tick`. It says nothing about ticks before `previousTick`. */
export function wasSkipped(tick: number, record: JobRecord): boolean {
  return !hasBegun(tick, record) && tick > (record.previousTick ?? -Infinity)
}

/** Whether `a` describes a later moment in the job's life than `b`. */
export function isNewer(a: JobRecord, b: JobRecord): boolean {
  if (a.tick !== b.tick) return a.tick !== null && isAfter(a.tick, b)
  if (a.attempt !== b.attempt) return a.attempt > b.attempt
  return a.outcome !== 'running' && b.outcome === 'running'
}

export function withStart(record: JobRecord, start: RunStart): JobRecord {
  const attempt = start.tick === record.tick ? record.attempt + 1 : 1
  return { ...atTick(record, start.tick), ...start, attempt, outcome: 'running' }
}

export function withEnd(record: JobRecord, { outcome, endedAt, error }: RunEnd): JobRecord {
  return {
    ...record,
    outcome,
    endedAt,
    error: error?.slice(0, ERROR_LENGTH_MAX) ?? null,
    lastSuccessAt: outcome === 'succeeded' ? endedAt : record.lastSuccessAt,
    counts: { ...record.counts, [outcome]: record.counts[outcome] + 1 },
  }
}

/** `ticks` is sorted and not empty. */
export function withMissed(record: JobRecord, ticks: readonly number[]): JobRecord {
  const counts = { ...record.counts, missed: record.counts.missed + ticks.length }
  return { ...atTick(record, ticks.at(-1)!), outcome: 'missed', counts }
}

/** In ms. Null unless the latest run has a known start and end. */
export function durationOf({ startedAt, endedAt }: JobRecord): number | null {
  return startedAt === null || endedAt === null ? null : Math.max(0, endedAt - startedAt)
}

function atTick(record: JobRecord, tick: number): JobRecord {
  const { job, lastSuccessAt, counts } = record
  const previousTick = tick !== record.tick && record.attempt > 0 ? record.tick : record.previousTick
  return { ...emptyRecord(job), tick, previousTick, lastSuccessAt, counts }
}
