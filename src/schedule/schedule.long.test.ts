// oxlint-disable typescript/no-deprecated -- `createSchedule` is still supported
import { describe, expect, it } from 'vitest'
import type { Backend } from '../contract/backend.ts'
import type { Leadership } from '../election/leadership.ts'
import { MandateError } from '../errors.ts'
import { testCluster } from '../testing/test-cluster.ts'
import { createSchedule } from './schedule.ts'
import type { Schedule, ScheduleOptions } from './schedule.ts'

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS

type Memory = Schedule['remembers']

/** Returns the same backend with another memo, or with none. */
function changed(
  backend: Backend,
  change: { readonly memo: object | undefined; readonly env?: object },
): Backend {
  return new Proxy(backend, {
    get: (whole, name) => {
      if (name === 'memo') return change.memo
      if (name === 'env') return change.env ?? whole.env
      const value: unknown = Reflect.get(whole, name)
      return typeof value === 'function' ? (value.bind(whole) as unknown) : value
    },
  })
}

/** Replicas that all have the same job in their crontabs. */
function replicasOf(memory: Memory, options: Partial<ScheduleOptions> = {}, jobMs = 0) {
  const cluster = testCluster()
  const runs: { readonly tick: number; readonly id: string; isDone: boolean }[] = []
  const schedules: Schedule[] = []
  const start = (id: string, clockMs = 0) => {
    const process = cluster.process(id)
    process.clock.stepWall(clockMs)
    const backend = memory === 'store' ? process.backend : changed(process.backend, { memo: undefined })
    const schedule = createSchedule({ name: 'jobs', backend, ...options })
    schedules.push(schedule)
    const fire = (tick: number): Promise<unknown> =>
      schedule.run('report', tick, async () => {
        const run = { tick, id, isDone: false }
        runs.push(run)
        if (jobMs > 0) await new Promise<void>((resolve) => process.clock.setTimer(jobMs, resolve))
        run.isDone = true
      })
    const everyMinute = (): void => {
      const tick = (Math.floor(process.clock.wallMs() / MINUTE_MS) + 1) * MINUTE_MS
      process.clock.setTimer(tick - process.clock.wallMs(), () => {
        fire(tick).catch(() => undefined)
        everyMinute()
      })
    }
    return { process, schedule, fire, everyMinute }
  }
  const ticks = (): readonly number[] => runs.map(({ tick }) => tick / MINUTE_MS)
  const end = () => cluster.run(Promise.all(schedules.map((schedule) => schedule.close())))
  const leads = ({ schedule }: { readonly schedule: Schedule }) => schedule.leadership !== undefined
  return { cluster, runs, start, ticks, end, leads }
}

const expectEachOnce = (ticks: readonly number[], count: number): void => {
  const first = ticks[0] ?? 0
  expect(ticks).toEqual(Array.from({ length: count }, (_, index) => first + index))
}

