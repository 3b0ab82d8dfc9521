import { describe, expect, test, vi } from 'vitest'
import { MandateError } from '../../src/errors.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld, type Replica, type World } from './replicas.ts'

describe('a tick', () => {
  test('runs on one of the replicas that ask, and is recorded', async () => {
    const world = testWorld()
    const idle = world.start('idle')
    const asked = ['a', 'b', 'c']
      .map((id) => world.start(id))
      .map((each) => each.jobs.run('Report 1', START, each.work(500)))
    expect(await world.settle(Promise.all(asked), 500)).toEqual(['a', undefined, undefined])
    expect(await world.settle(idle.jobs.last('Report 1'))).toMatchObject({
      tick: START,
      outcome: 'succeeded',
      replica: 'a',
      attempt: 1,
      startedAt: START,
      endedAt: START + 500,
      lastSuccessAt: START + 500,
    })
    expect(await world.settle(idle.jobs.last('report 1'))).toBeUndefined()
    expect(world.failures).toEqual([])
  })

  test('that throws rejects, keeps the last success, and is not repeated', async () => {
    const world = testWorld()
    const { jobs } = world.start('a', { onInterrupted: 'repeat' })
    const error = new Error('x'.repeat(2000))
    await world.settle(jobs.run('report', START - 1, () => 1))
    await expect(world.settle(jobs.run('report', START, () => Promise.reject(error)))).rejects.toBe(error)
    expect(await world.settle(jobs.run('report', START, () => 2))).toBeUndefined()
    expect(await world.settle(jobs.last('report'))).toMatchObject({
      outcome: 'failed',
      error: `${'x'.repeat(499)}…`,
      lastSuccessAt: START,
    })
  })

  test('waits for the previous run, and gives way to a later tick', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    void a.jobs.run('report', 1, a.work(MINUTE_MS))
    for (const tick of [2, 3]) {
      await world.pass(1000)
      void b.jobs.run('report', tick, b.work())
    }
    await world.pass(MINUTE_MS)
    expect(world.runs).toMatchObject([{ tick: 1 }, { tick: 3, atMs: START + MINUTE_MS }])
    expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: 2, reason: 'superseded' }])
    expect(await world.settle(a.jobs.last('report'))).toMatchObject({ counts: { succeeded: 2, missed: 1 } })
  })

  test('is reported by a short program that closes as soon as run() has given up', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b', { catchUpMs: 1000 })]
    void a.jobs.run('report', 1, a.work(MINUTE_MS))
    await world.pass(1000)
    await world.settle(b.jobs.run('report', 2, b.work()), 1000)
    await world.settle(b.jobs.close())
    expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: 2, reason: 'late' }])
    expect(String(world.failures)).toContain("is still going on 'a'. If it hangs")
    await world.pass(MINUTE_MS)
  })

  test('is not reported by close() if no read has shown that it did not begin', async () => {
    const world = testWorld()
    const a = world.start('a', { catchUpMs: 1000 })
    await world.settle(a.jobs.run('report', 1, a.work()))
    world.space.disconnect(a.backend)
    await expect(world.settle(a.jobs.run('report', 2, a.work()), 10_000)).rejects.toMatchObject({
      code: 'BACKEND_UNAVAILABLE',
    })
    await world.settle(a.jobs.close(), MINUTE_MS)
    expect(world.reported('JOB_MISSED')).toEqual([])
  })

  test('is not blamed on the run of a later tick', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    void a.jobs.run('report', 2, a.work(MINUTE_MS))
    await world.pass(1000)
    await world.settle(b.jobs.run('report', 1, b.work()), 15_000)
    expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: 1, reason: 'superseded' }])
    expect(String(world.failures)).not.toMatch(/still going|cancel/)
    await world.pass(MINUTE_MS)
  })

  test('is not blamed on a run whose replica has died', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    a.jobs.run('report', 1, a.work(MINUTE_MS)).catch(() => undefined)
    await world.pass(1000)
    a.kill()
    for (const tick of [2, 3]) void b.jobs.run('report', tick, b.work())
    await world.pass(MINUTE_MS)
    expect(world.reported('JOB_INTERRUPTED')).toMatchObject([{ tick: 1 }])
    expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: 2, reason: 'superseded' }])
    expect(String(world.failures)).not.toMatch(/still going|cancel/)
  })

  test('is reported if a wrong clock has recorded one in the future', async () => {
    const world = testWorld()
    const [wrong, right] = [world.start('wrong'), world.start('right')]
    wrong.skewMs = 100 * HOUR_MS
    await world.settle(wrong.jobs.run('report', START + wrong.skewMs, wrong.work()))
    expect(await world.settle(right.jobs.run('report', START, right.work()))).toBeUndefined()
    expect(world.reported('JOB_MISSED')).toMatchObject([{ tick: START, reason: 'future' }])
  })
})

