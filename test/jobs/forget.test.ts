import { describe, expect, test, vi } from 'vitest'
import { MandateError } from '../../src/errors.ts'
import { createElection } from '../../src/index.ts'
import { controlsOf, NO_CONTROLS, withPause } from '../../src/jobs/controls.ts'
import { withForgetting } from '../../src/jobs/forgetting.ts'
import { emptyRecord } from '../../src/jobs/stored-job.ts'
import { failing, passUntil, recordIn } from './nightly.ts'
import { MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

const EACH_MINUTE = '* * * * *'
const at = (minutes: number): number => START + minutes * MINUTE_MS
const minutesRun = ({ runs }: World): number[] => runs.map(({ tick }) => (tick - START) / MINUTE_MS)
const isListed = (world: World): boolean => world.space.arbiter.memos.get('jobs.jobs')!.includes('"sync"')

function startSync(world: World, id: string, workMs = 0): Replica {
  const replica = world.start(id)
  replica.jobs.cron('sync', EACH_MINUTE, replica.work(workMs))
  return replica
}

async function retire(world: World, { jobs }: Replica): Promise<void> {
  await world.settle(jobs.unschedule('sync'))
  await world.settle(jobs.forget('sync'))
}

describe('a forgotten job that is scheduled again', () => {
  test.each([
    ['after its run', 0],
    ['during its run', 40_000],
  ])('starts with its next tick if it was forgotten %s', async (_, workMs) => {
    const world = testWorld()
    const a = startSync(world, 'a', workMs)
    await passUntil(world, at(1.5))
    await retire(world, a)
    await passUntil(world, at(5.5))
    expect(isListed(world)).toBe(false)
    a.jobs.cron('sync', EACH_MINUTE, a.work())
    startSync(world, 'b')
    await world.pass(1000)
    expect([isListed(world), (await recordIn(world, a, 'sync')).nextTick]).toEqual([true, at(6)])
    await passUntil(world, at(6.5))
    expect([minutesRun(world), world.failures]).toEqual([[1, 6], []])
    expect(world.space.arbiter.memos.get('jobs.jobs.controls')).not.toContain('forget')
  })

  test('does not retry the run that failed before', async () => {
    const world = testWorld()
    const a = world.start('a', { retries: 3 })
    a.jobs.cron('sync', EACH_MINUTE, failing()(a))
    await passUntil(world, at(1) + 1000)
    await retire(world, a)
    await passUntil(world, at(3.5))
    a.jobs.cron('sync', EACH_MINUTE, a.work())
    await passUntil(world, at(4.5))
    expect(minutesRun(world)).toEqual([1, 4])
  })

  test.each([1.6, 3.5])('catches up after an outage that follows its return at minute %d', async (minute) => {
    const world = testWorld()
    const a = startSync(world, 'a')
    await passUntil(world, at(1.5))
    await retire(world, a)
    await passUntil(world, at(minute))
    const b = startSync(world, 'b')
    await world.pass(1000)
    b.kill()
    await world.pass(MINUTE_MS)
    startSync(world, 'c')
    await world.pass(1000)
    expect(minutesRun(world)).toEqual([1, Math.ceil(minute)])
  })

  test('is still paused', async () => {
    const world = testWorld()
    const a = startSync(world, 'a')
    await world.settle(a.jobs.pause('sync'), 100)
    await retire(world, a)
    await passUntil(world, at(2.5))
    startSync(world, 'b')
    await passUntil(world, at(4.5))
    expect([world.runs, world.failures, isListed(world)]).toEqual([[], [], true])
  })
})

describe('forget()', () => {
  test('costs a replica that still has the job no tick, and that replica lists it at its next run', async () => {
    const world = testWorld()
    for (const id of ['a', 'b']) startSync(world, id, 40_000)
    await passUntil(world, at(1.5))
    await world.settle(world.start('operator').jobs.forget('sync'))
    await passUntil(world, at(1.9))
    expect(isListed(world)).toBe(false)
    await passUntil(world, at(2.1))
    expect([minutesRun(world), isListed(world), world.failures]).toEqual([[1, 2], true, []])
  })

  test('does not drop the tick that waits on a replica which still has the job', async () => {
    const world = testWorld()
    startSync(world, 'a', 90_000)
    await passUntil(world, at(2.1))
    await world.settle(world.start('operator').jobs.forget('sync'))
    startSync(world, 'b')
    await passUntil(world, at(2.9))
    expect([minutesRun(world), world.failures]).toEqual([[1, 2], []])
  })

  test('waits for a replica in token mode that is changing the list', async () => {
    const world = testWorld()
    const { backend, jobs } = world.start('a', { exclusivity: 'token', releaseOnExit: false })
    jobs.cron('sync', EACH_MINUTE, () => undefined)
    await world.pass(100)
    const lock = createElection({ name: 'jobs.jobs', backend, exclusivity: 'token', releaseOnExit: false })
    await world.settle(lock.campaign())
    const forgetting = world.start('operator').jobs.forget('sync')
    await world.settle(lock.close(), 1000)
    await world.settle(forgetting, 1000)
    expect(isListed(world)).toBe(false)
  })

  test.each(['jobs.jobs.controls', 'jobs.job.sync'])('works for a role that omits %s', async (omitted) => {
    const world = testWorld()
    startSync(world, 'a')
    await world.pass(100)
    const { backend, jobs } = world.start('operator')
    const { read } = backend.memo!
    vi.spyOn(backend.memo!, 'read').mockImplementation((name, o) =>
      name === omitted
        ? Promise.reject(new MandateError('FORBIDDEN', 'no', { reason: 'test' }))
        : read(name, o),
    )
    await world.settle(jobs.forget('sync'))
    expect(isListed(world)).toBe(false)
  })

  test('keeps one mark for each of the last 200 jobs', () => {
    const jobs = [...Array.from({ length: 201 }, (_, index) => `${index}`), '200']
    const controls = jobs.reduce(
      (all, job) => withForgetting(all, emptyRecord(job), START),
      withPause(NO_CONTROLS, '0', START),
    )
    const typesOf = (job: string) => controlsOf(controls, job).map(({ type }) => type)
    expect(['0', '1', '200'].map(typesOf)).toEqual([['pause'], ['forget'], ['forget']])
  })
})
