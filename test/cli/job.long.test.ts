/** `mandate job`, as a real process, against replicas in this process. */
import { once } from 'node:events'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { local } from '../../src/backends/local.ts'
import { raft } from '../../src/backends/raft.ts'
import { createElection } from '../../src/index.ts'
import { withFlags } from '../../src/input/shell-command.ts'
import { createJobs, type CronOptions, type Jobs, type JobWork } from '../../src/jobs/index.ts'
import { peerTable } from '../integration/loopback.ts'
import { HOUR_MS, storePastJobs } from '../support/past-jobs.ts'
import { Stage } from './processes.ts'

let stage: Stage
let jobs: Jobs

beforeEach(() => {
  stage = new Stage()
  const backend = local({ folder: join(stage.folder, 'elections'), onBackgroundFailure: () => undefined })
  jobs = createJobs({ name: 'shop', backend, candidate: { id: 'web-1' }, drainMs: 0, timezone: 'UTC' })
})
afterEach(async () => {
  await jobs.close()
  await stage.close()
})

const mandateJob = (...args: string[]) =>
  stage.finish(['job', ...args], { MANDATE_BACKEND: `local://${join(stage.folder, 'elections')}` })

async function register(work: JobWork, options: CronOptions = {}): Promise<void> {
  jobs.cron('report', '0 3 29 2 *', work, options)
  await expect.poll(jobs.metrics).toContain('mandate_job_next_tick_timestamp_seconds{')
}

it('trigger waits for the last attempt, and show lists them all', async () => {
  await register(({ attempt }) => (attempt === 1 ? Promise.reject(new Error('no paper\n\u001b[2J')) : 1), {
    retries: 1,
  })
  expect(await mandateJob('trigger', 'shop', 'report')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^job 'report' succeeded on 'web-1' after/),
  })
  const { stdout } = await mandateJob('show', 'shop', 'report')
  expect(stdout).toMatch(
    /\(triggered\) +succeeded +2 +web-1 .*\n.*\(triggered\) +failed +1 +web-1 .*no paper.*\n$/,
  )
  expect(stdout).not.toContain('\u001b')
})

it('retry runs the failed tick again, and refuses once that has succeeded', async () => {
  const ticks: number[] = []
  jobs.every('report', 1000 * HOUR_MS, ({ tick, attempt }) => {
    ticks.push(+tick)
    if (attempt < 3) throw new Error(`no paper ${attempt}`)
  })
  await expect.poll(() => jobs.last('report')).toMatchObject({ outcome: 'failed' })
  const retry = () => mandateJob('retry', 'shop', 'report')
  expect(await retry()).toMatchObject({ code: 1, stderr: expect.stringContaining('no paper 2') })
  expect(await retry()).toMatchObject({ code: 0, stdout: expect.stringContaining('succeeded') })
  expect(await retry()).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('its latest run has succeeded'),
  })
  expect(ticks).toEqual([ticks[0], ticks[0], ticks[0]])
})

it('cancel ends a run, and the trigger that waits for it exits with 1', async () => {
  await register(({ signal }) => once(signal, 'abort'), { retries: 3 })
  const triggered = mandateJob('trigger', 'shop', 'report', '--json')
  await expect.poll(() => jobs.state.running).toEqual(['report'])
  expect(await mandateJob('cancel', 'shop', 'report')).toMatchObject({ code: 0 })
  const { code, stdout, stderr } = await triggered
  expect([code, JSON.parse(stdout)]).toMatchObject([1, { outcome: 'failed', job: { attempt: 1 } }])
  expect(stderr).toContain('cancelled by an operator')
})

it('cancel does not claim that abandoned work has ended', async () => {
  const { promise: work, resolve: finish } = Promise.withResolvers<void>()
  await register(() => work, { leaseMs: 3000 })
  await jobs.trigger('report')
  await expect.poll(() => jobs.state.running).toEqual(['report'])
  const cancelled = await mandateJob('cancel', 'shop', 'report')
  finish()
  expect(cancelled).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/was abandoned.*may still be running/),
  })
})

it('status offers to dismiss a failure, with a command for the store that it was asked about', async () => {
  await register(() => Promise.reject(new Error('no paper')))
  await mandateJob('trigger', 'shop', 'report')
  const production = { MANDATE_BACKEND: `local://${join(stage.folder, 'production')}` }
  const flags = ['--backend', `local://${join(stage.folder, 'elections')}`]
  const check = () => stage.finish(['status', 'shop', '--check', '--json', ...flags], production)
  const failed = await check()
  const [{ command, alternative }] = JSON.parse(failed.stdout).problems
  const quoted = (action: string) => withFlags(`mandate job ${action} shop report`, flags)
  expect([failed.code, command, alternative.command]).toEqual([1, quoted('retry'), quoted('dismiss')])
  expect(await stage.finish(['job', 'dismiss', 'shop', 'report', ...flags], production)).toMatchObject({
    code: 0,
  })
  expect(await check()).toMatchObject({ code: 0 })
  expect((await mandateJob('show', 'shop', 'report')).stdout).toContain('dismissed:')
  const paused = await stage.finish(['job', 'pause', 'shop', 'report', ...flags], production)
  expect(paused.stdout).toContain(quoted('resume'))
})