describe.each<Memory>(['store', 'replicas'])('a schedule that remembers in the %s', (memory) => {
  it('runs each tick on one replica', async () => {
    const { cluster, start, ticks, end } = replicasOf(memory)
    for (const id of ['a', 'b', 'c']) start(id).everyMinute()
    await cluster.advance(10 * MINUTE_MS)
    expectEachOnce(ticks(), 10)
    await end()
  })

  it('runs each tick once while clocks differ by more than the job takes, and the leader changes', async () => {
    const { cluster, start, ticks, end } = replicasOf(memory)
    const replicas = [start('a', 3000), start('b', -4000), start('c')]
    for (const { everyMinute } of replicas) everyMinute()
    for (let minute = 0; minute < 40; minute++) {
      // The leader changes at another moment of each minute, a few seconds around the tick.
      await cluster.advance(MINUTE_MS + 500)
      await cluster.run(
        replicas
          .map(({ schedule }) => schedule.leadership)
          .find(Boolean)
          ?.resign() ?? Promise.resolve(),
      )
    }
    expectEachOnce(ticks(), ticks().length)
    expect(ticks().length).toBeGreaterThan(38)
    await end()
  })

  it('runs a tick late if it came while there was no leader', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    a.process.disconnect()
    void b.fire(MINUTE_MS)
    await cluster.until(() => runs.length > 0)
    expect(runs).toEqual([{ tick: MINUTE_MS, id: 'b', isDone: true }])
    a.process.reconnect()
    await end()
  })

  it('runs no tick that another leader ran while the next one was cut off', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    b.process.disconnect()
    await cluster.advance(5000)
    const tick = a.process.clock.wallMs()
    const skipped = b.fire(tick)
    await cluster.run(a.fire(tick))
    await cluster.run(a.schedule.close())
    await cluster.advance(3000)
    b.process.reconnect()
    await cluster.until(() => leads(b))
    const c = start('c')
    await cluster.run(skipped)
    await cluster.run(b.schedule.close())
    await cluster.run(c.fire(tick))
    await cluster.run(c.fire(tick + MINUTE_MS))
    expect(runs.map(({ id }) => id)).toEqual(['a', 'c'])
    await end()
  })

  it('runs a tick from before its start, although it had no contact at first', async () => {
    const { cluster, runs, start, end } = replicasOf(memory)
    const a = start('a')
    a.process.disconnect()
    await cluster.advance(5000)
    a.process.reconnect()
    await cluster.run(a.fire(MINUTE_MS))
    expect(runs).toHaveLength(1)
    await end()
  })

  it('skips a tick that was due too long ago', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory, { catchUpMs: 5000 })
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.run(b.fire(MINUTE_MS))
    expect(runs).toEqual([])
    await end()
  })

  it('runs only the newest of the ticks that came without a leader', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    a.process.disconnect()
    for (const tick of [1, 2, 3]) void b.fire(tick * MINUTE_MS)
    await cluster.until(() => runs.length > 0)
    await cluster.advance(MINUTE_MS)
    expect(runs.map(({ tick }) => tick / MINUTE_MS)).toEqual([3])
    a.process.reconnect()
    await end()
  })

  it('does not repeat a tick whose leader died', async () => {
    const { cluster, runs, start, leads } = replicasOf(memory, {}, 10 * MINUTE_MS)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    void a.fire(MINUTE_MS)
    const skipped = b.fire(MINUTE_MS)
    await cluster.until(() => runs.length > 0)
    a.process.crash()
    await cluster.run(skipped)
    await cluster.until(() => leads(b))
    await cluster.run(b.fire(MINUTE_MS))
    expect(runs).toEqual([{ tick: MINUTE_MS, id: 'a', isDone: false }])
    await cluster.run(b.schedule.close())
  })

  it("repeats a tick whose leader died, with onInterrupted 'repeat'", async () => {
    const { cluster, runs, start, leads } = replicasOf(memory, { onInterrupted: 'repeat' }, 2 * MINUTE_MS)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    void a.fire(MINUTE_MS)
    const repeated = b.fire(MINUTE_MS)
    await cluster.advance(MINUTE_MS)
    a.process.crash()
    await cluster.run(repeated, 5 * MINUTE_MS)
    expect(runs.map(({ id }) => id)).toEqual(['a', 'b'])
    await cluster.run(b.fire(MINUTE_MS))
    expect(runs).toHaveLength(2)
    await cluster.run(b.schedule.close())
  })

  it('repeats none of many jobs that finished at the same time', async () => {
    const { cluster, start, end, leads } = replicasOf(memory, { onInterrupted: 'repeat' })
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    const ran: string[] = []
    const jobs = Array.from({ length: 20 }, (_, index) => `job-${index}`)
    const fire = ({ schedule }: typeof a) =>
      Promise.all(jobs.map((job) => schedule.run(job, MINUTE_MS, () => ran.push(job))))
    const standby = fire(b)
    await cluster.run(fire(a))
    await cluster.run(a.schedule.close())
    await cluster.run(standby)
    expect(ran).toEqual(jobs)
    await end()
  })

  it('repeats a tick even if the next leader does not know of it', async () => {
    const { cluster, runs, start, leads } = replicasOf(memory, { onInterrupted: 'repeat' }, 2 * MINUTE_MS)
    const a = start('a')
    await cluster.until(() => leads(a))
    const late = start('late')
    await cluster.advance(100)
    const b = start('b')
    await cluster.advance(100)
    const tick = a.process.clock.wallMs()
    void a.fire(tick)
    const repeated = b.fire(tick)
    await cluster.advance(MINUTE_MS)
    a.process.crash()
    await cluster.until(() => leads(late))
    await cluster.run(repeated, 5 * MINUTE_MS)
    expect(runs.map(({ id }) => id)).toEqual(['a', 'b'])
    await cluster.run(Promise.all([b.schedule.close(), late.schedule.close()]))
  })

  it('stops resigning if no replica waits for the interrupted tick', async () => {
    const { cluster, runs, start, leads } = replicasOf(memory, { onInterrupted: 'repeat' }, 2 * MINUTE_MS)
    const a = start('a')
    await cluster.until(() => leads(a))
    const late = start('late')
    void a.fire(a.process.clock.wallMs())
    await cluster.until(() => runs.length > 0)
    a.process.crash()
    await cluster.advance(MINUTE_MS)
    const { leadership } = late.schedule
    await cluster.advance(MINUTE_MS)
    expect(leadership?.isValid()).toBe(true)
    await cluster.run(late.schedule.close())
  })

  it('repeats an interrupted tick on the same replica if that one leads again', async () => {
    const { cluster, start, end, leads } = replicasOf(memory, { onInterrupted: 'repeat' })
    const a = start('a')
    await cluster.until(() => leads(a))
    const tokens: bigint[] = []
    const running = a.schedule.run('report', MINUTE_MS, async ({ token, signal }) => {
      tokens.push(token)
      if (tokens.length > 1) return 'done'
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
      throw signal.reason
    })
    await cluster.until(() => tokens.length > 0)
    cluster.space.revoke('jobs')
    expect(await cluster.run(running)).toBe('done')
    expect(new Set(tokens).size).toBe(2)
    await end()
  })

  it('runs no tick twice if a leader is paused while it begins one', async () => {
    const { cluster, ticks, start, end, leads } = replicasOf(memory)
    const replicas = [start('a'), start('b')]
    for (const { process } of replicas) cluster.space.delayReplies(process.backend, 10)
    for (let minute = 1; minute <= 10; minute++) {
      await cluster.until(() => replicas.some(leads))
      for (const { fire } of replicas) void fire(minute * MINUTE_MS)
      // It reads, writes and reads, and each answer takes 10 ms.
      await cluster.advance(minute * 4)
      await replicas.find(leads)?.process.stall(5000)
      await cluster.advance(MINUTE_MS)
    }
    expect(ticks()).toEqual([...new Set(ticks())])
    expect(ticks().length).toBeGreaterThan(0)
    await end()
  })

  it('keeps running ticks after one from a clock that was years ahead', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory)
    const a = start('a')
    await cluster.until(() => leads(a))
    const now = a.process.clock.wallMs()
    await cluster.run(a.fire(now + 1e11))
    await cluster.run(a.fire(now + 1e11))
    await cluster.run(a.fire(now))
    const b = start('b')
    await cluster.advance(100)
    await cluster.run(a.schedule.close())
    await cluster.run(b.fire(now + 1))
    expect(runs.map(({ id, tick }) => [id, tick - now])).toEqual([
      ['a', 1e11],
      ['a', 0],
      ['b', 1],
    ])
    await end()
  })

  it('does not rerun a tick after the clock was set back by hours, even on the next leader', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory)
    const a = start('a')
    await cluster.until(() => leads(a))
    const first = a.process.clock.wallMs()
    const fireAt = async ({ process, fire }: typeof a, hour: number) => {
      process.clock.stepWall(first + hour * HOUR_MS - process.clock.wallMs())
      await cluster.run(fire(first + hour * HOUR_MS))
    }
    for (const hour of [0, 4, 5, 6, 1, 2, 3, 4]) await fireAt(a, hour)
    const b = start('b')
    await cluster.advance(100)
    await cluster.run(a.schedule.close())
    for (const hour of [3, 4, 5, 6, 7]) await fireAt(b, hour)
    expect(runs.map(({ id, tick }) => id + (tick - first) / HOUR_MS)).toEqual([
      ...['a0', 'a4', 'a5', 'a6', 'a1', 'a2', 'a3', 'b7'],
    ])
    await end()
  })

  it('lets the next replica lead only when the running job has ended', async () => {
    const { cluster, runs, start, end, leads } = replicasOf(memory, {}, 500)
    const a = start('a')
    await cluster.until(() => leads(a))
    const b = start('b')
    await cluster.advance(100)
    void a.fire(MINUTE_MS)
    await cluster.until(() => runs.length > 0)
    const closing = a.schedule.close()
    await cluster.until(() => leads(b))
    expect(runs[0]?.isDone).toBe(true)
    await cluster.run(closing)
    await end()
  })
})

