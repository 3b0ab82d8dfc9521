/** Adds to a survey the elections that should have a leader: that of the name which was asked about, and the loops. */
import type { ElectionReport } from '../contract/cluster-report.ts'
import type { RunMark } from '../election/reports/run-mark.ts'
import { jobElection, listElection } from '../jobs/format/names.ts'
import { reportsNamed, stuckNamed, type ElectionFailure } from './election-failures.ts'
import type { StoreContents } from './findings.ts'
import type { StoredJobs } from './job-reports.ts'
import type { ReadingContext } from './reading-context.ts'
import { bareReport, surveyOf } from './survey.ts'

interface ReadElection {
  readonly name: string
  /** An advisory election has one report for each partition's leader. */
  readonly reports: readonly ElectionReport[]
  readonly failures: readonly ElectionFailure[]
  readonly mark?: RunMark | undefined
}

/** Never rejects. */
export async function readElections(
  context: ReadingContext,
  readingJobs: Promise<StoredJobs>,
): Promise<Pick<StoreContents, 'elections' | 'failures' | 'marks'>> {
  const { survey, scope } = context
  const reads = new Map<string, Promise<ReadElection>>()
  const read = (name: string) => reads.getOrInsertComputed(name, () => readElection(context, name))
  if (scope.name !== undefined) void read(scope.name)
  const jobs = await readingJobs
  for (const name of possibleLoops(jobs, scope.name))
    reads.set(
      name,
      read(name).then((found) => context.part(withMark(context, found), found)),
    )
  const [found, stuck] = await Promise.all([
    Promise.all(reads.values()),
    context.part(stuckRuns(context, jobs), []),
  ])

  const reports = new Map<string, readonly ElectionReport[]>(
    Map.groupBy(survey.elections, ({ name }) => name),
  )
  for (const each of found) reports.set(each.name, each.reports)
  return {
    elections: [...reports.values()].flat(),
    failures: [...found.flatMap(({ failures }) => failures), ...stuck],
    marks: new Map(found.map(({ name, mark }) => [name, mark])),
  }
}

/** An alert gives the stored name of a loop, so a name that has no list of its own may be one too. */
function possibleLoops({ jobs, emptyLists, members }: StoredJobs, asked: string | undefined): Set<string> {
  if (asked !== undefined && jobs.length + emptyLists.length + members.length === 0) return new Set([asked])
  return new Set(members.filter(({ kind }) => kind === 'loop').map(({ storedName }) => storedName))
}

/** Never rejects. */
async function readElection(context: ReadingContext, name: string): Promise<ReadElection> {
  const { backend, deadLeaders, survey, isComplete } = context
  const surveyed = survey.elections.filter((election) => election.name === name)
  if (isComplete)
    return {
      name,
      reports: surveyed.length > 0 ? surveyed : [bareReport(backend, name, 'vacant')],
      failures: [],
    }
  const [reports, { failures }] = await Promise.all([
    context.part(
      surveyed.length > 0 ? corrected(context, surveyed) : currentReports(context, name),
      surveyed,
    ),
    context.part(reportsNamed(backend, name, deadLeaders), { failures: [], slowSlots: [] }),
  ])
  return { name, reports, failures }
}

async function withMark(context: ReadingContext, election: ReadElection): Promise<ReadElection> {
  const { name, reports } = election
  if (reports[0]?.state !== 'vacant') return election
  const mark = await context.markOf(name)
  // This mark means a crash, unless it is that of a successor which has won since the election was read.
  return {
    ...election,
    mark,
    reports: mark?.is === 'running' ? await currentReports(context, name) : reports,
  }
}

async function currentReports(context: ReadingContext, name: string): Promise<readonly ElectionReport[]> {
  const { elections, outage } = await surveyOf(context.backend, name)
  if (outage !== undefined) throw outage as Error
  return corrected(context, elections)
}

function corrected(
  { deadLeaders }: ReadingContext,
  reports: readonly ElectionReport[],
): Promise<ElectionReport[]> {
  return Promise.all(reports.map((report) => deadLeaders.corrected(report)))
}

/** The runs under the name that was asked about whose work is stuck or abandoned. A complete survey shows them anyway. */
async function stuckRuns(context: ReadingContext, { jobs }: StoredJobs): Promise<readonly ElectionFailure[]> {
  const { backend, deadLeaders, scope, isComplete } = context
  const [first, ...others] = jobs.filter(({ name, isCommand }) => name === scope.name && !isCommand)
  if (isComplete || first === undefined) return []
  const stuck = [first, ...others]
    .filter(({ outcome }) => outcome === 'running')
    .map(({ name, job }) => stuckNamed(backend, jobElection(name, job), deadLeaders))
  const abandoned = reportsNamed(backend, listElection(first.name), deadLeaders).then(
    ({ failures }) => failures,
  )
  return (await Promise.all([...stuck, abandoned])).flat()
}
