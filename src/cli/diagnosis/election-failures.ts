/** Finds the elections whose leader work keeps failing, from the side elections in which replicas report that. */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { failureElectionName, reportedElection } from '../../contract/failure-names.ts'
import { failureReportOf, readFailureReport } from '../../election/failure-report.ts'
import type { FailureReport } from '../../election/failure-report.ts'
import { timeLimit } from '../../waiting/within.ts'
import type { DeadLeaders } from './dead-leaders.ts'
import { requestTimeoutOf } from './read-only-backend.ts'
import type { ListedElection } from './spread-reports.ts'

export interface ElectionFailure extends FailureReport {
  readonly election: string
}

/** The list is empty unless a live replica reports a failure. @throws if the store does not answer in time */
export async function failuresNamed(
  backend: Backend<Guarantee>,
  election: string,
  deadLeaders: DeadLeaders,
): Promise<readonly ElectionFailure[]> {
  const found = await readFailureReport(backend, election, timeLimit(requestTimeoutOf(backend)))
  const side = failureElectionName(election)
  if (
    found === undefined ||
    (await deadLeaders.isSuperseded(side, election)) ||
    (await deadLeaders.isDead(side))
  )
    return []
  return [{ election, ...found.report }]
}

export function failuresIn(all: readonly ListedElection[]): readonly ElectionFailure[] {
  return all.flatMap(({ name, state, leader }) => {
    const election = reportedElection(name)
    if (election === undefined || leader === null || state === 'unknown') return []
    const report = failureReportOf(leader)
    return report === undefined ? [] : [{ election, ...report }]
  })
}