describe('a schedule', () => {
  it('remembers the newest ticks when all replicas have ended', async () => {
    const { cluster, runs, start, end } = replicasOf('store')
    const a = start('a')
    await cluster.run(a.fire(MINUTE_MS))
    await cluster.run(a.schedule.close())
    const b = start('b')
    await cluster.run(b.fire(MINUTE_MS))
    await cluster.run(b.fire(2 * MINUTE_MS))
    expect(runs.map(({ tick, id }) => `${id}${tick / MINUTE_MS}`)).toEqual(['a1', 'b2'])
    await end()
  })

  it('runs no tick again after its record has vanished', async () => {
    const { cluster, start, end } = replicasOf('store')
    const { process } = start('a')
    let text: string | null = null
    const memo = {
      read: async () => text,
      write: async (_: string, { to }: { to: string }) => void (text = to),
    }
    const [first, second] = ['b', 'c'].map((id) =>
      createSchedule({ name: 'other', backend: changed(process.backend, { memo }), candidate: { id } }),
    ) as [Schedule, Schedule]
    const run = (schedule: Schedule, tick: number) => cluster.run(schedule.run('report', tick, () => 'ran'))
    const tick = process.clock.wallMs()
    expect([await run(first, tick), await run(second, tick)]).toEqual(['ran', undefined])
    await cluster.run(first.close())
    text = null
    expect(await run(second, tick)).toBeUndefined()
    expect(process.failures).toMatchObject([{ error: { code: 'DATA_CORRUPT' } }])
    await cluster.advance(1000)
    expect(await run(second, process.clock.wallMs())).toBe('ran')
    await cluster.advance(HOUR_MS)
    text = null
    const late = process.clock.wallMs()
    expect(await run(second, late)).toBe('ran')
    text = null
    expect(await run(second, late)).toBeUndefined()
    await cluster.run(second.close())
    const third = createSchedule({ name: 'other', backend: changed(process.backend, { memo }) })
    expect(await run(third, late)).toBeUndefined()
    await cluster.run(third.close())
    await end()
  })

  it('reports once that a damaged record has stopped a job whose ticks are in seconds', async () => {
    const { cluster, start, end } = replicasOf('store')
    const { process } = start('a')
    let text = 'damaged'
    const memo = {
      read: async () => text,
      write: async (_: string, { to }: { to: string }) => void (text = to),
    }
    const schedule = createSchedule({ name: 'other', backend: changed(process.backend, { memo }) })
    for (const later of [1, 2, 3])
      await cluster.run(schedule.run('report', process.clock.wallMs() / 1000 + later, () => 'ran'))
    expect(process.failures).toMatchObject([
      { error: { code: 'DATA_CORRUPT' } },
      { error: { details: { option: 'tick' } } },
    ])
    await cluster.run(schedule.close())
    await end()
  })

  it('reports once that a job has stopped because its ticks changed from ms to seconds', async () => {
    const { cluster, start, end } = replicasOf('store')
    const { process } = start('a')
    for (const unitMs of [1, 1000]) {
      const schedule = createSchedule({ name: 'other', backend: process.backend })
      for (const later of [0, 1])
        await cluster.run(schedule.run('report', process.clock.wallMs() / unitMs + later, () => 'ran'))
      await cluster.run(schedule.close())
    }
    expect(process.failures.map(({ error }) => String(error))).toEqual([expect.stringContaining('far below')])
    await end()
  })

  it('repeats a job only once if it always returns after losing its leadership', async () => {
    const { cluster, start, end } = replicasOf('store', { onInterrupted: 'repeat' })
    const { schedule } = start('a')
    let runs = 0
    const blocking = async ({ lost }: Leadership): Promise<number> => {
      cluster.space.revoke('jobs')
      await lost
      return ++runs
    }
    expect(await cluster.run(schedule.run('backup', MINUTE_MS, blocking))).toBe(2)
    expect(await cluster.run(schedule.run('backup', MINUTE_MS, blocking))).toBeUndefined()
    await end()
  })

  it('repeats a job that stops at isValid() before its signal has aborted', async () => {
    const { cluster, start, end } = replicasOf('store', { onInterrupted: 'repeat' })
    const { process, schedule } = start('a')
    let runs = 0
    const running = schedule.run('report', 1000, ({ isValid }) => {
      if (++runs === 1) process.clock.stepWall(MINUTE_MS)
      return isValid() ? 'done' : 'stopped'
    })
    expect(await cluster.run(running)).toBe('done')
    await end()
  })

  it('repeats neither a synchronous job that outlasts the lease, nor one that is due with it', async () => {
    const { cluster, start, end } = replicasOf('store', { onInterrupted: 'repeat' })
    const { process, schedule } = start('a')
    const runs: string[] = []
    void schedule.run('quick', 1000, () => runs.push('quick'))
    void schedule.run('slow', 1000, () => {
      runs.push('slow')
      process.clock.stepWall(MINUTE_MS)
    })
    await cluster.advance(20_000)
    expect(runs).toEqual(['quick', 'slow'])
    await end()
  })

  it.each([
    ['returns', 2],
    ['throws', 5],
  ])('runs a job that %s after each loss %i times, however often a timer asks', async (ending, most) => {
    const { cluster, start, end } = replicasOf('store', { onInterrupted: 'repeat' })
    const { process, schedule } = start('a')
    const results: unknown[] = []
    let runs = 0
    const work = async ({ resign }: Leadership): Promise<number> => {
      runs += 1
      await resign()
      if (ending === 'throws') throw new Error(`run ${runs}`)
      return runs
    }
    for (let poll = 0; poll < 200; poll++) {
      void schedule
        .run('report', 1000, work)
        .catch(String)
        .then((result) => results.push(result))
      await cluster.advance(100)
    }
    expect(runs).toBe(most)
    expect(process.failures.filter(({ error }) => String(error).includes('gives up the tick'))).toHaveLength(
      1,
    )
    expect(results).toContain(ending === 'throws' ? 'Error: run 5' : 2)
    await end()
  })

  it('rejects a waiting tick when its candidate is refused', async () => {
    const { cluster, start, end, leads } = replicasOf('store')
    const a = start('a')
    await cluster.until(() => leads(a))
    const twin = createSchedule({
      name: 'other',
      backend: a.process.backend,
      leaseMs: 5000,
      candidate: { id: 'a' },
    })
    await expect(cluster.run(twin.run('report', MINUTE_MS, () => 1))).rejects.toThrow('leaseMs is 5000')
    await cluster.run(twin.close())
    await end()
  })

  it('lets a job end before close() aborts its signal', async () => {
    const { cluster, start, end, leads } = replicasOf('store')
    const a = start('a')
    await cluster.until(() => leads(a))
    let closing: Promise<void> | undefined
    const wasAborted = a.schedule.run('report', MINUTE_MS, async ({ signal }) => {
      closing = a.schedule.close()
      await new Promise<void>((resolve) => a.process.clock.setTimer(500, resolve))
      return signal.aborted
    })
    expect(await cluster.run(wasAborted)).toBe(false)
    await cluster.run(Promise.resolve(closing))
    await end()
  })

  it('repeats a job that returns because its signal has aborted', async () => {
    const { cluster, runs, start, end, leads } = replicasOf('store', { onInterrupted: 'repeat' })
    const a = start('a')
    await cluster.until(() => leads(a))
    const repeated = start('b').fire(MINUTE_MS)
    void a.schedule.run('report', MINUTE_MS, async ({ signal }) => {
      void a.schedule.close()
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
    })
    await cluster.run(repeated)
    expect(runs.map(({ id }) => id)).toEqual(['b'])
    await end()
  })

  it('repeats an interrupted job of node-cron on the next leader', async () => {
    const { cluster, start, end, leads } = replicasOf('store', { onInterrupted: 'repeat' })
    const a = start('a')
    const keys = [1, 2].map((minute) => `report:${new Date(minute * MINUTE_MS).toISOString()}`)
    const [ended = '', interrupted = ''] = keys
    expect(await cluster.run(a.schedule.shouldRun(ended))).toBe(true)
    await cluster.run(a.schedule.onComplete(ended))
    const b = start('b')
    expect(await cluster.run(a.schedule.shouldRun(interrupted))).toBe(true)
    const closing = a.schedule.close()
    await cluster.until(() => !leads(a))
    await cluster.run(a.schedule.onComplete(interrupted))
    await cluster.run(closing)
    await cluster.until(() => leads(b))
    expect(await cluster.run(b.schedule.shouldRun(ended))).toBe(false)
    expect(await cluster.run(b.schedule.shouldRun(interrupted))).toBe(true)
    await cluster.run(b.schedule.onComplete(interrupted))
    await end()
  })

  it.each(['read', 'write'] as const)(
    'skips a tick while it cannot %s the memo, and does not run it later',
    async (call) => {
      const { process } = replicasOf('store').start('a')
      const { memo } = process.backend
      let isAway = true
      const failing = (...asked: readonly unknown[]): unknown =>
        isAway ? Promise.reject(new Error('away')) : Reflect.apply(memo![call], memo, asked)
      const backend = changed(process.backend, { memo: { ...memo, [call]: failing } })
      const schedule = createSchedule({ name: 'other', backend, candidate: { id: 'b' } })
      let runs = 0
      const running = schedule.run('report', MINUTE_MS, () => ++runs)
      await process.clock.advanceAsync(MINUTE_MS)
      isAway = false
      await process.clock.advanceAsync(2000)
      expect(await running).toBe(undefined)
      expect(runs).toBe(0)
      expect(process.failures.map(({ during }) => during)).toEqual(["schedule 'other'"])
      const closing = schedule.close()
      await process.clock.advanceAsync(2000)
      await closing
    },
  )

  it('passes the leadership to the job, and its result to the caller', async () => {
    const { cluster, start, end } = replicasOf('store')
    const { schedule } = start('a')
    const token = schedule.run('report', new Date(), (leadership) => leadership.token)
    expect(await cluster.run(token)).toBe(1n)
    const failing = schedule.run('other', new Date(), () => Promise.reject(new Error('boom')))
    await expect(cluster.run(failing)).rejects.toThrow('boom')
    await end()
  })

  it('repeats no tick of a job that did not fit in the memo, and reports once that there are too many', async () => {
    const { cluster, start, end, leads } = replicasOf('replicas')
    const { process, schedule } = start('a')
    await cluster.until(() => leads({ schedule }))
    const b = start('b')
    await cluster.advance(100)
    const now = process.clock.wallMs()
    const names = Array.from({ length: 100 }, (_, index) => `reminder-for-customer-${index}`)
    for (const [index, name] of names.entries())
      expect(await cluster.run(schedule.run(name, now + index, () => 'ran'))).toBe('ran')
    expect(process.failures).toMatchObject([{ error: { code: 'LIMIT_EXCEEDED' } }])
    await cluster.run(schedule.close())
    const again = names.map((name, index) => b.schedule.run(name, now + index, () => 'ran'))
    expect(new Set(await cluster.run(Promise.all(again)))).toEqual(new Set([undefined]))
    expect(await cluster.run(b.schedule.run('new', now + 100, () => 'ran'))).toBe('ran')
    await end()
  })

  it('runs all jobs that are due at once, although it cannot remember all of them', async () => {
    const { cluster, start, end, leads } = replicasOf('replicas')
    const { process, schedule } = start('a')
    await cluster.until(() => leads({ schedule }))
    const tick = process.clock.wallMs()
    const jobs = Array.from({ length: 200 }, (_, index) => schedule.run(`job-${index}`, tick, () => 'ran'))
    expect(new Set(await cluster.run(Promise.all(jobs)))).toEqual(new Set(['ran']))
    await end()
  })

  it('explains invalid options, invalid arguments and use after close()', async () => {
    const { cluster, start, end } = replicasOf('store')
    const { process, schedule } = start('a')
    const create = (options: object) => () =>
      createSchedule({ name: 'jobs', backend: process.backend, ...options })
    expect(create({ onInterrupted: 'again' })).toThrow(
      "onInterrupted is 'again': expected 'skip' or 'repeat'",
    )
    expect(create({ logger: false })).not.toThrow()
    expect(create({ catchUp: 5 })).toThrow("did you mean 'catchUpMs'?")
    expect(create({ catchUpMs: -1 })).toThrow('catchUpMs is -1: expected a number of ms, at least 1000')
    expect(create({ catchUpMs: '5000' })).toThrow("catchUpMs is the text '5000': expected")
    expect(create({ catchUpMs: Infinity })).not.toThrow()
    await expect(schedule.run('report', new Date('x'), () => 1)).rejects.toThrow('tick is Invalid Date')
    await expect(schedule.shouldRun('report')).rejects.toThrow("key is 'report'")
    await expect(schedule.shouldRun('a:2026-13-45T03:00:00.000Z')).rejects.toThrow('key is')
    await end()
    await expect(cluster.run(schedule.run('report', 1, () => 1))).rejects.toThrow("schedule 'jobs' is closed")
  })
})

