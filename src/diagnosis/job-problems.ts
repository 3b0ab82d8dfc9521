/** What to do about a job or a crontab command that `jobHealth()` has found wrong. */
import { printable } from '../input/control-characters.ts'
import { roughDuration } from '../input/duration.ts'
import { quoted } from '../input/shell-command.ts'
import { jobCommand, jobElection } from '../jobs/format/names.ts'
import { hasSchedule } from '../jobs/format/record.ts'
import { standingFailure } from '../jobs/operations/dismissal.ts'
import { whyNoRetry } from '../jobs/operations/retry.ts'
import { isWrong } from '../observability/health-state.ts'
import type { ElectionFailure, StuckLeader } from './election-failures.ts'
import type { FullList, JobReport, StoredJobs } from './job-reports.ts'
import type { Problem, Remedy } from './problems.ts'

const CHECK_CLOCKS = "Check the clocks, including this machine's. If the tick is wrong,"

const JOB_HEADLINES = {
  hung: 'hangs',
  late: 'is overdue',
  failed: 'failed',
  interrupted: 'was interrupted',
  cancelled: 'was cancelled',
  missed: 'missed a tick',
  future: 'has a tick in the future',
  refused: 'cannot run',
  unreadable: 'cannot be read',
}

export function jobProblems(
  { jobs, fullLists }: StoredJobs,
  nowMs: number,
  failures: readonly ElectionFailure[],
): Problem[] {
  const hasSeveralSets = new Set(jobs.flatMap(({ name, isCommand }) => (isCommand ? [] : name))).size > 1
  // The advice for a run that hangs is to stop it, which has been tried if it is stuck.
  const isExplained = (job: JobReport): boolean =>
    job.health.cause === 'hung' && stuckRunOf(job, failures) !== undefined
  const wrong = jobs.filter((job) => isWrong(job.health) && !isExplained(job))
  return [...fullLists.map(fullListProblem), ...wrong.map((job) => jobProblem(job, nowMs, hasSeveralSets))]
}

/** The report that the job's run was told to stop and does not, if there is one. */
export function stuckRunOf(report: JobReport, failures: readonly ElectionFailure[]): StuckLeader | undefined {
  if (report.outcome !== 'running') return undefined
  const election = electionOfRuns(report)
  return failures.filter((each) => each.kind === 'stuck').find((each) => each.election === election)
}

/** The election that a run of this job or command leads. */
export function electionOfRuns({ name, job, isCommand }: JobReport): string {
  return isCommand ? name : jobElection(name, job)
}

/** Whether an operator has stopped the latest run of a crontab's command, which is recorded as interrupted. */
export function isCancelledCommand({ isCommand, outcome, stopReason }: JobReport): boolean {
  return isCommand && outcome === 'interrupted' && stopReason === 'cancelled'
}

function jobProblem(report: JobReport, nowMs: number, hasSeveralSets: boolean): Problem {
  const { name, job, health } = report
  const subject = hasSeveralSets && !report.isCommand ? `${job} of ${name}` : job
  const remedy = report.isCommand ? commandRemedy(report) : jobRemedy(report, nowMs)
  const error = report.refusal?.error ?? report.readFailure ?? standingFailure(report)?.error
  // Jobs are alike only if they get the same advice, apart from the time of their retry.
  const fault = JSON.stringify([name, health.cause, error, report.retryAt === null ? remedy.advice : null])
  const cause = health.cause === 'interrupted' && isCancelledCommand(report) ? 'cancelled' : health.cause
  return {
    kind: 'job',
    headline: `${subject} ${JOB_HEADLINES[cause ?? 'failed']}`,
    description: `Job '${job}' ${health.reason}`,
    ...remedy,
    alike: { name, job, fault },
  }
}

function fullListProblem({ name, omitted }: FullList): Problem {
  return {
    kind: 'job',
    headline: `${name} has too many jobs to list`,
    description: `The list of the jobs of '${name}' has overflowed, so nothing is known about some of them, such as '${omitted}'`,
    advice:
      'They still run. Divide the jobs among several names, or forget retired ones, which makes room for the others at their next tick. If this one is retired:',
    command: printable(jobCommand('forget', name, omitted)),
  }
}

