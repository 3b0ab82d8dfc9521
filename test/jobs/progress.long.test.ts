/** `run.progress()` writes into the record that keeps a tick from running twice, and must never harm it. */
import { describe, expect, test, vi } from 'vitest'
import type { Memo } from '../../src/contract/backend.ts'
import { describeProgress } from '../../src/jobs/format/progress.ts'
import type { CronOptions } from '../../src/jobs/index.ts'
import { jobHealth } from '../../src/jobs/operations/health.ts'
import { pause } from '../../src/waiting/pause.ts'
import { DAY_MS, recordIn, startNightly, THREE, type WorkOf } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, testWorld, type Replica } from './replicas.ts'

/** Takes a second for each row, and reports after each. */
function counting(total: number, from = 0): WorkOf {
  return (replica) => async (run) => {
    await replica.work()(run)
    for (let done = from; done < total; done++) {
      run.progress(done, total)
      await pause(replica.clock, 1000, run.signal)
    }
  }
}

/** Two replicas, a second after one of them has begun the tick. */
async function running(
  work: WorkOf,
  { onDatabase = false, ...options }: CronOptions & { onDatabase?: boolean } = {},
) {
  const world = testWorld({ wallMs: THREE - 10_000, onDatabase })
  const replicas = ['a', 'b'].map((id) => startNightly(world, id, work, options))
  await world.pass(11_000)
  const { runner } = world
  const standby = replicas.find((each) => each !== runner)!
  const record = () => world.settle(standby.jobs.last('report'), 100).then((found) => found!)
  return { world, runner, standby, record }
}

/** Lets `fault` deal with each write of progress that this replica makes. */
function disturbReports(
  { backend }: Replica,
  fault: (write: () => ReturnType<Memo['write']>) => ReturnType<Memo['write']>,
) {
  const memo = backend.memo!
  const [write, read] = [memo.write.bind(memo), memo.read.bind(memo)]
  let isReporting = false
  vi.spyOn(memo, 'write').mockImplementation((election, change, options) => {
    isReporting = change.to?.includes('"progress"') === true
    return isReporting ? fault(() => write(election, change, options)) : write(election, change, options)
  })
  // The write cannot be confirmed by reading it back either.
  vi.spyOn(memo, 'read').mockImplementation((election, options) =>
    isReporting && election === 'jobs.job.report'
      ? Promise.reject(new Error('no answer'))
      : read(election, options),
  )
}

test('other replicas see how far a run is, and how long the rest takes at its own pace', async () => {
  const { world, record } = await running(counting(1000, 600))
  await world.pass(100_000)
  const { progress } = await record()
  expect(progress).toMatchObject({ total: 1000, remainingMs: (1000 - progress!.done) * 1000 })
  expect(describeProgress(progress!, world.clock.wallMs())).toEqual([
    expect.stringMatching(/^(69\d|70\d) of 1,000$/),
    'about 5 min left',
  ])
  expect(describeProgress(progress!, progress!.at + 3 * MINUTE_MS)[1]).toBe('no progress for 3 min')
  await world.pass(HOUR_MS)
  expect(world.store.memo('jobs.job.report')).not.toContain('progress')
})

test.each([
  ['in one jump', 600, 0],
  ['in a quick loop', 1, 0],
  ['in a loop of three seconds', 1, 5],
])('the estimate ignores the rows that a resumed run skips %s', async (_, step, stepMs) => {
  const { world, record } = await running((replica) => async (run) => {
    for (let done = 0; done < 600; done += step) {
      run.progress(done, 1000)
      if (stepMs > 0) await pause(replica.clock, stepMs)
    }
    await counting(1000, 600)(replica)(run)
  })
  await world.pass(20_000)
  const { progress } = await record()
  expect(progress?.remainingMs).toBe((1000 - progress!.done) * 1000)
})

test.each([
  [3n, 10n],
  ['3', '10'],
  [3, '10.0'],
])('progress(%o, %o) is stored as numbers', async (done, total) => {
  const { world, record } = await running((replica) => (run) => {
    run.progress(done, total)
    return replica.work(MINUTE_MS)(run)
  })
  await world.pass(5000)
  expect(await record()).toMatchObject({ progress: { done: 3, total: 10 } })
  expect(world.failures).toEqual([])
})

test('a report for every row costs one write in five seconds, and a quick run none', async () => {
  const world = testWorld()
  const { jobs, backend, clock } = world.start('a')
  const write = vi.spyOn(backend.memo!, 'write')
  const writesIn = async (seconds: number): Promise<number> => {
    write.mockClear()
    const run = jobs.run('import', world.clock.wallMs(), async ({ progress }) => {
      for (let row = 1; row <= seconds * 1000; row++) {
        progress(row)
        if (row % 1000 === 0) await pause(clock, 1000)
      }
    })
    await world.settle(run, 2 * MINUTE_MS)
    return write.mock.calls.filter(([election]) => election === 'jobs.job.import').length
  }
  expect([await writesIn(4), await writesIn(52)]).toEqual([2, 12])
})