describe('an interrupted run', () => {
  test('is reported by a standby, whose call has long resolved', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    void a.jobs.run('report', START, a.work(HOUR_MS)).catch(() => undefined)
    expect(await world.settle(b.jobs.run('report', START, b.work()), 2000)).toBeUndefined()
    a.kill()
    await world.pass(15_000)
    expect(world.reported('JOB_INTERRUPTED')).toEqual([
      { job: 'report', tick: START, replica: 'a', attempt: 1 },
    ])
    expect(world.runs).toHaveLength(1)
  })

  test('shows as interrupted although no replica is left to record it', async () => {
    const world = testWorld()
    const [a, { jobs }] = [world.start('a'), world.start('reader')]
    void a.jobs.run('report', START, a.work(HOUR_MS)).catch(() => undefined)
    await world.pass(1000)
    expect(await world.settle(jobs.last('report'))).toMatchObject({ outcome: 'running' })
    a.kill()
    await world.pass(15_000)
    expect(await world.settle(jobs.last('report'))).toMatchObject({ outcome: 'interrupted' })
  })

  test("is tried three times with 'repeat', even beyond catchUpMs", async () => {
    const world = testWorld()
    for (const id of 'abcde') {
      const replica = world.start(id, { onInterrupted: 'repeat', catchUpMs: 5000 })
      void replica.jobs.run('report', START, replica.work(HOUR_MS)).catch(() => undefined)
    }
    for (let kills = 0; kills < 5; kills++) {
      await world.pass(15_000)
      world.runner.kill()
    }
    expect(world.runs.map(({ attempt }) => attempt)).toEqual([1, 2, 3])
    expect(world.reported('JOB_INTERRUPTED')).toHaveLength(3)
  })
})

describe('a replica that stalls', () => {
  /** Starts a replica that freezes just after the store has served its first `request` for the job's record. */
  function freezingAfter(world: World, request: 'read' | 'write'): { replica: Replica; thaw: () => void } {
    const replica = world.start('frozen')
    const memo = replica.backend.memo!
    const { read, write } = memo
    const thawed = Promise.withResolvers<void>()
    let hasFrozen = false
    const freeze = async (name: string): Promise<void> => {
      if (hasFrozen || name !== 'jobs.job.report') return
      hasFrozen = true
      replica.pause()
      await thawed.promise
    }
    const thaw = (): void => {
      replica.resume()
      thawed.resolve()
    }
    if (request === 'write')
      memo.write = (name, ...rest) => write(name, ...rest).then((answer) => freeze(name).then(() => answer))
    else memo.read = (name, o) => freeze(name).then(() => read(name, o))
    return { replica, thaw }
  }

  test("does not take its successor's run for an interrupted one", async () => {
    const world = testWorld()
    const { replica, thaw } = freezingAfter(world, 'read')
    void replica.jobs.run('report', START, replica.work())
    await world.pass(0)
    const b = world.start('b')
    void b.jobs.run('report', START, b.work(MINUTE_MS))
    await world.pass(2 * world.leaseMs)
    thaw()
    await world.pass(MINUTE_MS)
    expect(world.runs).toMatchObject([{ replica: 'b' }])
    expect(world.reported('JOB_INTERRUPTED')).toEqual([])
  })

  test('after recording the start calls the work only under a new lease', async () => {
    const world = testWorld()
    const { replica, thaw } = freezingAfter(world, 'write')
    const running = replica.jobs.run('report', START, ({ isValid }) => isValid())
    await world.pass(2 * world.leaseMs)
    thaw()
    expect(await world.settle(running, MINUTE_MS)).toBe(true)
  })
})