it.each(['', '{"report":{"tick":17', '[]'])(
  'reports the damaged record %j, and runs only later ticks',
  async (damaged) => {
    const cluster = testCluster()
    const process = cluster.process('a')
    let text = damaged
    const memo = {
      read: async () => text,
      write: async (_: string, { to }: { to: string }) => void (text = to),
    }
    const reports: unknown[] = []
    const env = {
      ...process.backend.env,
      report: ({ error }: { error: unknown }) => void reports.push(error),
    }
    const start = () => createSchedule({ name: 'jobs', backend: changed(process.backend, { memo, env }) })
    let schedule = start()
    const ran: number[] = []
    const runs = (tick: number) => cluster.run(schedule.run('report', tick, () => ran.push(tick)))
    const due = process.clock.wallMs()
    await runs(due)
    await cluster.advance(MINUTE_MS)
    await cluster.run(schedule.close())
    schedule = start()
    await runs(due + MINUTE_MS)
    expect(ran).toEqual([due + MINUTE_MS])
    expect(reports).toMatchObject([{ code: 'DATA_CORRUPT' }])
    expect(JSON.parse(text)).toHaveProperty('report')
    await cluster.run(schedule.close())
  },
)

describe('a tick that no replica begins', () => {
  async function follower() {
    const { cluster, start, end } = replicasOf('store')
    const leader = start('without-the-job')
    await cluster.advance(1000)
    const process = cluster.process('b')
    const reports: string[] = []
    const env = {
      ...process.backend.env,
      report: ({ error }: { error: unknown }) => reports.push(String(error)),
    }
    const backend = changed(process.backend, { memo: process.backend.memo, env })
    const schedule = createSchedule({ name: 'jobs', backend })
    const run = (tick: number) => schedule.run('new', tick, () => 'ran')
    return { cluster, leader, process, reports, run, end: () => cluster.run(schedule.close()).then(end) }
  }

  it('is not reported while a leader with a slower clock is running earlier ticks', async () => {
    const { cluster, leader, reports, run, end } = await follower()
    for (let tick = 10_000; tick < 200_000; tick += 10_000) {
      void leader.schedule.run('new', tick, () => 'ran')
      void run(tick + 60_000)
      await cluster.advance(10_000)
    }
    expect(reports).toEqual([])
    for (const tick of [260_000, 270_000]) await cluster.run(run(tick))
    expect(reports).toEqual([expect.stringContaining('ran nowhere')])
    await end()
  })

  it('is reported once, at the next tick', async () => {
    const { cluster, reports, run, end } = await follower()
    for (const tick of [1000, 1000]) expect(await cluster.run(run(tick))).toBeUndefined()
    expect(reports).toEqual([])
    for (const tick of [2000, 3000]) await cluster.run(run(tick))
    expect(reports).toEqual([expect.stringContaining("the tick 1000 of job 'new' ran nowhere")])
    await end()
  })

  it.each([null, '', false])('is refused if it is %j, which would be the same each time', async (tick) => {
    const { run, end } = await follower()
    await expect(run(tick as never)).rejects.toMatchObject({ code: 'INVALID_OPTIONS' })
    await end()
  })

  it('is given up after catchUpMs, even while the store is unreachable', async () => {
    const { cluster, process, run, end } = await follower()
    process.disconnect()
    expect(await cluster.run(run(1000))).toBeUndefined()
    await end()
  })
})

