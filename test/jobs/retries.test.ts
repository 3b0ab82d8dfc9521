import { describe, expect, test } from 'vitest'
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
import { MINUTE_MS, START, testWorld } from './replicas.ts'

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
    await expect(world.settle(running, 5000)).rejects.toThrow('SMTP error 2')
    expect(world.failures.map(String)).toEqual(['Error: SMTP error 1'])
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
