// oxlint-disable typescript/no-deprecated -- the move away from it is under test
import { expect, test } from 'vitest'
import { createElection } from '../../src/index.ts'
import { createSchedule, type Schedule } from '../../src/schedule/index.ts'
import { HOUR_MS, START, testWorld, type World } from './replicas.ts'

async function startSchedule(world: World): Promise<Schedule> {
  const schedule = createSchedule({ name: 'jobs', backend: world.backend('old') })
  await world.pass(100)
  return schedule
}

test('jobs defer to the leader of a schedule, even at its first tick, and take over when it stops', async () => {
  const world = testWorld()
  const old = await startSchedule(world)
  const { jobs } = world.start('new')
  for (const tick of [START, START + 1]) {
    const early = jobs.run('report', tick, () => 'new')
    await world.pass(3000)
    const late = old.run('report', tick, () => 'old')
    expect(await world.settle(Promise.all([early, late]), 10_000)).toEqual([undefined, 'old'])
  }
  const waiting = jobs.run('report', START + 2, () => 'new')
  await world.settle(old.close(), 1000)
  expect(await world.settle(waiting)).toBe('new')
  expect(world.failures).toEqual([])
})

test('each side starts from the ticks of the other, so a deploy can be rolled back', async () => {
  const world = testWorld()
  const runOld = async (tick: number): Promise<unknown> => {
    const old = await startSchedule(world)
    const result = await world.settle(
      old.run('report', tick, () => 'old'),
      1000,
    )
    await world.settle(old.close(), 1000)
    return result
  }
  const { jobs } = world.start('new')
  const runNew = (tick: number): Promise<unknown> => world.settle(jobs.run('report', tick, () => 'new'))
  expect([await runOld(START), await runNew(START)]).toEqual(['old', undefined])
  expect([await runNew(START + 1), await runOld(START + 1)]).toEqual(['new', undefined])
  expect([await runOld(START + 2), await runNew(START + 2)]).toEqual(['old', undefined])
})

test("a week after the move, jobs stop writing the schedule's memo", async () => {
  const world = testWorld()
  const { memos } = world.space.arbiter
  memos.set('jobs', JSON.stringify({ report: { tick: START, token: '7' } }))
  const a = world.start('a')
  await world.settle(a.jobs.run('report', START + 1, a.work()))
  const before = memos.get('jobs')
  a.skewMs = 8 * 24 * HOUR_MS
  expect(await world.settle(a.jobs.run('report', START + 2, a.work()))).toBe('a')
  expect(memos.get('jobs')).toBe(before)
})

test('an unrelated election of the same name delays only the first tick', async () => {
  const world = testWorld()
  const a = world.start('a')
  await world.settle(createElection({ name: 'jobs', backend: a.backend }).campaign())
  expect(await world.settle(a.jobs.run('report', 1, a.work()), 30_000)).toBe('a')
  expect(await world.settle(a.jobs.run('report', 2, a.work()))).toBe('a')
})