describe('a store that takes 600 ms for each request', () => {
  async function slowLeader(options: Partial<ScheduleOptions> = {}) {
    const cluster = testCluster()
    const { backend, clock, failures } = cluster.process('a')
    const { memo } = backend
    const slow =
      (call: 'read' | 'write') =>
      async (...asked: unknown[]): Promise<unknown> => {
        await new Promise<void>((resolve) => clock.setTimer(600, resolve))
        return Reflect.apply(memo![call], memo, asked)
      }
    const slowBackend = changed(backend, { memo: { read: slow('read'), write: slow('write') } })
    const schedule = createSchedule({ name: 'jobs', backend: slowBackend, ...options })
    await cluster.until(() => schedule.leadership !== undefined)
    return { cluster, clock, schedule, failures, recorded: () => memo!.read('jobs', new AbortController()) }
  }

  it.each(['skip', 'repeat'] as const)(
    'runs most ticks of a job that is due every second, with %s',
    async (onInterrupted) => {
      const { cluster, clock, schedule } = await slowLeader({ onInterrupted })
      const ran: number[] = []
      const runs: Promise<unknown>[] = []
      for (let count = 0; count < 30; count++) {
        const tick = clock.wallMs()
        runs.push(schedule.run('report', tick, () => ran.push(tick)))
        await cluster.advance(1000)
      }
      await cluster.run(Promise.all(runs))
      expect(ran.length).toBeGreaterThan(15)
      expect(ran).toEqual([...new Set(ran)].toSorted((a, b) => a - b))
      await cluster.run(schedule.close())
    },
  )

  it('records the end of each job while other jobs keep beginning', async () => {
    const { cluster, clock, schedule, recorded } = await slowLeader({ onInterrupted: 'repeat' })
    const runs: Promise<unknown>[] = []
    for (let count = 0; count < 100; count++) {
      runs.push(schedule.run(`job-${count}`, clock.wallMs(), () => 'ran'))
      await cluster.advance(250)
    }
    await cluster.run(Promise.all(runs))
    expect((await cluster.run(recorded()))?.match(/"isDone":true/g)).toHaveLength(100)
    await cluster.run(schedule.close())
  })

  it.each([
    ['skip', undefined, 1],
    ['repeat', 'ran', 0],
  ] as const)(
    'a resignation during the write of a tick, with %s',
    async (onInterrupted, outcome, reports) => {
      const { cluster, clock, schedule, failures } = await slowLeader({ onInterrupted })
      const run = schedule.run('report', clock.wallMs(), () => 'ran')
      await cluster.advance(900)
      await cluster.run(schedule.leadership!.resign())
      expect(await cluster.run(run)).toBe(outcome)
      expect(failures.filter(({ error }) => String(error).includes('ran nowhere'))).toHaveLength(reports)
      await cluster.run(schedule.close())
    },
  )

  it.each([
    [300, undefined],
    [900, 'ran'],
  ])('close() %d ms after a tick runs it only if it is already being recorded', async (afterMs, outcome) => {
    const { cluster, clock, schedule } = await slowLeader()
    const run = schedule.run('report', clock.wallMs(), () => 'ran')
    await cluster.advance(afterMs)
    await cluster.run(schedule.close())
    expect(await run).toBe(outcome)
  })
})

