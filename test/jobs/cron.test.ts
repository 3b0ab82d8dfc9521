import { expect, test, vi } from 'vitest'
import type { CronOptions } from '../../src/jobs/index.ts'
import { playFleet } from './faulty-fleet.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

const DAY_MS = 24 * HOUR_MS
const THREE = START + 3 * HOUR_MS

function startNightly(world: World, id: string, options: CronOptions = {}, workMs = 0): Replica {
  const replica = world.start(id)
  replica.jobs.cron('report', '0 3 * * *', replica.work(workMs), { timezone: 'UTC', ...options })
  return replica
}

/** A world in which the job was registered, and whose only replica stopped a second before the first tick. */
async function stoppedBeforeTick(): Promise<World> {
  const world = testWorld({ wallMs: THREE - 2000 })
  const old = startNightly(world, 'old')
  await world.pass(1000)
  await world.settle(old.jobs.close(), 1000)
  return world
}

test('a new job waits for its first tick, and sends no request until then', async () => {
  const world = testWorld({ wallMs: THREE + 1000 })
  const { jobs, backend } = startNightly(world, 'a')
  await world.pass(1000)
  expect(await world.settle(jobs.last('report'))).toMatchObject({ tick: null, nextTick: THREE + DAY_MS })
  const read = vi.spyOn(backend.memo!, 'read')
  await world.pass(5 * MINUTE_MS)
  expect(read).not.toHaveBeenCalled()
  expect(world.runs).toEqual([])
})

test('a tick that fell into a deploy is caught up once', async () => {
  const world = await stoppedBeforeTick()
  await world.pass(50 * MINUTE_MS)
  for (const id of 'ab') startNightly(world, id)
  await world.pass(1000)
  expect(world.runs).toMatchObject([{ tick: THREE }])
  expect(world.failures).toEqual([])
})

test('ticks older than catchUpMs are reported and recorded as missed, but not again at the next start', async () => {
  const world = await stoppedBeforeTick()
  await world.pass(2 * DAY_MS + 2 * HOUR_MS)
  startNightly(world, 'a')
  await world.pass(1000)
  const { jobs } = startNightly(world, 'b')
  await world.pass(1000)
  expect(world.runs).toEqual([])
  expect(world.reported('JOB_MISSED')).toMatchObject([
    { tick: THREE + 2 * DAY_MS, reason: 'late' },
    { tick: THREE, lastTick: THREE + DAY_MS, reason: 'absent' },
  ])
  expect(await world.settle(jobs.last('report'))).toMatchObject({
    outcome: 'missed',
    nextTick: THREE + 3 * DAY_MS,
    counts: { missed: 3 },
  })
})

test('after a long outage only the latest tick runs, and one report covers the rest', async () => {
  const world = await stoppedBeforeTick()
  await world.pass(150 * DAY_MS)
  startNightly(world, 'a')
  await world.pass(1000)
  expect(world.runs).toMatchObject([{ tick: THREE + 150 * DAY_MS }])
  expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: THREE, lastTick: THREE + 149 * DAY_MS }])
})

test('a changed expression invents no missed tick', async () => {
  const world = await stoppedBeforeTick()
  const a = world.start('a')
  a.jobs.cron('report', '30 2 * * *', a.work(), { timezone: 'UTC' })
  await world.pass(1000)
  expect([...world.runs, ...world.failures]).toEqual([])
  expect(await world.settle(a.jobs.last('report'))).toMatchObject({ nextTick: THREE + 23.5 * HOUR_MS })
})

test.each([
  ['skip', 1],
  ['repeat', 2],
] as const)("a replica that starts during a run stands by for it, with '%s'", async (onInterrupted, runs) => {
  const world = testWorld({ wallMs: THREE - 1000 })
  const old = startNightly(world, 'old', { onInterrupted }, HOUR_MS)
  await world.pass(5000)
  startNightly(world, 'new', { onInterrupted })
  await world.pass(5000)
  old.kill()
  await world.pass(15_000)
  expect(world.runs).toHaveLength(runs)
  expect(world.reported('JOB_INTERRUPTED')).toMatchObject([{ replica: 'old' }])
})

test.each([
  ['skipped', '2027-03-28T00:00Z', '2027-03-28T01:00Z'],
  ['repeated', '2027-10-31T00:00Z', '2027-10-31T00:30Z'],
])('a nightly job runs once in the hour that is %s by DST', async (_, from, tick) => {
  const world = testWorld({ wallMs: Date.parse(from), leaseMs: HOUR_MS })
  const a = world.start('a')
  a.jobs.cron('report', '30 2 * * *', a.work(), { timezone: 'Europe/Berlin' })
  await world.pass(2 * HOUR_MS)
  expect(world.runs).toMatchObject([{ tick: Date.parse(tick), atMs: Date.parse(tick) }])
})

test('a job can have a lease of its own, and its error is reported', async () => {
  const world = testWorld()
  const { jobs } = world.start('a')
  jobs.cron('import', '* * * * * *', ({ remainingMs }) => Promise.reject(remainingMs()), { leaseMs: HOUR_MS })
  await world.pass(1000)
  expect(world.failures).toEqual([expect.toSatisfy((ms: number) => ms > HOUR_MS / 2)])
})

test('any replica serves the metrics of a job, until it is forgotten', async () => {
  const world = testWorld({ wallMs: THREE - 1000 })
  startNightly(world, 'a', {}, 1500)
  const { jobs } = world.start('web')
  await world.pass(5000)
  const labels = 'name="jobs",job_name="report"'
  expect((await world.settle(jobs.metrics())).split('\n')).toEqual(
    expect.arrayContaining([
      `mandate_job_last_success_timestamp_seconds{${labels}} ${(THREE + 1500) / 1000}`,
      `mandate_job_next_tick_timestamp_seconds{${labels}} ${(THREE + DAY_MS) / 1000}`,
      `mandate_job_last_duration_seconds{${labels}} 1.5`,
      `mandate_job_outcomes_total{${labels},outcome="succeeded"} 1`,
      `mandate_job_outcomes_total{${labels},outcome="failed"} 0`,
    ]),
  )
  await world.settle(jobs.forget('report'))
  expect(await world.settle(jobs.metrics())).not.toContain(labels)
})

test('a seed of the fault test breaks no rule, and plays the same twice', async () => {
  const verdict = await playFleet(0, 40)
  expect(verdict.violations).toEqual([])
  expect(await playFleet(0, 40)).toEqual(verdict)
})
