/** The scheduled jobs of a name, as `status` and `/ui` show them. */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { isMandateError } from '../../errors.ts'
import { hasMemo } from '../../jobs/memos.ts'
import { readJob, readJobs } from '../../jobs/read-jobs.ts'
import type { JobRecord } from '../../jobs/record.ts'
import { durationOf } from '../../jobs/stored-job.ts'
import { timeLimit } from '../../waiting/within.ts'
import { readable } from '../terminal/error-text.ts'
import { tell } from '../terminal/streams.ts'
import { table } from '../terminal/table.ts'
import type { StatusReport } from './cluster-report.ts'
import { answerLimitOf } from './read-only-backend.ts'

export const JOB_COLUMNS = [
  'Job',
  'Tick',
  'Outcome',
  'Replica',
  'Duration',
  'Last success',
  'Next tick',
  'Error',
]

/** The record of `run --once-per`, and those of `createJobs`. @throws if the store does not answer */
export async function jobsOf(backend: Backend<Guarantee>, name: string): Promise<readonly JobRecord[]> {
  if (!hasMemo(backend) || backend.capabilities.guarantee === 'advisory') return []
  const signal = timeLimit(answerLimitOf(backend))
  const [command, listed = []] = await Promise.all([
    readJob(backend, name, signal).catch(ignoreRefusal),
    readJobs(backend, name, signal).catch(ignoreRefusal),
  ])
  return command === undefined ? listed : [command, ...listed]
}

/** Undefined if there are none. A failure only draws a warning, because the rest of the status is still valid. */
export async function jobsInStatus(
  report: StatusReport,
  backend: Backend<Guarantee>,
  name: string | undefined,
): Promise<readonly JobRecord[] | undefined> {
  if (name === undefined || !report.backend.reachable || report.cluster?.quorum.ok === false) return undefined
  try {
    const jobs = await jobsOf(backend, name)
    return jobs.length === 0 ? undefined : jobs
  } catch (error) {
    tell(`the records of jobs could not be read: ${readable(error)}`)
    return undefined
  }
}

export function jobTable(jobs: readonly JobRecord[], nowMs: number): string {
  const head = JOB_COLUMNS.map((column) => column.toUpperCase())
  const rows = jobs.map((record) => jobCells(record, nowMs).map((cell) => cell || '-'))
  return table(head, rows)
}

/** The cells under `JOB_COLUMNS`. They hold users' text, and are empty where nothing is known. */
export function jobCells(record: JobRecord, nowMs: number): readonly string[] {
  const { job, tick, outcome, attempt, replica, lastSuccessAt, nextTick, error } = record
  return [
    job,
    timeText(tick),
    attempt > 1 ? `${outcome} (attempt ${attempt})` : (outcome ?? ''),
    replica ?? '',
    durationText(durationOf(outcome === 'running' ? { ...record, endedAt: nowMs } : record)),
    timeText(lastSuccessAt),
    timeText(nextTick),
    error ?? '',
  ]
}

/** Most elections have no jobs, and their users were never granted access to the records. */
function ignoreRefusal(error: unknown): undefined {
  if (isMandateError(error, 'FORBIDDEN') || isMandateError(error, 'INVALID_NAME')) return undefined
  throw error
}

function timeText(ms: number | null): string {
  return ms === null ? '' : new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z')
}

function durationText(ms: number | null): string {
  if (ms === null) return ''
  return ms < 120_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 60_000)} min`
}
