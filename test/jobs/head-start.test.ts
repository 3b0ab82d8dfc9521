import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { JobWork } from '../../src/jobs/index.ts'
import { failing, passUntil, type WorkOf } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

const EACH_SECOND = '* * * * * *'
const taking =
  (ms: number): WorkOf =>
  (replica) =>
    replica.work(ms)

/** The clock of `a` is ahead, so that it wins unless it yields. */
function startSync(world: World, id: string, expression: string, workOf = taking(20)): Replica {
  const replica = world.start(id, { timezone: 'UTC' })
  replica.skewMs = id === 'a' ? 5 : 0
  replica.jobs.cron('sync', expression, workOf(replica))
  return replica
}

const lastRun = ({ runs }: World) => ({ ...runs.at(-1), delayMs: runs.at(-1)!.atMs - runs.at(-1)!.tick })

test.each<[number, string, string, WorkOf]>([
  [100, 'a quick job is due every second', EACH_SECOND, taking(20)],
  [100, 'a quick job is due every 10 s', '*/10 * * * * *', taking(20)],
  [0, 'the ticks are further apart', '*/12 * * * * *', taking(20)],
  [0, 'only the previous tick was near', '0,55 * * * * *', taking(20)],
  [0, 'only the next tick is near', '0,5 * * * * *', taking(20)],
  [0, 'the job takes a second', '*/10 * * * * *', taking(1000)],
  [0, 'the job has failed', '*/10 * * * * *', failing()],
])('a standby waits %i ms for the last runner if %s', async (delayMs, _, expression, workOf) => {
  const tick = START + 2 * MINUTE_MS
  const world = testWorld({ wallMs: tick - 59_500 })
  const a = startSync(world, 'a', expression, workOf)
  startSync(world, 'b', expression, workOf)
  await passUntil(world, tick - 500)
  expect(lastRun(world)).toMatchObject({ replica: 'a' })
  await world.settle(a.jobs.close())
  await world.pass(1000)
  expect(lastRun(world)).toMatchObject({ replica: 'b', tick, delayMs })
})

test('standbys that never bid still publish the last success', async () => {
  const world = testWorld()
  for (const id of 'abc') startSync(world, id, EACH_SECOND)
  await world.pass(5500)
  const published = vi.fn()
  subscribe('mandate:job-record', published)
  onTestFinished(() => void unsubscribe('mandate:job-record', published))
  // The runner has published its own by then.
  await world.pass(550)
  published.mockClear()
  await world.pass(450)
  const message = expect.objectContaining({ job: 'sync', lastSuccessAt: START + 6020 }) as unknown
  expect(published.mock.calls.map(([each]: unknown[]) => each)).toEqual([message, message])
})

test('a replica does not wait at its first tick', async () => {
  const world = testWorld()
  const a = startSync(world, 'a', EACH_SECOND)
  await world.pass(2500)
  await world.settle(a.jobs.close())
  startSync(world, 'b', EACH_SECOND)
  await world.pass(1000)
  expect(lastRun(world)).toMatchObject({ replica: 'b', delayMs: 0 })
})

test.each([20, 500])('only the last runner bids for a job that takes %i ms each second', async (workMs) => {
  const world = testWorld()
  for (const id of 'abc') startSync(world, id, EACH_SECOND, taking(workMs))
  await world.pass(3900)
  const bids = vi.spyOn(world.space.arbiter, 'campaign')
  await world.pass(10_000)
  expect([bids.mock.calls.length, world.runs.length]).toEqual([10, 13])
})

test.each([EACH_SECOND, '*/10 * * * * *'])(
  'a crash in a run of %j is reported within about a lease',
  async (expression) => {
    const world = testWorld()
    const hangsAt30s =
      (replica: Replica): JobWork =>
      (run) =>
        replica.work(+run.tick === START + 30_000 ? HOUR_MS : 20)(run)
    for (const id of 'ab') startSync(world, id, expression, hangsAt30s)
    await world.pass(30_010)
    world.runner.kill()
    await world.pass(world.leaseMs + 1000)
    expect(world.reported('JOB_INTERRUPTED')).toMatchObject([{ tick: START + 30_000 }])
    expect(lastRun(world)).toMatchObject({ replica: 'b' })
  },
)
