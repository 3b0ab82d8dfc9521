import { describe, expect, test } from 'vitest'
import type { JobOptions, JobsOptions } from '../../src/jobs/index.ts'
import { DAY_MS, failing, passUntil, recordIn } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

/** `START` is a multiple of every interval here, except for 7 s. */
const sinceStart = ({ runs }: World): number[] => runs.map(({ tick }) => tick - START)

function startSync(world: World, id: string, intervalMs: number, options: JobOptions = {}): Replica {
  const replica = world.start(id)
  replica.jobs.every('sync', intervalMs, replica.work(), options)
  return replica
}

describe('a new interval job', () => {
  test('runs at once on one replica, and then at the multiples of its interval', async () => {
    const world = testWorld({ wallMs: 7_000_000_003_000 })
    for (const id of ['a', 'b']) startSync(world, id, 7000)
    await world.pass(1000)
    startSync(world, 'c', 7000)
    await world.pass(15_000)
    const times = world.runs.map(({ tick, atMs }) => [tick, atMs].map((ms) => ms - 7_000_000_000_000))
    expect(times).toEqual([
      [0, 3000],
      [7000, 7000],
      [14_000, 14_000],
    ])
    expect(world.failures).toEqual([])
  })

  test('runs at once even if its latest tick is older than catchUpMs', async () => {
    const world = testWorld({ wallMs: START + 20 * HOUR_MS })
    const a = startSync(world, 'a', DAY_MS, { catchUpMs: 1000 })
    await world.pass(100)
    expect([sinceStart(world), world.failures]).toEqual([[0], []])
    expect(await recordIn(world, a, 'sync')).toMatchObject({ outcome: 'succeeded', nextTick: START + DAY_MS })
  })

  test('misses no tick while it waits for the store', async () => {
    const world = testWorld({ wallMs: START + 1000 })
    const a = startSync(world, 'a', 5000)
    world.space.disconnect(a.backend)
    await world.pass(16_000)
    world.space.reconnect(a.backend)
    await world.pass(10_000)
    expect(world.reported('JOB_MISSED')).toEqual([])
    expect(await recordIn(world, a, 'sync')).toMatchObject({ tick: START + 25_000, counts: { missed: 0 } })
  })

  test('misses no tick if a replica whose clock is ahead starts with the next one', async () => {
    const world = testWorld({ wallMs: START + 59_000 })
    const ahead = world.start('ahead')
    ahead.skewMs = 2000
    ahead.jobs.every('sync', MINUTE_MS, ahead.work())
    world.space.delayReplies(startSync(world, 'behind', MINUTE_MS).backend, 50)
    await world.pass(5000)
    expect([sinceStart(world), world.failures]).toEqual([[MINUTE_MS], []])
  })

  test('does not run while it is paused', async () => {
    const world = testWorld({ wallMs: START + 30_000 })
    const entries = [{ type: 'pause', job: 'sync', from: START + 20_000 }]
    world.space.arbiter.memos.set('jobs.jobs.controls', JSON.stringify({ lastId: 0, entries }))
    const a = startSync(world, 'a', MINUTE_MS, { catchUpMs: 1000 })
    await world.pass(MINUTE_MS)
    await world.settle(a.jobs.resume('sync'))
    await world.pass(MINUTE_MS)
    expect([sinceStart(world), world.failures]).toEqual([[2 * MINUTE_MS], []])
  })
})

describe('an interval job with a record', () => {
  /** Runs a daily job once, and leaves it without a replica until `untilMs`. */
  async function stoppedUntil(untilMs: number): Promise<World> {
    const world = testWorld()
    const old = startSync(world, 'old', DAY_MS)
    await world.pass(100)
    await world.settle(old.jobs.close())
    await passUntil(world, START + untilMs)
    return world
  }

  test.each<[string, JobOptions, Partial<JobsOptions>, number[], number]>([
    ['for one interval by default', {}, {}, [0, DAY_MS], 0],
    ['within its own catchUpMs', { catchUpMs: HOUR_MS }, {}, [0], 1],
    ['within the catchUpMs of all jobs', {}, { catchUpMs: HOUR_MS }, [0], 1],
  ])('is caught up %s', async (_, own, shared, ticks, missed) => {
    const world = await stoppedUntil(DAY_MS + 23 * HOUR_MS)
    const replica = world.start('new', shared)
    replica.jobs.every('sync', DAY_MS, replica.work(), own)
    await world.pass(1000)
    expect([sinceStart(world), world.reported('JOB_MISSED').length]).toEqual([ticks, missed])
  })

  test('starts with its next tick after its interval has changed', async () => {
    const world = await stoppedUntil(5.5 * MINUTE_MS)
    startSync(world, 'new', MINUTE_MS)
    await world.pass(MINUTE_MS)
    expect([sinceStart(world), world.failures]).toEqual([[0, 6 * MINUTE_MS], []])
  })

  test('starts with its next tick if it replaces an expression that has never run', async () => {
    const world = testWorld({ wallMs: START + 30_000 })
    const { jobs } = world.start('old')
    jobs.cron('sync', '0 0 29 2 *', () => undefined)
    await world.pass(100)
    await world.settle(jobs.close())
    startSync(world, 'new', MINUTE_MS)
    await world.pass(MINUTE_MS)
    expect([sinceStart(world), world.failures]).toEqual([[MINUTE_MS], []])
  })

  test('starts with its next tick after it was forgotten', async () => {
    const world = await stoppedUntil(4 * DAY_MS - MINUTE_MS)
    await world.settle(world.start('operator').jobs.forget('sync'))
    for (const id of ['a', 'b']) startSync(world, id, DAY_MS)
    await world.pass(MINUTE_MS + 1000)
    expect([sinceStart(world), world.failures]).toEqual([[0, 4 * DAY_MS], []])
  })

  test('is retried and can be triggered', async () => {
    const world = testWorld()
    const a = world.start('a')
    a.jobs.every('sync', HOUR_MS, failing(1)(a), { retries: 1 })
    await world.pass(10_000)
    await world.settle(world.start('operator').jobs.trigger('sync'), 10_000)
    expect(sinceStart(world)).toEqual([0, 0, 10_000, 10_000])
  })
})

test('every() rounds its interval to whole ms', async () => {
  const world = testWorld({ wallMs: 3_960_000_000_000 })
  const a = startSync(world, 'a', 1.1 * HOUR_MS)
  await world.pass(100)
  expect((await recordIn(world, a, 'sync')).nextTick).toBe(3_960_003_960_000)
})

test('every() refuses a bad interval, a time zone, and a name that is scheduled', () => {
  const { jobs } = startSync(testWorld(), 'a', HOUR_MS)
  const refusalOf = (option: string) =>
    expect.objectContaining({ code: 'INVALID_OPTIONS', details: expect.objectContaining({ option }) })
  for (const interval of [999, 0, -1000, NaN, Infinity, '5000', undefined])
    expect(() => jobs.every('other', interval as number, () => 1)).toThrow(refusalOf('interval'))
  const zone = { timezone: 'UTC' } as JobOptions
  expect(() => jobs.every('other', HOUR_MS, () => 1, zone)).toThrow(refusalOf('timezone'))
  expect(() => jobs.every('sync', HOUR_MS, () => 1)).toThrow(refusalOf('job'))
})