function remediesFor(report: JobReport) {
  return (advice: string, verb: string) => ({
    advice,
    command: printable(jobCommand(verb, report.name, report.job)),
    request: { verb, report },
  })
}

function jobRemedy(report: JobReport, nowMs: number): Remedy {
  const { health, outcome, retryAt } = report
  const remedy = remediesFor(report)
  if (health.cause === 'refused')
    return {
      advice:
        'Give the replica the permission or the room that it lacks. The job then starts without a restart.',
      command: null,
    }
  if (health.cause === 'unreadable')
    return { advice: 'Nothing is known about the job until this process can read its record.', command: null }
  if (health.cause === 'future')
    return remedy(`${CHECK_CLOCKS} rename the job, and forget its old name:`, 'forget')
  if (health.cause === 'hung')
    return remedy('If it is only slow, allow for that with timeoutMs. Otherwise end the run:', 'cancel')
  if (health.cause === 'late' && report.triggeredAt !== undefined)
    return {
      ...remedy('Start a replica that has it. If it need not run, withdraw the trigger:', 'cancel'),
      request: { verb: 'withdraw', report },
    }
  if (health.cause === 'late')
    return remedy(
      'Start a replica that has it. If the job is retired instead, forget it, which drops the waiting tick:',
      'forget',
    )
  if (outcome === 'running') return remedy('It is running again. To see its recent runs:', 'show')
  if (report.pending === 'retry')
    return { advice: 'A retry was requested, and begins as soon as a replica can run it.', command: null }
  if (retryAt !== null)
    return { advice: `It will be retried in ${roughDuration(retryAt - nowMs)}.`, command: null }
  if (report.willRepeat)
    return { advice: 'It repeats by itself as soon as a replica can run it.', command: null }
  return {
    ...remedy(...wayToRunAgain(report)),
    alternative: remedy('If it need not run again, dismiss the failure:', 'dismiss'),
  }
}

/**
 * A run that has begun may be half done, and its work may know that half only by the tick. A trigger has another tick,
 * and would do that half twice. So it is offered only for a tick that never began.
 */
function wayToRunAgain(report: JobReport): [advice: string, verb: string] {
  const { outcome, stopReason, replica } = report
  if (outcome === 'missed' && hasSchedule(report))
    return [
      'To make up for it, start a new run. Its tick is the current time, not the missed one:',
      'trigger',
    ]
  if (whyNoRetry(report) !== undefined)
    return ['Its scheduler has to run it again. To see its recent runs:', 'show']
  const retry = (first: string): [string, string] => [
    `${first}. The run keeps its tick, and starts from its beginning:`,
    'retry',
  ]
  if (stopReason === 'abandoned')
    return retry(`Its work may still be running, so kill the process of ${replica} before you retry it`)
  return outcome === 'failed' && stopReason !== 'cancelled'
    ? retry('Fix the cause, then retry it')
    : retry('It may be half done, so check that it is safe to retry')
}

function commandRemedy(report: JobReport): Remedy {
  const { name, health, outcome, attempt } = report
  const remedy = remediesFor(report)
  if (health.cause === 'future')
    return remedy(`${CHECK_CLOCKS} give \`mandate run\` another name, and forget the old one:`, 'forget')
  if (health.cause === 'hung')
    return { advice: 'To stop its command:', command: `mandate resign ${quoted(printable(name))}` }
  if (health.cause === 'late')
    return {
      ...remedy('Check its crontab line, and that cron is running. To see its recent runs:', 'show'),
      alternative: remedy('If the command is retired, forget it:', 'forget'),
    }
  if (outcome === 'running') return remedy('It is running again. To see its recent runs:', 'show')
  const advice =
    attempt === 0
      ? 'Repair the command or its crontab line, and run that line again.'
      : `Its output is in the log of that host.${wayToRepeatCommand(health.cause)}`
  return {
    ...remedy(`${advice} To see its recent runs:`, 'show'),
    alternative: remedy('If it need not run again, dismiss the failure:', 'dismiss'),
  }
}

/** Within its window the plain line is skipped. */
function wayToRepeatCommand(cause: JobReport['health']['cause']): string {
  if (cause === 'failed') return ' To repeat it from its beginning, add --retry-failed to its `mandate run`.'
  return cause === 'interrupted'
    ? ' It may be half done. If it is safe to repeat, add --retry-failed to its `mandate run`.'
    : ''
}
