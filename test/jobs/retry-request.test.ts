/** `jobs.retry()`. The conformance suite has it on every backend, and `test/upgrade/rolling` beside the previous release. */
import { describe, expect, test } from 'vitest'
import {
  DAY_MS,
  failing,
  passUntil,
  POLL_MS,
  recordIn,
  slow,
  startNightly,
  THREE,
  type WorkOf,
} from './nightly.ts'
import { HOUR_MS, MINUTE_MS, testWorld, type World } from './replicas.ts'

const attemptsIn = ({ runs }: World) => runs.map(({ tick, attempt }) => [tick, attempt])
const TWO_ATTEMPTS = [
  [THREE, 1],
  [THREE, 2],
]

describe.each([
  ['memory', false],
  ['a database', true],
])('on %s, retry()', (_, onDatabase) => {
  /** Two replicas have begun the night's run, and the operator's process does not have the job. */
  async function night(work: WorkOf, options: Parameters<typeof startNightly>[3] = {}) {
    const world = testWorld({ wallMs: THREE - MINUTE_MS, onDatabase })
    const replicas = ['a', 'b'].map((id) => startNightly(world, id, work, options))
    const operator = world.start('operator')
    await passUntil(world, THREE + 2000)
    const ask = async (action: 'retry' | 'trigger' | 'pause' | 'cancel'): Promise<void> => {
      await world.settle(operator.jobs[action]('report'), 1000)
      await world.pass(POLL_MS)
    }
    return { world, replicas, operator, ask, last: () => world.settle(operator.jobs.last('report'), 1000) }
  }

  test('runs a failed tick once more as that tick, and leaves no request behind', async () => {
    const { world, ask, last } = await night(failing(1))
    await world.pass(10 * MINUTE_MS)
    await ask('retry')
    await world.pass(MINUTE_MS)
    expect(attemptsIn(world)).toEqual(TWO_ATTEMPTS)
    expect(await last()).toMatchObject({ outcome: 'succeeded', triggered: false, nextTick: THREE + DAY_MS })
    expect(world.store.memo('jobs.jobs.controls')).not.toContain('"type":"retry"')
  })

  test('gives one attempt for each call', async () => {
    const { world, ask } = await night(failing())
    await ask('retry')
    await world.pass(MINUTE_MS)
    expect(attemptsIn(world)).toEqual(TWO_ATTEMPTS)
    await ask('retry')
    expect(world.runs.map(({ attempt }) => attempt)).toEqual([1, 2, 3])
  })

  test('waits for a replica, also if none was left to record the crash, and two calls give one attempt', async () => {
    const { world, replicas, ask } = await night(slow)
    for (const replica of replicas) replica.kill()
    await world.pass(MINUTE_MS)
    await ask('retry')
    await ask('retry')
    startNightly(world, 'c', failing())
    await world.pass(2 * MINUTE_MS)
    expect(attemptsIn(world)).toEqual(TWO_ATTEMPTS)
  })

  test('keeps the tick of a triggered run', async () => {
    const { world, ask, last } = await night(failing(1))
    await ask('trigger')
    await ask('retry')
    const { tick } = world.runs[1]!
    expect(attemptsIn(world)).toEqual([
      [THREE, 1],
      [tick, 1],
      [tick, 2],
    ])
    expect(await last()).toMatchObject({ outcome: 'succeeded', triggered: true })
  })

  test.each(['a tick', 'a trigger'])(
    'runs %s again that was cancelled, and can be cancelled too',
    async (what) => {
      const { world, ask, last } = await night(slow)
      await ask('cancel')
      if (what === 'a trigger') for (const action of ['trigger', 'cancel'] as const) await ask(action)
      await ask('retry')
      await world.pass(MINUTE_MS)
      expect(await last()).toMatchObject({ outcome: 'running', attempt: 2 })
      await ask('cancel')
      expect(await last()).toMatchObject({ outcome: 'failed', attempt: 2, stopReason: 'cancelled' })
    },
  )

  test('is withdrawn by a cancellation', async () => {
    const { world, replicas, ask } = await night(failing())
    for (const replica of replicas) replica.kill()
    await ask('retry')
    await ask('cancel')
    startNightly(world, 'c')
    await world.pass(MINUTE_MS)
    expect(world.runs).toHaveLength(1)
  })

  test('resumes after a deploy if the job has repeats', async () => {
    const work: WorkOf = (replica) => (run) => (run.attempt === 1 ? failing() : slow)(replica)(run)
    const { world, ask, last } = await night(work, { onInterrupted: 'repeat', drainMs: 0 })
    await ask('trigger')
    await ask('retry')
    void world.runner.jobs.close()
    await world.pass(MINUTE_MS)
    expect(await last()).toMatchObject({ outcome: 'running', triggered: true, attempt: 3 })
  })

  test.each([
    ['has succeeded', failing(0), 'its latest run has succeeded'],
    ['is running', slow, 'it is running'],
  ])('refuses a job that %s', async (__, work, message) => {
    const { ask } = await night(work)
    await expect(ask('retry')).rejects.toMatchObject({
      code: 'INVALID_OPTIONS',
      message: expect.stringContaining(message),
    })
  })
})

describe('retry()', () => {
  async function afterFailedHour() {
    const world = testWorld({ wallMs: THREE - MINUTE_MS })
    const start = (id: string) => {
      const replica = world.start(id)
      replica.jobs.cron('report', '0 * * * *', failing(1)(replica))
      return replica
    }
    const a = start('a')
    await passUntil(world, THREE + 1000)
    return { world, a, start }
  }

  test('works during a pause, also after the pause has skipped a tick', async () => {
    const { world, a } = await afterFailedHour()
    await world.settle(a.jobs.pause('report'))
    await world.pass(1.5 * HOUR_MS)
    await world.settle(a.jobs.retry('report'))
    await world.pass(HOUR_MS)
    expect(attemptsIn(world)).toEqual(TWO_ATTEMPTS)
    expect(await recordIn(world, a)).toMatchObject({ outcome: 'succeeded', pausedAt: expect.any(Number) })
  })

  test('ends with the next tick, and is not applied to it', async () => {
    const { world, a, start } = await afterFailedHour()
    await world.settle(a.jobs.close())
    await world.settle(world.start('operator').jobs.retry('report'))
    await world.pass(HOUR_MS)
    start('b')
    await world.pass(MINUTE_MS)
    expect(attemptsIn(world)).toEqual([
      [THREE, 1],
      [THREE + HOUR_MS, 1],
    ])
    expect(world.store.memo('jobs.jobs.controls')).not.toContain('"type":"retry"')
  })

  test('refuses a job of run(), and one that does not exist', async () => {
    const world = testWorld({ wallMs: THREE })
    const a = world.start('a')
    await world.settle(a.jobs.run('report', THREE, failing()(a)), 100).catch(() => undefined)
    await expect(world.settle(a.jobs.retry('report'))).rejects.toThrow('it is a job of run()')
    await expect(world.settle(a.jobs.retry('reprot'))).rejects.toThrow('a job that a replica has registered')
  })
})

test.each(['skip', 'repeat'] as const)(
  'the record says whether a crashed run with %s repeats',
  async (onInterrupted) => {
    const world = testWorld({ wallMs: THREE - 1000 })
    const a = startNightly(world, 'a', slow, { onInterrupted })
    await world.pass(2000)
    a.kill()
    await world.pass(MINUTE_MS)
    const { outcome, willRepeat = false } = await recordIn(world, world.start('operator'))
    expect([outcome, willRepeat]).toEqual(['interrupted', onInterrupted === 'repeat'])
  },
)