test.each([
  [Number.NaN, 10],
  [-1, 10],
  [-1n, 10],
  ['', 10],
  [1, '10 rows'],
])('progress(%o, %o) is a warning, and the run succeeds', async (done, total) => {
  const { world, record } = await running((replica) => (run) => {
    for (const _ of [1, 2]) run.progress(done, total)
    return replica.work()(run)
  })
  expect(await record()).toMatchObject({ outcome: 'succeeded' })
  expect(world.reported('INVALID_OPTIONS')).toEqual([
    expect.objectContaining({ option: total === 10 ? 'done' : 'total' }),
  ])
})

describe('the verdict "hung"', () => {
  /** Reports for `minutes`, and then stands still. */
  const stalling =
    (minutes: number): WorkOf =>
    (replica) =>
    async (run) => {
      await replica.work()(run)
      for (let minute = 1; ; minute++) {
        run.progress(Math.min(minute, minutes), 10 * minute)
        await pause(replica.clock, MINUTE_MS, run.signal)
      }
    }
  const healthAfter = async (ms: number, work: WorkOf, options?: CronOptions) => {
    const world = testWorld({ wallMs: THREE - 1000, leaseMs: 10 * MINUTE_MS })
    const replica = startNightly(world, 'a', work, options)
    await world.pass(ms)
    return jobHealth(await recordIn(world, replica), world.clock.wallMs())
  }

  test('waits while the count changes, and for 15 minutes after that', async () => {
    expect(await healthAfter(5 * HOUR_MS + 10 * MINUTE_MS, stalling(300))).toMatchObject({ cause: null })
    expect(await healthAfter(5 * HOUR_MS + 20 * MINUTE_MS, stalling(300))).toMatchObject({
      cause: 'hung',
      reason: expect.stringContaining('last made progress 21 min ago'),
    })
  })

  test('comes no sooner for a run that has reported once', async () => {
    expect(await healthAfter(3 * HOUR_MS, stalling(1))).toMatchObject({ cause: null })
  })
})

describe.each([false, true])('under faults (on a database: %s)', (onDatabase) => {
  const options = { onDatabase, onInterrupted: 'repeat' } as const
  const lost = () => Promise.reject(new Error('no answer'))
  const FAULTS: Record<string, Parameters<typeof disturbReports>[1]> = {
    'are refused': lost,
    'are stored, but lose their answer': (write) => write().then(lost),
    'never get an answer': (write) => write().then(() => new Promise(() => undefined)),
  }

  test.each(Object.keys(FAULTS))(
    'reports that %s leave one run, whose end is recorded in time',
    async (fault) => {
      const { world, runner, record } = await running(counting(20), options)
      disturbReports(runner, FAULTS[fault]!)
      await world.pass(22_000)
      expect(await record()).toMatchObject({ outcome: 'succeeded', counts: { succeeded: 1, interrupted: 0 } })
      await world.pass(HOUR_MS)
      expect(world.runs).toHaveLength(1)
    },
  )

  test('a report that reaches the store after the end does not open the run again', async () => {
    const { world, runner, record } = await running(counting(8), options)
    disturbReports(runner, (write) => pause(world.clock, MINUTE_MS).then(write))
    await world.pass(HOUR_MS)
    expect(await record()).toMatchObject({ outcome: 'succeeded' })
    expect(world.runs).toHaveLength(1)
  })

  test("a frozen replica that wakes up does not write into its successor's run", async () => {
    const { world, runner, standby, record } = await running(counting(600), options)
    await world.pass(100_000)
    runner.pause()
    await world.pass(30_000)
    runner.resume()
    await world.pass(10_000)
    const { progress, ...rest } = await record()
    expect(rest).toMatchObject({ outcome: 'running', attempt: 2, replica: standby.id })
    expect(progress?.done).toBeLessThan(40)
  })

  test('a deploy is still recorded as a handover, however many reports follow', async () => {
    const { world, runner } = await running(counting(600), options)
    void runner.jobs.close()
    await world.pass(6000)
    expect(JSON.parse(world.store.memo('jobs.job.report')!)).toMatchObject({
      handovers: 1,
      progress: { total: 600 },
    })
  })

  test('the progress of a crashed run is not shown for the next night', async () => {
    const firstNightOnly: WorkOf = (replica) => (run) =>
      (+run.tick === THREE ? counting(600)(replica) : replica.work(HOUR_MS))(run)
    const { world, runner, record } = await running(firstNightOnly, { onDatabase })
    await world.pass(20_000)
    runner.kill()
    await world.pass(DAY_MS)
    expect(await record()).toMatchObject({ outcome: 'running', tick: THREE + DAY_MS })
    expect(await record()).not.toHaveProperty('progress')
  })
})
