import { expect, test, vi } from 'vitest'
import { DAY_MS } from './nightly.ts'
import { HOUR_MS, START, testWorld, type Replica, type World } from './replicas.ts'

const WEEK_MS = 7 * DAY_MS

function startWeekly(world: World, id: string, jobs = ['digest']): Replica {
  const replica = world.start(id)
  for (const job of jobs) replica.jobs.every(job, WEEK_MS, replica.work())
  return replica
}

function restartEmpty({ space }: World, ...ids: string[]): void {
  space.arbiter.memos.clear()
  for (const id of ids) space.loseSession(id)
}

const stored = (world: World): unknown => JSON.parse(world.store.memo('jobs.job.digest') ?? 'null')

test('a deploy does not repeat a weekly run after the store has restarted empty', async () => {
  const world = testWorld()
  for (const id of 'ab') startWeekly(world, id)
  await world.pass(5000)
  restartEmpty(world, 'a', 'b')
  await world.pass(2 * world.leaseMs)
  expect(world.store.memo('jobs.jobs')).toBe('["digest"]')
  startWeekly(world, 'new')
  await world.pass(5000)
  expect(world.runs).toHaveLength(1)
})

test('a record is restored although the first reads fail', async () => {
  const world = testWorld()
  const { backend } = startWeekly(world, 'a')
  await world.pass(5000)
  const read = vi.spyOn(backend.memo!, 'read').mockRejectedValue(new Error('the store is loading'))
  restartEmpty(world, 'a')
  await world.pass(2 * world.leaseMs)
  read.mockRestore()
  await world.pass(5000)
  expect(stored(world)).toMatchObject({ outcome: 'succeeded' })
})

test.each([
  ['stale', 'current'],
  ['current', 'stale'],
])('the newest copy wins if the %s replica returns before the %s one', async (...order) => {
  const world = testWorld()
  const [stale, current] = [world.start('stale'), world.start('current')]
  await world.settle(stale.jobs.run('digest', START - HOUR_MS, stale.work()))
  await world.settle(current.jobs.run('digest', START, current.work()))
  restartEmpty(world)
  const ticks = []
  for (const id of order) {
    world.space.loseSession(id)
    await world.pass(2 * world.leaseMs)
    ticks.push((stored(world) as { tick: number }).tick)
  }
  expect(ticks).toEqual([order[0] === 'stale' ? START - HOUR_MS : START, START])
})

test('a success replaces the interruption that a replica presumed after it restored the open run', async () => {
  const world = testWorld()
  const [stale, current] = [world.start('stale'), world.start('current')]
  void current.jobs.run('digest', START, current.work(5000))
  await world.pass(100)
  await world.settle(stale.jobs.run('digest', START, stale.work()), 2000)
  world.space.disconnect(stale.backend)
  await world.pass(2 * world.leaseMs)
  restartEmpty(world)
  world.space.reconnect(stale.backend)
  await world.pass(2 * world.leaseMs)
  expect(stored(world)).toMatchObject({ outcome: 'interrupted' })
  world.space.loseSession('current')
  await world.pass(2 * world.leaseMs)
  expect(stored(world)).toMatchObject({ outcome: 'succeeded' })
})

test('a forgotten job of run() is restored, but listed only by its next call', async () => {
  const world = testWorld()
  const a = world.start('a')
  await world.settle(a.jobs.run('digest', START, a.work()))
  await world.settle(world.start('operator').jobs.forget('digest'), 5000)
  restartEmpty(world, 'a')
  await world.pass(2 * world.leaseMs)
  expect([stored(world), world.store.memo('jobs.jobs')]).toMatchObject([{ tick: START }, null])
  await world.settle(a.jobs.run('digest', START + HOUR_MS, a.work()), 100)
  expect(world.store.memo('jobs.jobs')).toBe('["digest"]')
})

test('a new session on a store that has its data only reads', async () => {
  const world = testWorld()
  startWeekly(world, 'a')
  await world.pass(5000)
  const bids = vi.spyOn(world.space.arbiter, 'campaign')
  world.space.loseSession('a')
  await world.pass(2 * world.leaseMs)
  expect(bids).not.toHaveBeenCalled()
})

test('1,000 records are restored in waves', async () => {
  const world = testWorld()
  const jobs = Array.from({ length: 1000 }, (_, index) => `job-${index}`)
  const { backend } = startWeekly(world, 'a', jobs)
  await world.pass(5000)
  const memo = backend.memo!
  const { read } = memo
  const reads = { open: 0, most: 0 }
  memo.read = (name, o) => {
    reads.most = Math.max(reads.most, ++reads.open)
    return read(name, o).finally(() => reads.open--)
  }
  world.space.delayReplies(backend, 5)
  restartEmpty(world, 'a')
  await world.pass(2 * world.leaseMs)
  expect(jobs.filter((job) => world.store.memo(`jobs.job.${job}`)?.includes('"succeeded"') !== true)).toEqual(
    [],
  )
  expect(JSON.parse(world.store.memo('jobs.jobs')!)).toHaveLength(1000)
  expect(world.runs).toHaveLength(1000)
  expect(reads.most).toBeLessThan(110)
})