it('a schedule whose backend was closed refuses further ticks', async () => {
  const { cluster, start, leads } = replicasOf('store')
  const a = start('a')
  await cluster.until(() => leads(a))
  await cluster.run(a.process.backend.close())
  await cluster.advance(1)
  await expect(a.fire(MINUTE_MS)).rejects.toMatchObject({ code: 'CLOSED' })
})

it('reports the first tick of each job that is more than an hour ahead', async () => {
  const cluster = testCluster()
  const { backend, failures } = cluster.process('a')
  const schedule = createSchedule({ name: 'jobs', backend, logger: false })
  const ticks = [59, 120, 180].map((minutes) => backend.env.clock.wallMs() + minutes * MINUTE_MS)
  for (const tick of ticks) await cluster.run(schedule.run('report', tick, () => undefined))
  await cluster.run(schedule.shouldRun(`backup:${new Date(ticks[2]!).toISOString()}`))
  expect(failures.map(({ error }) => String(error))).toEqual([
    expect.stringContaining(`the tick ${ticks[1]} is more than an hour ahead`),
    expect.stringContaining(`the tick ${ticks[2]} is more than an hour ahead`),
  ])
  await cluster.run(schedule.close())
})

it('reports once that two node-cron tasks have the same name', async () => {
  const cluster = testCluster()
  const { backend, failures } = cluster.process('a')
  const schedule = createSchedule({ name: 'jobs', backend, logger: false })
  const startMs = backend.env.clock.wallMs()
  for (const tick of [startMs, startMs + 1000]) {
    const keys = ['report', 'report', 'backup'].map((job) => `${job}:${new Date(tick).toISOString()}`)
    const runs = await cluster.run(Promise.all(keys.map(schedule.shouldRun)))
    expect(runs).toEqual([false, true, true])
    for (const key of keys) await schedule.onComplete(key)
  }
  expect(failures.map(({ during, error }) => `${during}: ${String(error)}`)).toEqual([
    expect.stringMatching(/^job 'report': .* is due for several tasks with this name/),
  ])
  await cluster.run(schedule.close())
})

it('warns about a time of day used as a tick when it wraps around', async () => {
  const cluster = testCluster()
  const { backend, failures } = cluster.process('a')
  const schedule = createSchedule({ name: 'jobs', backend, logger: false })
  for (const hour of [2200, 2300, 0, 100, 0]) await cluster.run(schedule.run('report', hour, () => undefined))
  expect(failures.map(({ error }) => String(error))).toEqual([
    expect.stringContaining('the tick 0 follows 2300'),
  ])
  await cluster.run(schedule.close())
})

