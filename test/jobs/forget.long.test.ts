import { describe, expect, test, vi } from 'vitest'
import { MandateError } from '../../src/errors.ts'
import { createElection } from '../../src/index.ts'
import { controlsOf, controlsText, NO_CONTROLS, withPause } from '../../src/jobs/format/controls.ts'
import type { Controls } from '../../src/jobs/format/controls.ts'
import { withTombstone } from '../../src/jobs/format/tombstones.ts'
import { lostPauses } from '../../src/jobs/format/lost-pauses.ts'
import { emptyRecord } from '../../src/jobs/format/record.ts'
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

describe('a job that is forgotten during a rolling deploy', () => {
  /** Two old replicas still have the job when a new one forgets it. */
  async function deploying(workMs = 0): Promise<{ world: World; old: Replica[] }> {
    const world = testWorld({ leaseMs: MINUTE_MS })
    const old = ['a', 'b'].map((id) => startSync(world, id, workMs))
    await passUntil(world, at(1.5))
    await world.settle(world.start('new').jobs.forget('sync'))
    return { world, old }
  }

  test.each([0, 40_000])('loses no tick of %i ms, and is listed again only after an hour', async (workMs) => {
    const { world } = await deploying(workMs)
    await passUntil(world, at(61.4))
    expect([world.runs.length, isListed(world)]).toEqual([61, false])
    await passUntil(world, at(62.1))
    expect([world.runs.length, isListed(world), world.failures]).toEqual([62, true, []])
    expect(world.store.memo('jobs.jobs.controls')).not.toContain('forget')
  })

  test('is listed after that hour even if an earlier release has erased its tombstone', async () => {
    const { world } = await deploying()
    await passUntil(world, at(3.5))
    world.space.arbiter.memos.delete('jobs.jobs.controls')
    await passUntil(world, at(62.1))
    expect(isListed(world)).toBe(true)
  })

  test.each(['close', 'kill'] as const)(
    'starts with its next tick if it returns after a %s in its last run',
    async (end) => {
      const { world, old } = await deploying(20_000)
      await passUntil(world, at(3.1))
      for (const replica of old) void (end === 'kill' ? replica.kill() : replica.jobs.close())
      await passUntil(world, at(9.5))
      expect(isListed(world)).toBe(false)
      startSync(world, 'rollback')
      await passUntil(world, at(10.5))
      expect([minutesRun(world), isListed(world), world.reported('JOB_MISSED')]).toEqual([
        [1, 2, 3, 10],
        true,
        [],
      ])
    },
  )

  test.each([
    ['registers it', (world: World) => void startSync(world, 'c')],
    ['calls run()', (world: World, a: Replica) => void a.jobs.run('sync', world.clock.wallMs(), a.work())],
  ])('is listed at once by a replica that %s', async (_, act) => {
    const { world, old } = await deploying()
    await passUntil(world, at(2.5))
    act(world, old[0]!)
    await world.pass(1000)
    expect(isListed(world)).toBe(true)
    expect(world.store.memo('jobs.jobs.controls')).not.toContain('forget')
  })

  test('stays unlisted if the replica that has it forgets it itself', async () => {
    const world = testWorld()
    const a = startSync(world, 'a')
    await passUntil(world, at(1.5))
    await world.settle(a.jobs.forget('sync'))
    await passUntil(world, at(3.5))
    expect([minutesRun(world), isListed(world)]).toEqual([[1, 2, 3], false])
  })
})

describe('forget()', () => {
  test('is undone by run() in a new replica, even if that tick has run already', async () => {
    const world = testWorld()
    const a = world.start('a')
    await world.settle(a.jobs.run('sync', START, a.work()))
    await world.settle(a.jobs.forget('sync'))
    const b = world.start('b')
    await world.settle(b.jobs.run('sync', START, b.work()), 100)
    expect([world.runs.length, isListed(world)]).toEqual([1, true])
  })

  test.each([
    ['ends', 40_000, () => undefined],
    ['is killed', 10 * MINUTE_MS, (a: Replica) => a.kill()],
  ])('is not undone by a standby without a call when a run of run() %s', async (_, workMs, end) => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    a.jobs.run('sync', START, a.work(workMs)).catch(() => undefined)
    await world.pass(100)
    await world.settle(b.jobs.run('sync', START, b.work()), 5000)
    await world.settle(world.start('operator').jobs.forget('sync'))
    await passUntil(world, at(0.5))
    end(a)
    await passUntil(world, at(2))
    expect([minutesRun(world), isListed(world)]).toEqual([[0], false])
    await world.settle(b.jobs.run('sync', at(2), b.work()), 100)
    expect([minutesRun(world), isListed(world)]).toEqual([[0, 2], true])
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

  test('keeps one tombstone for each of the last 200 jobs', () => {
    const jobs = [...Array.from({ length: 201 }, (_, index) => `${index}`), '200']
    const controls = jobs.reduce(
      (all, job) => withTombstone(all, emptyRecord(job), START),
      withPause(NO_CONTROLS, '0', START),
    )
    const typesOf = (job: string) => controlsOf(controls, job).map(({ type }) => type)
    expect(['0', '1', '200'].map(typesOf)).toEqual([['pause'], ['forget'], ['forget']])
  })

  test('keeps at most 30 kB of tombstones, which do not stop a lost pause from being restored', () => {
    const jobs = Array.from({ length: 200 }, (_, index) => `${index}`.padStart(200, 'x'))
    const marks = jobs.reduce((all, job) => withTombstone(all, emptyRecord(job), START), NO_CONTROLS)
    const sighting = (controls: Controls) => ({
      controls,
      bytes: controlsText(controls, START).length,
      atMs: START,
    })
    expect(sighting(marks).bytes).toBeCloseTo(30_000, -3)
    expect(marks.entries.at(-1)).toMatchObject({ job: jobs.at(-1) })
    expect(lostPauses(sighting(withPause(marks, 'sync', START)), sighting(marks))).toHaveLength(1)
  })
})
