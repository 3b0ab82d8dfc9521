import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { JobRun } from '../../src/jobs/index.ts'
import { pause } from '../../src/waiting/pause.ts'
import {
  DAY_MS,
  failing,
  passUntil,
  recordIn,
  slow,
  startNightly,
  THREE,
  worldBeforeThree,
} from './nightly.ts'
import { MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

describe('a failed run', () => {
  test('starts again after a growing delay, until its retries are used up', async () => {
    const world = worldBeforeThree()
    const [a] = ['a', 'b'].map((id) => startNightly(world, id, failing(), { retries: 3 }))
    await passUntil(world, THREE + 1000)
    expect(await recordIn(world, a!)).toMatchObject({ outcome: 'failed', retryAt: THREE + 5000 })
    await world.pass(10 * MINUTE_MS)
    expect(world.runs.map(({ attempt, atMs }) => [attempt, atMs - THREE])).toEqual([
      [1, 0],
      [2, 5000],
      [3, 25_000],
      [4, 105_000],
    ])
    expect(world.failures.map(String)).toEqual([1, 2, 3, 4].map((attempt) => `Error: SMTP error ${attempt}`))
    expect(await recordIn(world, a!)).toMatchObject({ attempt: 4, retryAt: null, nextTick: THREE + DAY_MS })
  })

  test('is retried by a replica that a deploy starts later, even after catchUpMs', async () => {
    const world = worldBeforeThree()
    const old = startNightly(world, 'old', failing(1), { retries: 1, catchUpMs: 1000 })
    await passUntil(world, THREE + 1000)
    await world.settle(old.jobs.close())
    await world.pass(MINUTE_MS)
    const next = startNightly(world, 'new', failing(1), { retries: 1, catchUpMs: 1000 })
    await world.pass(1000)
    expect(await recordIn(world, next)).toMatchObject({ outcome: 'succeeded', replica: 'new', attempt: 2 })
  })

  test('is retried by a standby if its own replica dies during the delay', async () => {
    const world = worldBeforeThree()
    for (const id of 'ab') startNightly(world, id, failing(1), { retries: 1 })
    await passUntil(world, THREE + 2000)
    world.runner.kill()
    await world.pass(5000)
    expect(world.runs.map(({ replica }) => replica)).toEqual(['a', 'b'])
  })

  test('is not retried once the next tick is due', async () => {
    const world = testWorld({ wallMs: START - 1000 })
    const a = world.start('a', { retries: 5 })
    a.jobs.cron('sync', '*/20 * * * * *', failing()(a))
    await passUntil(world, START + 10_000)
    expect((await recordIn(world, a, 'sync')).retryAt).toBeNull()
    await passUntil(world, START + 21_000)
    expect(world.runs.map(({ tick, attempt }) => [tick - START, attempt])).toEqual([
      [0, 1],
      [0, 2],
      [20_000, 1],
    ])
  })

  test('of run() settles like its last attempt, and the earlier errors are reported', async () => {
    const world = testWorld()
    const a = world.start('a', { retries: 1 })
    const running = a.jobs.run('report', START, failing()(a))
    await expect(world.settle(running, 6000)).rejects.toThrow('SMTP error 2')
    expect(world.failures.map(String)).toEqual(['Error: SMTP error 1'])
  })

  test('of run() resolves once another replica has taken over the retry', async () => {
    const world = testWorld()
    const replicas = ['a', 'b'].map((id) => world.start(id, { retries: 1 }))
    const calls = replicas.map((replica) => replica.jobs.run('report', START, failing()(replica)))
    expect(await world.settle(Promise.allSettled(calls), 7000)).toMatchObject([
      { status: 'fulfilled', value: undefined },
      { status: 'rejected', reason: { message: 'SMTP error 2' } },
    ])
  })

  test('of run() settles although close() leaves its retry to the others', async () => {
    const world = testWorld()
    const { jobs } = world.start('a', { retries: 1 })
    const running = jobs.run('report', START, () =>
      pause(world.clock, 1000).then(() => Promise.reject(new Error('no'))),
    )
    running.catch(() => undefined)
    await world.pass(500)
    await world.settle(jobs.close(), 500)
    await expect(world.settle(running)).rejects.toThrow('no')
  })

  test('goes to another replica, even if the clock of the one that failed is ahead', async () => {
    const world = worldBeforeThree()
    const [a] = ['a', 'b'].map((id) => startNightly(world, id, failing(1), { retries: 1 }))
    a!.skewMs = 200
    await passUntil(world, THREE + MINUTE_MS)
    expect(world.runs.map(({ replica }) => replica)).toEqual(['a', 'b'])
  })

  test('says on its channel whether it will be retried', async () => {
    const world = worldBeforeThree()
    const messages: unknown[] = []
    const note = (message: unknown): void => void messages.push(message)
    subscribe('mandate:job-outcome', note)
    onTestFinished(() => void unsubscribe('mandate:job-outcome', note))
    startNightly(world, 'a', failing(), { retries: 1 })
    await passUntil(world, THREE + MINUTE_MS)
    expect(messages).toMatchObject([{ retryAt: THREE + 5000 }, { outcome: 'failed', retryAt: null }])
  })
})

describe('a run during an outage of the store', () => {
  /** Replica `a` runs the tick. The store is away for three leases, and `b` reaches it first afterwards. */
  async function throughOutage(first: (run: JobRun, world: World) => Promise<unknown>, options = {}) {
    const world = worldBeforeThree()
    const workOf = (replica: Replica) => async (run: JobRun) => {
      await replica.work()(run)
      if (run.attempt === 1) await first(run, world)
    }
    const [a, b] = ['a', 'b'].map((id) => startNightly(world, id, workOf, options)) as [Replica, Replica]
    await passUntil(world, THREE + 1000)
    for (const { backend } of [a, b]) world.space.disconnect(backend)
    await world.pass(3 * world.leaseMs)
    world.space.reconnect(b.backend)
    await world.pass(world.leaseMs)
    expect(world.reported('JOB_INTERRUPTED').length).toBeGreaterThan(0)
    world.space.reconnect(a.backend)
    await world.pass(world.leaseMs)
    const { history, counts } = await recordIn(world, b)
    return { outcomes: history.map(({ outcome }) => outcome).toReversed(), counts }
  }
  const returning = (_: JobRun, world: World) => pause(world.clock, 2000)
  const throwing = (run: JobRun, world: World) =>
    returning(run, world).then(() => Promise.reject(new Error('no')))
  const aborting = ({ signal }: JobRun, world: World) => pause(world.clock, DAY_MS, signal)
  const stopping = (run: JobRun, world: World) => aborting(run, world).catch(() => undefined)

  test('is recorded as the success that it was, although a standby presumed an interruption', async () => {
    expect(await throughOutage(returning)).toMatchObject({
      outcomes: ['succeeded'],
      counts: { succeeded: 1, interrupted: 1 },
    })
  })

  test('is retried by a standby if its replica closes just after it has delivered the failure', async () => {
    const world = worldBeforeThree()
    const [a] = ['a', 'b'].map((id) => startNightly(world, id, slow, { retries: 3 })) as [Replica]
    await passUntil(world, THREE + 35 * MINUTE_MS)
    world.space.disconnect(a.backend)
    while (world.reported('JOB_INTERRUPTED').length === 0) await world.pass(100)
    world.space.reconnect(a.backend)
    const stored = (): string => world.space.arbiter.memos.get('jobs.job.report')!
    while (!stored().includes('"failed",')) await world.pass(10)
    await world.settle(a.jobs.close(), world.leaseMs)
    await world.pass(MINUTE_MS)
    expect(world.runs.map(({ replica }) => replica)).toEqual(['a', 'b'])
  })

  test.each([
    ['is retried if it threw under its lease', throwing, { retries: 1 }, ['failed', 'succeeded']],
    ['is retried if it threw for its lost lease', aborting, { retries: 1 }, ['failed', 'succeeded']],
    ['stays interrupted without a retry', aborting, {}, ['interrupted']],
    ['stays interrupted if it returned early', stopping, { retries: 1 }, ['interrupted']],
    [
      'stays interrupted with `repeat`',
      aborting,
      { retries: 1, onInterrupted: 'repeat' },
      ['interrupted', 'succeeded'],
    ],
  ])('%s', async (_, work, options, outcomes) => {
    expect(await throughOutage(work, options)).toMatchObject({ outcomes })
  })
})

describe('an interrupted run', () => {
  test('is not retried, because it may be half done', async () => {
    const world = worldBeforeThree()
    for (const id of 'ab') startNightly(world, id, slow, { retries: 3 })
    await passUntil(world, THREE + 1000)
    world.runner.kill()
    await world.pass(2 * MINUTE_MS)
    expect(world.runs).toHaveLength(1)
    expect(world.reported('JOB_INTERRUPTED')).toHaveLength(1)
  })

  test.each([
    ['close()', (replica: Replica) => replica.jobs.close()],
    ['resign()', (replica: Replica) => replica.jobs.leadershipOf('report')?.resign()],
  ])('is not retried after %s', async (_, stop) => {
    const world = worldBeforeThree()
    const [, b] = ['a', 'b'].map((id) => startNightly(world, id, slow, { retries: 3, drainMs: 0 }))
    await passUntil(world, THREE + 1000)
    void stop(world.runner)
    await world.pass(MINUTE_MS)
    expect(await recordIn(world, b!)).toMatchObject({ outcome: 'interrupted', attempt: 1 })
  })

  test('is not repeated by a replica that its report has closed', async () => {
    const world = worldBeforeThree()
    const [a, b] = ['a', 'b'].map((id) => startNightly(world, id, slow, { onInterrupted: 'repeat' }))
    await passUntil(world, THREE + 1000)
    const close = (): void => void b!.jobs.close()
    subscribe('mandate:job-outcome', close)
    onTestFinished(() => void unsubscribe('mandate:job-outcome', close))
    a!.kill()
    await world.pass(MINUTE_MS)
    expect([b!.jobs.state.type, world.runs.length]).toEqual(['closed', 1])
  })

  test("with 'repeat' outlasts any number of closing replicas, and still stops after three crashes", async () => {
    const world = worldBeforeThree()
    for (const id of 'abcdefghi') startNightly(world, id, slow, { onInterrupted: 'repeat', drainMs: 0 })
    await passUntil(world, THREE + 2000)
    for (const end of ['kill', 'close', 'close', 'kill', 'close', 'close', 'kill']) {
      if (end === 'kill') world.runner.kill()
      else void world.runner.jobs.close()
      await world.pass(15_000)
    }
    expect(world.runs.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 4, 5, 6, 7])
  })
})

test('the history keeps the last ten runs, newest first and with short errors', async () => {
  const world = testWorld()
  const a = world.start('a')
  for (let tick = 1; tick <= 11; tick++) await world.settle(a.jobs.run('report', tick, a.work(100)), 100)
  await world.settle(a.jobs.run('report', 12, () => Promise.reject(new Error('x'.repeat(900)))).catch(String))
  await world.settle(a.jobs.run('report', 13, a.work()))
  const { history } = await recordIn(world, a)
  expect(history.map(({ tick }) => tick)).toEqual([13, 12, 11, 10, 9, 8, 7, 6, 5, 4])
  expect(history.slice(1, 3)).toMatchObject([
    { outcome: 'failed', replica: 'a', attempt: 1, error: `${'x'.repeat(119)}…`, triggered: false },
    { outcome: 'succeeded', startedAt: START + 1000, durationMs: 100, error: null },
  ])
  expect(world.space.arbiter.memos.get('jobs.job.report')!.length).toBeLessThan(1200)
})