it.each([
  [1500, true, 0],
  [60_000, false, 1],
])(
  'if the store fails for %d ms as a job ends, recorded is %s, with %d reports',
  async (outageMs, isDone, reports) => {
    const cluster = testCluster()
    const { backend, clock, failures } = cluster.process('a')
    const memo = backend.memo!
    let backAtMs = -Infinity
    const read: typeof memo.read = (...asked) =>
      clock.monotonicMs() < backAtMs ? Promise.reject(new Error('away')) : memo.read(...asked)
    const failing = changed(backend, { memo: { read, write: memo.write.bind(memo) } })
    const schedule = createSchedule({ name: 'jobs', backend: failing, onInterrupted: 'repeat' })
    await cluster.run(
      schedule.run('report', clock.wallMs(), () => (backAtMs = clock.monotonicMs() + outageMs)),
    )
    const recorded = await cluster.run(memo.read('jobs', new AbortController()))
    expect(recorded?.includes('"isDone":true')).toBe(isDone)
    expect(failures.filter(({ error }) => String(error).includes('may repeat it'))).toHaveLength(reports)
    await cluster.run(schedule.close())
  },
)

it.each(['read', 'write'])(
  'a leader that may not %s the memo lets another replica run the tick',
  async (call) => {
    const { cluster, start, runs, end } = replicasOf('store')
    const { backend, clock, failures } = cluster.process('a')
    const refuse = () => Promise.reject(new MandateError('FORBIDDEN', 'no right', { reason: 'no right' }))
    const memo = { read: backend.memo!.read.bind(backend.memo), [call]: refuse }
    const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo }) })
    let isOpen = true
    void schedule.run('report', clock.wallMs(), () => 'ran').then(() => (isOpen = false))
    await cluster.advance(10 * MINUTE_MS)
    // A program that awaits each tick must get to the next one.
    expect(isOpen).toBe(false)
    // With no other replica, it has stopped resigning.
    expect(schedule.leadership?.token).toBeLessThan(30n)
    const tick = clock.wallMs()
    const run = schedule.run('report', tick, () => 'ran')
    await cluster.advance(10_000)
    await cluster.run(start('b').fire(tick))
    expect(runs).toMatchObject([{ id: 'b' }])
    expect(await cluster.run(run)).toBeUndefined()
    // An expired tick resets the run of refused writes, so the next one is reported again.
    expect(failures.filter(({ error }) => String(error).includes('no right'))).toHaveLength(
      call === 'read' ? 1 : 2,
    )
    await cluster.run(schedule.close())
    await end()
  },
)

it('reports an error that ends the schedule with `stopped`', async () => {
  const cluster = testCluster()
  const { backend, failures } = cluster.process('a')
  const error = new MandateError('DISK_FULL', 'the disk is full', { dataDir: 'data' })
  backend.share = () => Promise.reject(error)
  const schedule = createSchedule({ name: 'jobs', backend })
  await expect(cluster.run(schedule.run('report', MINUTE_MS, () => 'ran'))).rejects.toBe(error)
  expect(failures).toMatchObject([{ error, stopped: true }])
  await cluster.run(schedule.close())
})

it('a leader that cannot reach the memo for a lease resigns, but only after its running job', async () => {
  const { cluster, start, runs, end } = replicasOf('store')
  const { backend, clock } = cluster.process('a')
  const memo = { read: backend.memo!.read.bind(backend.memo), write: backend.memo!.write.bind(backend.memo) }
  const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo }) })
  const long = schedule.run('long', clock.wallMs(), async ({ signal }) => {
    memo.read = () => Promise.reject(new Error('away'))
    await new Promise<void>((resolve) => clock.setTimer(25_000, resolve))
    return signal.aborted
  })
  await cluster.advance(3000)
  void schedule.run('report', clock.wallMs(), () => 'ran')
  await cluster.run(start('b').fire(clock.wallMs()))
  expect([await long, runs]).toMatchObject([false, [{ id: 'b' }]])
  await cluster.run(schedule.close())
  await end()
})

it('a leader that has recorded a tick waits for the memo even if another is due, and runs both', async () => {
  const cluster = testCluster()
  const { backend, clock } = cluster.process('a')
  const stored = backend.memo!
  let backAtMs = -Infinity
  const memo: typeof stored = {
    read: (...asked) =>
      clock.monotonicMs() < backAtMs ? Promise.reject(new Error('away')) : stored.read(...asked),
    write: (...asked) => stored.write(...asked).then(() => void (backAtMs = clock.monotonicMs() + 20_000)),
  }
  const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo }) })
  const report = schedule.run('report', clock.wallMs(), () => 'ran')
  await cluster.advance(2000)
  const ping = schedule.run('ping', clock.wallMs(), () => 'ran')
  expect(await cluster.run(Promise.all([report, ping]))).toEqual(['ran', 'ran'])
  await cluster.run(schedule.close())
})

it.each([30_000, 3000])(
  'a leader that cannot read its write back skips that tick, and hands over the next (catchUpMs %i)',
  async (catchUpMs) => {
    const { cluster, start, runs, end } = replicasOf('store')
    const { backend, clock, failures } = cluster.process('a')
    const stored = backend.memo!
    let hasWritten = false
    const memo: typeof stored = {
      read: (...asked) => (hasWritten ? Promise.reject(new Error('away')) : stored.read(...asked)),
      write: (...asked) => stored.write(...asked).then(() => void (hasWritten = true)),
    }
    const schedule = createSchedule({ name: 'jobs', catchUpMs, backend: changed(backend, { memo }) })
    let result: string | undefined = 'open'
    void schedule.run('report', clock.wallMs(), () => 'ran').then((value) => (result = value))
    await cluster.advance(catchUpMs + 24_000)
    expect(result).toBe('open')
    await cluster.advance(3000)
    expect(result).toBeUndefined()
    expect(String(failures.at(-1)?.error)).toMatch(/may run nowhere: .* skips job 'report'/)
    const tick = clock.wallMs()
    void schedule.run('report', tick, () => 'ran')
    // With a long catchUpMs the leader first waits for the store. With a short one it resigns at once.
    const fired = start('b').fire(tick)
    await cluster.advance(3000)
    expect(schedule.leadership?.token === 1n).toBe(catchUpMs > 3000)
    await cluster.run(fired)
    expect(runs).toMatchObject([{ id: 'b' }])
    await cluster.run(schedule.close())
    await end()
  },
)

