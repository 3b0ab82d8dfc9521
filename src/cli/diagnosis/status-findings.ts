/** Completes the elections that `mandate status` has read with the spreads and the jobs of the store. */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { readable } from '../terminal/error-text.ts'
import { tell } from '../terminal/streams.ts'
import type { StatusReport } from './cluster-report.ts'
import { allJobsOf, jobNamesIn, withoutJobElections } from './job-reports.ts'
import type { JobReport } from './job-reports.ts'
import { hasStatus } from './quorum-watch.ts'
import { foldSpreads, spreadsNamed } from './spread-reports.ts'
import type { SpreadReport } from './spread-reports.ts'
import type { StatusFindings } from './status-text.ts'

export interface StatusWithSpreads extends StatusReport {
  /** Present if there are any. Their elections are then left out of `elections`. */
  readonly spreads?: readonly SpreadReport[]
}

export function canList(backend: Backend<Guarantee>): boolean {
  return backend.listElections !== undefined || hasStatus(backend)
}

/** Folds the spreads of a full list. If the user gave a `name` that nobody leads, looks for a spread of that name. */
export async function withSpreads(
  report: StatusReport,
  backend: Backend<Guarantee>,
  name: string | undefined,
): Promise<StatusWithSpreads> {
  if (name === undefined) {
    const { elections, spreads } = foldSpreads(report.elections)
    return spreads.length === 0 ? report : { ...report, elections, spreads }
  }
  if (report.elections[0]?.state !== 'vacant') return report
  const spreads = await spreadsNamed(backend, name)
  return spreads.length === 0 ? report : { ...report, elections: [], spreads }
}

/** Adds the jobs of `name`, or of all names. If they cannot be read, the rest of the status is still valid. */
export async function findingsOf(
  report: StatusWithSpreads,
  backend: Backend<Guarantee>,
  name: string | undefined,
  memos: readonly string[],
): Promise<StatusFindings> {
  let readFailure = report.backend.problem
  let jobs: readonly JobReport[] = []
  if (report.backend.reachable && report.cluster?.quorum.ok !== false) {
    try {
      jobs = await allJobsOf(backend, name === undefined ? jobNamesIn(memos) : [name])
    } catch (error) {
      readFailure = readable(error)
      tell(`the records of jobs could not be read: ${readFailure}`)
    }
  }
  const elections = withoutJobElections(report.elections, jobs)
  return { spreads: [], ...report, name, canList: canList(backend), readFailure, elections, jobs }
}

/** A store in which there is nothing to check is usually the wrong one, or has another prefix. */
export function isEmpty({ cluster, elections, jobs, spreads }: StatusFindings): boolean {
  return cluster === null && elections.length + jobs.length + spreads.length === 0
}
