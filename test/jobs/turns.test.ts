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
  [100, 'a quick job is due twice a minute', '*/30 * * * * *', taking(20)],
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

test('a standby takes a tick without a turn, so that it cannot begin the stale one before it', async () => {
  const world = testWorld({ wallMs: START - 1000 })
  // After a quick run the job stays with `a`, so that the turn of `b` would come 100 ms after a tick.
  const workOf: WorkOf = (replica) => (run) => replica.work(+run.tick === START + 10_000 ? 20_050 : 20)(run)
  const a = startSync(world, 'a', '*/10 * * * * *', workOf)
  await passUntil(world, START + 15_000)
  void a.jobs.close()
  await passUntil(world, START + 25_000)
  startSync(world, 'b', '*/10 * * * * *', workOf)
  await passUntil(world, START + 35_000)
  expect(world.runs.map(({ replica, tick }) => `${replica} ${tick - START}`)).toEqual([
    'a 0',
    'a 10000',
    'b 30000',
  ])
  expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: START + 20_000 }])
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

/** Ten replicas on a database that answers within 20 ms, half a second before a tick. The first `having` have the job. */
async function fleet({ having = 10, workOf = taking(20), jobs = 1, options = {} } = {}) {
  const world = testWorld({ onDatabase: true, wallMs: START + 30_000 })
  const replicas = Array.from({ length: 10 }, (_, index) => world.start(`r${index}`, { timezone: 'UTC' }))
  for (const { backend } of replicas) world.store.faults.delayReplies(backend, 20)
  for (const replica of replicas.slice(0, having))
    for (let job = 0; job < jobs; job++)
      replica.jobs.cron(`job-${job}`, '* * * * *', workOf(replica), options)
  await world.pass(29_500)
  return { world, replicas }
}

test('a tick begins within 350 ms although the replica that goes first is dead', async () => {
  const { world } = await fleet()
  await world.pass(MINUTE_MS)
  world.runner.kill()
  await world.pass(1000)
  expect(world.runs).toHaveLength(2)
  expect(lastRun(world).delayMs).toBeLessThan(350)
})

test('the only replica that has a job begins each tick within a second', async () => {
  const { world } = await fleet({ having: 1, workOf: taking(2000) })
  await world.pass(5 * MINUTE_MS)
  expect(world.runs.map(({ atMs, tick }) => atMs - tick < 1000)).toEqual([true, true, true, true, true])
})

test('replicas on a database share the jobs that are due together', async () => {
  const { world } = await fleet({ jobs: 10, workOf: taking(2000) })
  await world.pass(1500)
  expect(new Set(world.runs.map(({ replica }) => replica)).size).toBe(10)
})

test('on a database, 50 jobs that are due together begin as soon as a single one', async () => {
  const { world } = await fleet({ jobs: 50, workOf: taking(2000) })
  await world.pass(1500)
  const delays = world.runs.map(({ atMs, tick }) => atMs - tick)
  expect(delays).toHaveLength(50)
  expect(Math.max(...delays) - Math.min(...delays)).toBeLessThanOrEqual(20)
})

/** Lets the tick begin, and resolves two seconds later with the replicas that are neither running it nor standing by. */
async function bystanders(world: World, replicas: readonly Replica[]): Promise<Replica[]> {
  const reads = replicas.map(({ backend }) => vi.spyOn(backend.memo!, 'read'))
  await world.pass(2500)
  const hasRead = (index: number): boolean =>
    reads[index]!.mock.calls.some(([name]) => name === 'jobs.job.job-0')
  return replicas.filter((replica, index) => replica !== world.runner && !hasRead(index))
}

test('a crash is reported within about a lease although both standbys have died too', async () => {
  const { world, replicas } = await fleet({ workOf: taking(HOUR_MS) })
  const survivors = await bystanders(world, replicas)
  expect(survivors).toHaveLength(7)
  for (const replica of replicas) if (!survivors.includes(replica)) replica.kill()
  await world.pass(world.leaseMs + 1000)
  expect(world.reported('JOB_INTERRUPTED')).toHaveLength(1)
})

test('a replica with a late turn does not wait for a lease to take a retry', async () => {
  const failsLate: WorkOf = (replica) => async (run) => {
    await replica.work(2200)(run)
    throw new Error('SMTP error')
  }
  const { world, replicas } = await fleet({ workOf: failsLate, options: { retries: 1 } })
  const [survivor] = await bystanders(world, replicas)
  // A standby would win after the failure, and its release would wake the survivor too.
  for (const replica of replicas) if (replica !== survivor && replica !== world.runner) replica.kill()
  await world.pass(1000)
  world.runner.kill()
  await world.pass(5000)
  expect(lastRun(world)).toMatchObject({ replica: survivor!.id, attempt: 2 })
})
