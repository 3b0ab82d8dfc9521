import { expect, test, vi } from 'vitest'
import { HOUR_MS, START, testWorld, type Replica, type World } from './replicas.ts'

const TICK = START + 10_000

/** Each replica's clock is 5 ms behind that of the one before, and its requests take 2 ms. */
function startBurst(world: World, ids: string, jobs: number, workMs: number): Replica[] {
  return Array.from(ids, (id, index) => {
    const replica = world.start(id)
    replica.skewMs = -5 * index
    world.space.delayReplies(replica.backend, 2)
    for (let job = 0; job < jobs; job++) replica.jobs.cron(`job-${job}`, '10 * * * * *', replica.work(workMs))
    return replica
  })
}

test.each([1, 2, 3])('replicas share the jobs that are due together (seed %i)', async (seed) => {
  const world = testWorld({ seed })
  startBurst(world, 'abc', 12, HOUR_MS)
  await world.pass(11_000)
  expect(world.runs).toHaveLength(12)
  for (const id of 'abc')
    expect(world.runs.filter(({ replica }) => replica === id).length).toBeLessThanOrEqual(6)
})

test('waves limit bids and not work, so one replica runs all its jobs side by side', async () => {
  const world = testWorld()
  startBurst(world, 'a', 30, HOUR_MS)
  await world.pass(10_500)
  expect(world.runs).toHaveLength(30)
})

test('waves on a distant store do not make a tick late', async () => {
  const world = testWorld()
  const a = world.start('a', { catchUpMs: 1000 })
  world.space.delayReplies(a.backend, 80)
  for (let job = 0; job < 12; job++) a.jobs.cron(`job-${job}`, '10 * * * * *', a.work())
  await world.pass(13_000)
  expect(world.runs).toHaveLength(12)
})

test('most jobs of a burst are won once, not once by every replica', async () => {
  const world = testWorld()
  startBurst(world, 'abc', 30, 0)
  await world.pass(9000)
  const bids = vi.spyOn(world.space.arbiter, 'campaign')
  await world.pass(3000)
  expect(world.runs).toHaveLength(30)
  expect(bids.mock.calls.length).toBeLessThanOrEqual(60)
})

test('the interrupted runs of a burst are all noticed within about a lease', async () => {
  const world = testWorld()
  const [a] = startBurst(world, 'ab', 12, HOUR_MS)
  await world.pass(TICK + 500 - START)
  a!.kill()
  await world.pass(world.leaseMs + 1000)
  const killed = world.runs.filter(({ replica }) => replica === 'a')
  expect(killed.length).toBeGreaterThan(1)
  expect(world.reported('JOB_INTERRUPTED')).toHaveLength(killed.length)
})

test.each([
  ['a confirmed write is not read back', true, ['read', 'write']],
  ['any other write is read back', false, ['read', 'write', 'read']],
])('before the work begins, %s', async (_, isConfirmed, expected) => {
  const world = testWorld()
  const { jobs, backend } = world.start('a')
  const memo = backend.memo!
  const { read, write } = memo
  const requests: string[] = []
  const note = (request: string, name: string): unknown =>
    name === 'jobs.job.report' && requests.push(request)
  vi.spyOn(memo, 'read').mockImplementation((name, o) => (note('read', name), read(name, o)))
  vi.spyOn(memo, 'write').mockImplementation(async (name, change, o) => {
    note('write', name)
    const result = await write(name, change, o)
    return isConfirmed ? result : true
  })
  expect(await world.settle(jobs.run('report', START, () => [...requests]))).toEqual(expected)
})

test('a start that the store drops in silence is written again before the work begins', async () => {
  const world = testWorld()
  const { jobs, backend } = world.start('a')
  await world.settle(jobs.run('report', 1, () => undefined))
  vi.spyOn(backend.memo!, 'write').mockResolvedValueOnce(undefined)
  const stored = jobs.run(
    'report',
    2,
    () => JSON.parse(world.space.arbiter.memos.get('jobs.job.report')!) as unknown,
  )
  expect(await world.settle(stored, 1000)).toMatchObject({ tick: 2, outcome: 'running' })
})
