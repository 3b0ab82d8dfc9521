/** `mandate job trigger` and `retry`: each stores a request, and follows its run to the last attempt. */
import { setTimeout as pause } from 'node:timers/promises'
import { formatDuration, roughDuration } from '../../../input/duration.ts'
import { FollowedRun, triggerRequest } from '../../../jobs/operations/followed-run.ts'
import type { RunProgress, RunRequest, RunResult } from '../../../jobs/operations/followed-run.ts'
import type { JobHistoryEntry, JobRecord } from '../../../jobs/operations/public-record.ts'
import { whyNoRetry } from '../../../jobs/operations/retry.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { printNotice } from '../../terminal/streams.ts'
import { timeText } from '../../terminal/time-text.ts'
import { ProgressLine } from './progress-bar.ts'
import { POLL_MS, type JobResult, type RemoteJob } from './remote-job.ts'

export async function triggerAndWait(remote: RemoteJob, waitMs: number): Promise<JobResult> {
  // This also explains a job that does not exist.
  const { pausedAt } = await remote.read()
  const id = await remote.operator.trigger(remote.job)
  if (pausedAt !== null) printNotice(`job '${remote.job}' is paused, but a trigger still runs it`)
  const result = await follow(remote, triggerRequest(id), waitMs)
  return describe(remote, result, { waitMs, ifWithdrawn: 'the request was cancelled before it was taken' })
}

export async function retryAndWait(remote: RemoteJob, waitMs: number): Promise<JobResult> {
  const before = await remote.read()
  const why = whyNoRetry(before)
  if (why !== undefined)
    return {
      outcome: 'refused',
      code: exitCode.negative,
      text: `job '${remote.job}' has no run to retry: ${why}`,
    }
  const id = await remote.operator.retry(remote.job, before)
  printNotice(`asked to run ${timeText(before.tick)} again, from its beginning`)
  const ifWithdrawn = `the request was withdrawn before it was taken, by a cancellation, a later run or a loss of data. Look at the job with: ${remote.command('show')}`
  return describe(remote, await follow(remote, { id, before }, waitMs), { waitMs, ifWithdrawn })
}

/** An operator should hear soon of a run that is in the way, because it may hang. So `--wait` also limits that wait. */
async function follow(remote: RemoteJob, request: RunRequest, waitMs: number): Promise<RunResult> {
  const run = new FollowedRun(request, { waitMs, waitsBehindOtherRuns: false }, remote.backend.env.clock)
  using line = new ProgressLine(process.stderr)
  let lastReported: string | undefined
  for (; ; await pause(POLL_MS)) {
    const result = run.see(await remote.readAgain())
    if (result !== undefined) return result
    const text = run.progress && progressText(run.progress)
    if (text !== undefined && text !== lastReported) {
      line.show()
      printNotice((lastReported = text))
    }
    line.show(run.progress?.is === 'running' ? run.progress.record.progress : undefined)
  }
}

function progressText(progress: RunProgress): string {
  if (progress.is === 'running')
    return `attempt ${progress.record.attempt} is running on '${progress.record.replica}'`
  const { attempt, retryAt } = progress
  return `attempt ${attempt.attempt} failed, and is retried at ${timeText(retryAt)}: ${attempt.error}`
}

function describe(
  remote: RemoteJob,
  result: RunResult,
  { waitMs, ifWithdrawn }: { readonly waitMs: number; readonly ifWithdrawn: string },
): JobResult {
  switch (result.is) {
    case 'ended':
    case 'stalled':
      return ended(remote, result.attempt)
    case 'withdrawn':
      return { outcome: 'cancelled', code: exitCode.negative, text: ifWithdrawn }
    case 'lost': {
      const text = `the store has lost the trigger, as it can in a failover, so the job may not have run. To ask again, run: ${remote.command('trigger')}`
      return { outcome: 'not-taken', code: exitCode.notElected, text }
    }
    case 'not-taken':
      return notTaken(remote, result.record, waitMs)
    case 'unknown': {
      const text = `the outcome of the run could not be read. Look it up with: ${remote.command('show')}`
      return { outcome: 'late', code: exitCode.notElected, text }
    }
  }
}

function ended(remote: RemoteJob, attempt: JobHistoryEntry): JobResult {
  const { outcome, replica, durationMs, error } = attempt
  const verb = outcome === 'interrupted' ? 'was interrupted' : outcome
  const after = durationMs === null ? '' : ` after ${roughDuration(durationMs)}`
  const text = `job '${remote.job}' ${verb} on '${replica}'${after}${error === null ? '' : `: ${error}`}`
  if (outcome === 'interrupted') return { outcome, code: exitCode.leadershipLost, text }
  return { outcome, code: outcome === 'succeeded' ? exitCode.done : exitCode.negative, text }
}

function notTaken(remote: RemoteJob, record: JobRecord | undefined, waitMs: number): JobResult {
  const why =
    record?.outcome === 'running'
      ? `, because the run of ${timeText(record.tick)} is still going on '${record.replica}'. The request runs after that one. To end both, run`
      : '. It stays stored, and runs when a replica has the job and may read requests. To withdraw it, run'
  const text = `no replica has taken the request within ${formatDuration(waitMs)}${why}: ${remote.command('cancel')}`
  return { outcome: 'not-taken', code: exitCode.notElected, text }
}
