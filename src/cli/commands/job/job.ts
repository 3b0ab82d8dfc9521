/** `mandate job ACTION NAME JOB`: shows one scheduled job, or asks its replicas to run, pause, resume or cancel it. */
import { setTimeout as pause } from 'node:timers/promises'
import { printable } from '../../../input/control-characters.ts'
import { formatDuration } from '../../../input/duration.ts'
import { jobCommand } from '../../../jobs/names.ts'
import type { JobRecord } from '../../../jobs/record.ts'
import { version } from '../../../version.ts'
import type { CommandContext } from '../../config/command.ts'
import { settingsOf, wantsJson } from '../../config/config.ts'
import { checkElectionName } from '../../config/election-name.ts'
import { openReader } from '../../diagnosis/read-only-backend.ts'
import { jobSettings } from '../../operator/settings.ts'
import { exitCode, UsageError } from '../../terminal/exit-codes.ts'
import { print, printJson, tell } from '../../terminal/streams.ts'
import { describeJob, timeText } from './describe.ts'
import { LOOK_MS, RemoteJob, type JobResult } from './remote-job.ts'
import { triggerAndWait } from './trigger.ts'

type Action = (remote: RemoteJob, record: JobRecord, waitMs: number) => Promise<JobResult>

const ACTIONS = new Map<string, Action>([
  ['show', async ({ name }, record) => done('shown', describeJob(name, record, Date.now()))],
  ['trigger', (remote, _, waitMs) => triggerAndWait(remote, waitMs)],
  ['pause', pauseJob],
  ['resume', resumeJob],
  ['cancel', cancelJob],
])

export async function job(context: CommandContext): Promise<number> {
  const [action = '', name = '', jobName = ''] = context.operands
  const act = ACTIONS.get(action)
  if (act === undefined)
    throw new UsageError(`unknown action '${action}': use ${[...ACTIONS.keys()].join(', ')}`)
  checkElectionName(name)
  const { wait } = settingsOf(jobSettings, context)
  const backend = await openReader(context)
  try {
    const remote = new RemoteJob(backend, name, jobName)
    const { outcome, code, text } = await act(remote, await remote.read(), wait)
    if (wantsJson(context)) printJson('job', version, { action, name, outcome, job: await remote.read() })
    if (code !== exitCode.done) tell(text)
    else if (!wantsJson(context)) print(action === 'show' ? text : printable(text))
    return code
  } finally {
    await backend.close()
  }
}

async function pauseJob({ operator, name }: RemoteJob, { job, outcome }: JobRecord): Promise<JobResult> {
  await operator.pause(job)
  const running = outcome === 'running' ? ', but its current run continues' : ''
  return done(
    'paused',
    `job '${job}' is paused${running}. To resume it, run: ${jobCommand('resume', name, job)}`,
  )
}

async function resumeJob({ operator }: RemoteJob, { job, pausedAt }: JobRecord): Promise<JobResult> {
  await operator.resume(job)
  return done(
    'resumed',
    `job '${job}' ${pausedAt === null ? 'was not paused' : 'runs again from its next tick'}`,
  )
}

async function cancelJob(remote: RemoteJob, before: JobRecord, waitMs: number): Promise<JobResult> {
  const { job, tick, replica, token } = before
  await remote.operator.cancel(job)
  if (before.outcome !== 'running')
    return done(
      'cancelled',
      `job '${job}' was not running. Any retry or trigger that was waiting is withdrawn`,
    )
  const run = `the run of ${timeText(tick)} on '${replica}'`
  tell(`asked ${run} to stop. Its work gets one lease for that`)
  for (const untilMs = performance.now() + waitMs; performance.now() < untilMs; await pause(LOOK_MS)) {
    const record = await remote.readAgain()
    if (record !== undefined && (record.outcome !== 'running' || record.token !== token))
      return done('cancelled', `${run} has ended`)
  }
  const text = `${run} has not ended within ${formatDuration(waitMs)}, but the request stays. Its replica may be blocked, run 0.3.0, or lack the permission to read requests`
  return { outcome: 'late', code: exitCode.notElected, text }
}

function done(outcome: JobResult['outcome'], text: string): JobResult {
  return { outcome, code: exitCode.done, text }
}