it('refuses the name __proto__ for a task of node-cron', async () => {
  const cluster = testCluster()
  const schedule = createSchedule({ name: 'jobs', backend: cluster.process('a').backend })
  const asked = schedule.shouldRun('__proto__:2026-12-24T03:00:00.000Z')
  await expect(cluster.run(asked)).rejects.toThrow('expected another name')
  await cluster.run(schedule.close())
})

it('a leader that can read but not write the memo waits through one tick, and hands over the next', async () => {
  const { cluster, start, runs, end } = replicasOf('store')
  const { backend, clock } = cluster.process('a')
  const memo = { read: backend.memo!.read.bind(backend.memo), write: () => Promise.reject(new Error('away')) }
  const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo }) })
  void schedule.run('report', clock.wallMs(), () => 'ran')
  await cluster.advance(MINUTE_MS)
  expect(schedule.leadership?.token).toBe(1n)
  const tick = clock.wallMs()
  void schedule.run('report', tick, () => 'ran')
  await cluster.advance(1000)
  await cluster.run(start('b').fire(tick))
  expect(runs).toMatchObject([{ id: 'b' }])
  await cluster.run(schedule.close())
  await end()
})

it.each([{ catchUpMs: Infinity }, { onInterrupted: 'repeat' } as const])(
  'a leader without permission for the memo resigns at growing intervals with %o',
  async (options) => {
    const cluster = testCluster()
    const { backend, clock } = cluster.process('a')
    const read = () => Promise.reject(new MandateError('FORBIDDEN', 'no right', { reason: 'no right' }))
    const schedule = createSchedule({
      name: 'jobs',
      backend: changed(backend, { memo: { read } }),
      ...options,
    })
    void schedule.run('report', clock.wallMs(), () => 'ran')
    await cluster.advance(3 * MINUTE_MS)
    expect(schedule.leadership?.token).toBe(8n)
    await cluster.run(schedule.close())
  },
)

it('a leader that cannot write the memo hands over the first tick if ticks repeat', async () => {
  const cluster = testCluster()
  const schedules = []
  for (const id of ['a', 'b']) {
    const { backend, clock } = cluster.process(id)
    const memo = {
      read: backend.memo!.read.bind(backend.memo),
      write: () => Promise.reject(new Error('away')),
    }
    const own = id === 'a' ? changed(backend, { memo }) : backend
    schedules.push({
      id,
      clock,
      schedule: createSchedule({ name: 'jobs', backend: own, onInterrupted: 'repeat' }),
    })
    await cluster.advance(1000)
  }
  const runs: string[] = []
  const tick = schedules[0]!.clock.wallMs()
  for (const { id, schedule } of schedules) void schedule.run('report', tick, () => runs.push(id))
  await cluster.advance(MINUTE_MS)
  expect(runs).toEqual(['b'])
  for (const { schedule } of schedules) await cluster.run(schedule.close())
})

it.each(['report', 'backup'])(
  'a leader that cannot read back a tick of %s hands over the next report',
  async (job) => {
    const options = { catchUpMs: Infinity }
    const { cluster, start, runs, end } = replicasOf('store', options)
    const { backend, clock } = cluster.process('a')
    let hasWritten = false
    const memo = {
      read: () => (hasWritten ? Promise.reject(new Error('away')) : Promise.resolve(null)),
      write: () => Promise.resolve(void (hasWritten = true)),
    }
    const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo }), ...options })
    void schedule.run(job, clock.wallMs(), () => 'ran')
    await cluster.advance(MINUTE_MS)
    expect(schedule.leadership?.token).toBe(1n)
    const tick = clock.wallMs()
    void start('b').fire(tick)
    void schedule.run('report', tick, () => 'ran')
    await cluster.advance(10_000)
    expect(runs).toMatchObject([{ id: 'b', tick }])
    await cluster.run(schedule.close())
    await end()
  },
)

it.each([10_000, 20_000, 30_000])(
  'a leader that cannot read back a tick hands over another within a catchUpMs of %i',
  async (catchUpMs) => {
    const { cluster, start, runs, end } = replicasOf('store', { catchUpMs })
    const { backend, clock } = cluster.process('a')
    let hasWritten = false
    const memo = {
      read: () => (hasWritten ? Promise.reject(new Error('away')) : Promise.resolve(null)),
      write: () => Promise.resolve(void (hasWritten = true)),
    }
    const reported: string[] = []
    const env = {
      ...backend.env,
      report: ({ error }: { readonly error: unknown }) => void reported.push(String(error)),
    }
    const schedule = createSchedule({ name: 'jobs', backend: changed(backend, { memo, env }), catchUpMs })
    const written = clock.wallMs()
    void schedule.run('backup', written, () => 'ran')
    await cluster.advance(2000)
    const tick = clock.wallMs()
    void start('b').fire(tick)
    void schedule.run('report', tick, () => 'ran')
    await cluster.advance(catchUpMs)
    expect(runs).toMatchObject([{ id: 'b', tick }])
    expect(reported).toContainEqual(expect.stringContaining(`the tick ${written} may run nowhere`))
    await cluster.run(schedule.close())
    await end()
  },
)