it('trigger exits with 75 if no replica takes the request', async () => {
  await register(() => undefined)
  await jobs.unschedule('report')
  expect(await mandateJob('trigger', 'shop', 'report', '--wait', '1s')).toMatchObject({
    code: 75,
    stderr: expect.stringMatching(/no replica has taken the request.*mandate job cancel shop report\n$/),
  })
})

it('pause and resume are stored, and a misspelt job is refused', async () => {
  await register(() => undefined)
  expect(await mandateJob('pause', 'shop', 'report')).toMatchObject({ code: 0 })
  expect((await jobs.last('report'))?.pausedAt).toEqual(expect.any(Number))
  expect(await mandateJob('resume', 'shop', 'report')).toMatchObject({ code: 0 })
  expect((await jobs.last('report'))?.pausedAt).toBeNull()
  expect(await mandateJob('pause', 'shop', 'repot')).toMatchObject({
    code: 64,
    stderr: expect.stringContaining('its jobs are report'),
  })
})

it('resume ends a restored pause, even if no replica is left to restore the record', async () => {
  const backend = local({ folder: join(stage.folder, 'elections') })
  onTestFinished(() => backend.close())
  const lock = createElection({ name: 'shop.jobs.controls', backend })
  const { token, signal } = await lock.campaign()
  const to = JSON.stringify({
    lastId: 0,
    entries: [{ type: 'pause', job: 'report', from: 1, restoredAt: 2 }],
  })
  await backend.memo!.write(lock.name, { from: null, to, token }, { signal })
  await lock.close()
  const { code, stdout } = await mandateJob('resume', 'shop', 'report', '--json')
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { outcome: 'resumed', job: { pausedAt: null } }])
})

it('status offers to forget a job that nobody runs, and forget mentions a pause', async () => {
  const folder = join(stage.folder, 'elections')
  await storePastJobs(local({ folder }), 'shop', [
    { job: 'digest', runs: '.', agoMs: 30 * HOUR_MS },
    { job: 'cleanup', runs: '.', agoMs: HOUR_MS },
  ])
  const status = () => stage.finish(['status', 'shop', '--check'], { MANDATE_BACKEND: `local://${folder}` })
  expect((await status()).stdout).toMatch(
    /Start a replica .* drops the waiting tick:\n +mandate job forget shop digest\n/,
  )
  expect(await mandateJob('forget', 'shop', 'digest')).toMatchObject({ code: 0 })
  expect(await status()).toMatchObject({ code: 0, stdout: expect.not.stringContaining('digest') })
  await jobs.pause('cleanup')
  expect((await mandateJob('forget', 'shop', 'cleanup')).stdout).toMatch(
    /stays paused.*mandate job resume shop cleanup/,
  )
  expect(await mandateJob('forget', 'shop', 'digets')).toMatchObject({ code: 64 })
  expect(await status()).toMatchObject({ code: 0, stdout: expect.stringMatching(/no problems\s+no jobs/) })
})

it('reaches the replicas of a Raft cluster as a client, whatever mode they use', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const runs: string[] = []
  const replicas = Object.keys(peers).map((self) => {
    const backend = raft({
      self,
      peers,
      dataDir: join(stage.folder, self),
      onBackgroundFailure: () => undefined,
    })
    const replica = createJobs({ name: 'shop', backend, exclusivity: 'token', leaseMs: 5000 })
    onTestFinished(() => backend.close())
    replica.cron('report', '0 3 29 2 *', () => runs.push(self), { timezone: 'UTC' })
    return replica
  })
  await expect.poll(() => replicas[0]!.last('report')).toBeDefined()
  await replicas[0]!.pause('report')
  const url = `raft://${Object.entries(peers)
    .map(([id, address]) => `${id}@${address}`)
    .join(',')}`
  expect(await stage.finish(['job', 'trigger', 'shop', 'report', '--backend', url])).toMatchObject({
    code: 0,
  })
  expect(runs).toHaveLength(1)
  expect(await stage.finish(['job', 'forget', 'shop', 'report', '--backend', url])).toMatchObject({ code: 0 })
  expect(await replicas[0]!.metrics()).not.toContain('report')
  await Promise.all(replicas.map(({ close }) => close()))
})