describe('a failing store', () => {
  test('that goes back to an older record gets the newer one back from a replica that knows it', async () => {
    const world = testWorld()
    const a = world.start('a')
    const { memos } = world.space.arbiter
    await world.settle(a.jobs.run('report', 1, a.work()))
    const backup = memos.get('jobs.job.report')!
    await world.settle(a.jobs.run('report', 2, a.work()))
    memos.set('jobs.job.report', backup)
    await world.settle(a.jobs.run('report', 3, a.work()))
    expect(await world.settle(a.jobs.last('report'))).toMatchObject({
      previousTick: 2,
      counts: { succeeded: 3 },
    })
  })

  test('fails only the tick that it outlasts', async () => {
    const world = testWorld()
    const a = world.start('a', { catchUpMs: 20_000 })
    world.space.disconnect(a.backend)
    await expect(world.settle(a.jobs.run('report', 1, a.work()), 30_000)).rejects.toMatchObject({
      code: 'BACKEND_UNAVAILABLE',
    })
    const next = a.jobs.run('report', 2, a.work())
    await world.pass(5000)
    world.space.reconnect(a.backend)
    expect(await world.settle(next, 10_000)).toBe('a')
  })

  test('rejects the first tick if it refuses access, and only delays later ones', async () => {
    const world = testWorld()
    const a = world.start('a')
    const refusal = new MandateError('FORBIDDEN', 'no', { reason: 'test' })
    const share = vi.spyOn(a.backend, 'share').mockRejectedValue(refusal)
    await expect(world.settle(a.jobs.run('report', 1, a.work()))).rejects.toBe(refusal)
    share.mockRestore()
    expect(await world.settle(a.jobs.run('report', 2, a.work()), 1000)).toBe('a')
    vi.spyOn(a.backend.memo!, 'read').mockRejectedValueOnce(refusal)
    expect(await world.settle(a.jobs.run('report', 3, a.work()), 1000)).toBe('a')
  })

  test('does not cost the tick whose start it recorded without confirming it', async () => {
    const world = testWorld()
    const a = world.start('a')
    const { memos } = world.space.arbiter
    const set = vi.spyOn(memos, 'set').mockImplementation((name, text) => {
      if (name === 'jobs.job.report') world.space.disconnect(a.backend)
      return Map.prototype.set.call(memos, name, text)
    })
    const running = a.jobs.run('report', START, a.work())
    await world.pass(30_000)
    expect(memos.has('jobs.job.report')).toBe(true)
    set.mockRestore()
    world.space.reconnect(a.backend)
    expect(await world.settle(running, 20_000)).toBe('a')
    expect(world.reported('JOB_INTERRUPTED')).toEqual([])
  })

  test('has a new session ready before the next tick', async () => {
    const world = testWorld()
    world.start('a')
    await world.pass(1000)
    const open = vi.spyOn(world.space.arbiter, 'open')
    world.space.loseSession('a')
    await world.pass(MINUTE_MS)
    expect(open).toHaveBeenCalledOnce()
  })

  test('gets the outcome of a run later', async () => {
    const world = testWorld()
    const a = world.start('a')
    await world.settle(
      a.jobs.run('report', START, () => world.space.disconnect(a.backend)),
      30_000,
    )
    world.space.reconnect(a.backend)
    await world.pass(20_000)
    expect(await world.settle(a.jobs.last('report'))).toMatchObject({ outcome: 'succeeded' })
  })

  test('gets a damaged record back from a replica that knows it', async () => {
    const world = testWorld()
    const a = world.start('a')
    await world.settle(a.jobs.run('report', 1, a.work()))
    world.space.arbiter.memos.set('jobs.job.report', '{"job":')
    await world.settle(a.jobs.run('report', 2, a.work()))
    expect(world.reported('DATA_CORRUPT')).toHaveLength(1)
    expect(await world.settle(a.jobs.last('report'))).toMatchObject({ counts: { succeeded: 2 } })
  })
})

describe('close()', () => {
  test('lets a run of many leases finish, while other jobs go on elsewhere', async () => {
    const world = testWorld()
    const [a, b] = [world.start('a'), world.start('b')]
    void a.jobs.run('long', START, a.work(MINUTE_MS))
    await world.pass(1000)
    const closed = a.jobs.close()
    await expect(a.jobs.run('short', START, a.work())).rejects.toMatchObject({ code: 'CLOSED' })
    expect(await world.settle(b.jobs.run('short', START, b.work()))).toBe('b')
    await world.settle(closed, MINUTE_MS)
    expect(await world.settle(b.jobs.last('long'))).toMatchObject({ outcome: 'succeeded' })
    await world.settle(b.jobs.close())
    expect(world.clock.pendingTimers()).toBe(0)
  })

  test('aborts a run after drainMs, and keeps it exclusive for one more lease', async () => {
    const world = testWorld()
    const a = world.start('a', { drainMs: 5000 })
    const b = world.start('b', { onInterrupted: 'repeat' })
    void a.jobs.run('report', START, () => new Promise(() => undefined))
    void b.jobs.run('report', START, b.work())
    await world.pass(0)
    const closed = a.jobs.close()
    await world.pass(5000)
    expect(a.jobs.leadershipOf('report')?.signal.aborted).toBe(true)
    await world.settle(closed, world.leaseMs)
    expect(world.runs).toMatchObject([{ attempt: 2, atMs: START + 5000 + world.leaseMs }])
  })
})

test("node-cron's task holds the election from shouldRun to onComplete", async () => {
  const world = testWorld()
  const [{ jobs: a }, { jobs: b }] = [world.start('a'), world.start('b')]
  const key = `mail:daily:${new Date(START).toISOString()}`
  expect(await world.settle(Promise.all([a.shouldRun(key), b.shouldRun(key)]), 1000)).toEqual([true, false])
  expect(a.leadershipOf('mail:daily')?.isValid()).toBe(true)
  expect(b.leadershipOf('mail:daily')).toBeUndefined()
  await world.settle(a.onComplete(key))
  expect(a.leadershipOf('mail:daily')).toBeUndefined()
  expect(await world.settle(b.last('mail:daily'))).toMatchObject({ outcome: 'ended', lastSuccessAt: null })
})

test('bad input is refused with the name of the option', async () => {
  const { jobs, backend } = testWorld().start('a')
  const work = (): void => undefined
  jobs.cron('taken', '0 3 * * *', work)
  const calls: readonly (readonly [string, () => unknown])[] = [
    ['job', () => jobs.run('', START, work)],
    ['job', () => jobs.cron('taken', '0 4 * * *', work)],
    ['tick', () => jobs.run('report', new Date(NaN), work)],
    ['tick', () => jobs.run('report', START * 1000, work)],
    ['tick', () => jobs.run('report', null as never, work)],
    ['work', () => jobs.run('report', START, undefined as never)],
    ['options', () => jobs.run('taken', START, work, { onInterrupted: 'repeat' })],
    ['key', () => jobs.shouldRun('report')],
    ['expression', () => jobs.cron('new', '61 * * * *', work)],
    ['expression', () => jobs.cron('new', '0 0 30 2 *', work)],
    ['timezone', () => jobs.cron('new', '0 3 * * *', work, { timezone: 'Europe/Berlim' })],
    ['timeZone', () => jobs.cron('new', '0 3 * * *', work, { timeZone: 'UTC' } as never)],
    ['leaseMs', () => jobs.cron('new', '0 3 * * *', work, { leaseMs: -1 })],
    ['catchUpMs', () => createJobs({ name: 'jobs', backend, catchUpMs: 30 })],
    ['retries', () => jobs.cron('new', '0 3 * * *', work, { retries: 1.5 })],
    ['timeoutMs', () => jobs.cron('new', '0 3 * * *', work, { timeoutMs: '10m' as never })],
    ['timezone', () => createJobs({ name: 'jobs', backend, timezone: 'Berlin' })],
    ['drainMs', () => createJobs({ name: 'jobs', backend, drainMs: NaN })],
    ['onInterrupted', () => createJobs({ name: 'jobs', backend, onInterrupted: 'retry' as never })],
  ]
  for (const [option, call] of calls)
    await expect((async () => call())()).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
      details: { option },
    })
})
