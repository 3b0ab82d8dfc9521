import { describe, expect, test, vi } from 'vitest'
import { createElection } from '../../src/index.ts'
import { pause } from '../../src/waiting/pause.ts'
import {
  hanging,
  passUntil,
  POLL_MS,
  recordIn,
  slow,
  startNightly,
  THREE,
  worldBeforeThree,
  type WorkOf,
} from './nightly.ts'
import { MINUTE_MS, START, testWorld, type World } from './replicas.ts'

/** With these, any attempt that may begin again does. */
const EAGER = { retries: 3, onInterrupted: 'repeat' } as const

async function resign(world: World, force = false): Promise<void> {
  const backend = world.backend('operator')
  const election = createElection({ name: 'jobs.job.report', backend })
  const state = await world.settle(election.current())
  if (state.type !== 'led') throw new Error('nobody runs the job')
  await world.settle(
    backend.requestHandover!({ election: election.name, token: state.leader.token, to: null, force }, {}),
  )
  await world.settle(backend.close())
}

function logInto(lines: string[]) {
  return { info: (line: string) => void lines.push(line), warn: (line: string) => void lines.push(line) }
}

describe('work that hangs', () => {
  test.each([
    ['timeoutMs', /timed out after 1m, and was abandoned/],
    ['cancel', /cancelled by an operator, and was abandoned/],
    ['resign --force', /asked its replica to resign, and was abandoned/],
    ['health', /became unhealthy, and was abandoned/],
  ])('is abandoned one lease after %s aborts it, and never begins again', async (how, error) => {
    const world = worldBeforeThree()
    let isHealthy = true
    const health = { isHealthy: () => isHealthy, intervalMs: 500, timeoutMs: 400 }
    const timeoutMs = how === 'timeoutMs' ? MINUTE_MS : Infinity
    const a = startNightly(world, 'a', hanging, { ...EAGER, timeoutMs, candidate: { health } })
    await passUntil(world, THREE + 1000)
    const b = startNightly(world, 'b', hanging, EAGER)
    const { signal } = a.jobs.leadershipOf('report')!
    if (how === 'cancel') await world.settle(b.jobs.cancel('report'))
    if (how === 'resign --force') await resign(world, true)
    isHealthy = how !== 'health'
    for (let steps = 0; !signal.aborted && steps < 1000; steps++) await world.pass(100)
    await world.pass(world.leaseMs - 200)
    expect((await recordIn(world, b)).outcome).toBe('running')
    await world.pass(200)
    expect(await recordIn(world, b)).toMatchObject({ outcome: 'failed', error: expect.stringMatching(error) })
    await world.pass(2 * MINUTE_MS)
    expect(world.runs).toHaveLength(1)
    expect(world.reported('TIMEOUT')).toHaveLength(1)
    await world.settle(b.jobs.trigger('report'))
    await world.pass(POLL_MS)
    expect(world.runs).toHaveLength(2)
  })

  test('is named by the ticks that it makes miss', async () => {
    const world = testWorld({ wallMs: START - 1000 })
    const a = world.start('a')
    a.jobs.cron('sync all', '*/10 * * * * *', hanging(a))
    await passUntil(world, START + 31_000)
    expect(world.failures.map(String)).toEqual([
      expect.stringMatching(
        /the run of 2027-01-01T00:00:00.000Z is still going on 'a'.*job cancel jobs 'sync all'$/,
      ),
    ])
  })

  test('holds up close(), which says so, until the run is cancelled', async () => {
    const world = worldBeforeThree()
    const lines: string[] = []
    const a = startNightly(world, 'a', hanging, { logger: logInto(lines) })
    await passUntil(world, THREE + 1000)
    const closed = a.jobs.close()
    await expect(world.settle(closed, MINUTE_MS)).rejects.toThrow('still pending')
    expect(lines).toEqual([
      expect.stringMatching(/^close\(\) waits for the run of .*03:00.* of job 'report'/),
    ])
    await world.settle(world.start('operator').jobs.cancel('report'))
    await world.settle(closed, POLL_MS + world.leaseMs)
  })

  test('draws no advice to cancel it if drainMs ends the wait at once', async () => {
    const world = worldBeforeThree()
    const lines: string[] = []
    const a = startNightly(world, 'a', hanging, { logger: logInto(lines), drainMs: 0 })
    await passUntil(world, THREE + 1000)
    await world.settle(a.jobs.close(), world.leaseMs + 100)
    expect(lines.join()).not.toContain('job cancel')
  })

  test('no longer holds up close() a lease after a forced resignation', async () => {
    const world = worldBeforeThree()
    const a = startNightly(world, 'a', hanging)
    await passUntil(world, THREE + 1000)
    const closed = a.jobs.close()
    await resign(world, true)
    await world.settle(closed, world.leaseMs + 100)
    expect((await recordIn(world, world.start('b'))).stopReason).toBe('abandoned')
  })

  test('makes run() reject with TIMEOUT', async () => {
    const world = testWorld()
    const a = world.start('a', { timeoutMs: 1000 })
    await expect(
      world.settle(a.jobs.run('report', START, hanging(a)), 1000 + world.leaseMs),
    ).rejects.toMatchObject({
      code: 'TIMEOUT',
      details: { afterMs: 1000 },
    })
  })
})

describe('work that follows its signal', () => {
  test('fails at timeoutMs, and is retried', async () => {
    const world = worldBeforeThree()
    const a = startNightly(world, 'a', slow, { retries: 1, timeoutMs: 30_000 })
    await passUntil(world, THREE + 1000)
    expect((await recordIn(world, a)).timeoutAt).toBe(THREE + 30_000)
    await world.pass(2 * MINUTE_MS)
    const timedOut = { outcome: 'failed', durationMs: 30_000, error: 'the run timed out after 30s' }
    expect(await recordIn(world, a)).toMatchObject({ timeoutAt: null, history: [timedOut, timedOut] })
  })

  test('is neither retried nor repeated after cancel()', async () => {
    const world = worldBeforeThree()
    const [, b] = ['a', 'b'].map((id) => startNightly(world, id, slow, EAGER))
    await passUntil(world, THREE + 1000)
    await world.settle(b!.jobs.cancel('report'))
    const set = vi.spyOn(world.space.arbiter.memos, 'set')
    await world.pass(POLL_MS)
    // Not even for a moment does the record offer a retry, which a replica without the controls would take.
    expect(set.mock.calls.join()).not.toContain('retryAt')
    expect(await recordIn(world, b!)).toMatchObject({
      outcome: 'failed',
      error: 'the run was cancelled by an operator',
      retryAt: null,
    })
    await world.pass(MINUTE_MS)
    expect(world.runs).toHaveLength(1)
  })

  test('is not retried although the store loses the cancellation while the work stops', async () => {
    const world = worldBeforeThree()
    const stoppingSlowly: WorkOf = (replica) => async (run) => {
      await Promise.allSettled([slow(replica)(run)])
      await pause(world.clock, 2 * POLL_MS)
    }
    const a = startNightly(world, 'a', stoppingSlowly, EAGER)
    await passUntil(world, THREE + 1000)
    await world.settle(a.jobs.cancel('report'))
    world.space.arbiter.memos.delete('jobs.jobs.controls')
    await world.pass(MINUTE_MS)
    expect(await recordIn(world, a)).toMatchObject({ outcome: 'failed', attempt: 1 })
  })

  test('is not repeated if its replica dies before it sees the cancellation', async () => {
    const world = worldBeforeThree()
    const [a, b] = ['a', 'b'].map((id) => startNightly(world, id, slow, EAGER))
    await passUntil(world, THREE + 1000)
    a!.kill()
    await world.settle(b!.jobs.cancel('report'))
    await world.pass(MINUTE_MS)
    expect(world.runs).toHaveLength(1)
    expect(await recordIn(world, b!)).toMatchObject({ outcome: 'interrupted', attempt: 1 })
  })

  test('is interrupted by resign, and the record says why', async () => {
    const world = worldBeforeThree()
    const a = startNightly(world, 'a', slow)
    await passUntil(world, THREE + 1000)
    await resign(world)
    expect(await recordIn(world, a)).toMatchObject({
      outcome: 'interrupted',
      error: 'the run was stopped because an operator asked its replica to resign',
    })
  })
})

describe('work that ignores its signal', () => {
  const ignoring = (world: World) => () => () => pause(world.clock, 5 * MINUTE_MS)

  test('keeps its election through a resignation, and is named as stuck', async () => {
    const world = worldBeforeThree()
    const a = startNightly(world, 'a', ignoring(world), EAGER)
    await passUntil(world, THREE + 1000)
    startNightly(world, 'b', undefined, EAGER)
    await resign(world)
    await world.pass(4 * MINUTE_MS)
    expect((await recordIn(world, a)).outcome).toBe('running')
    expect(world.failures.join()).toContain('mandate resign jobs.job.report --force')
    await world.pass(2 * MINUTE_MS)
    expect((await recordIn(world, a)).history.at(-1)).toMatchObject({ outcome: 'interrupted' })
  })

  test('is abandoned if a forced resignation follows, or when drainMs and a lease are over', async () => {
    for (const drainMs of [Infinity, MINUTE_MS]) {
      const world = worldBeforeThree()
      const a = startNightly(world, 'a', ignoring(world), { drainMs })
      await passUntil(world, THREE + 1000)
      await resign(world)
      await world.pass(MINUTE_MS + world.leaseMs - 100)
      expect((await recordIn(world, a)).outcome).toBe('running')
      if (drainMs === Infinity) await resign(world, true)
      await world.pass(200)
      expect((await recordIn(world, a)).error).toContain('was abandoned')
    }
  })

  test('is awaited by close() even after a failing health check has abandoned it', async () => {
    const world = worldBeforeThree()
    let isHealthy = true
    const health = { isHealthy: () => isHealthy, intervalMs: 500, timeoutMs: 400 }
    const a = startNightly(world, 'a', ignoring(world), { candidate: { health } })
    await passUntil(world, THREE + 1000)
    isHealthy = false
    const closed = a.jobs.close()
    await expect(world.settle(closed, 4 * MINUTE_MS)).rejects.toThrow('still pending')
    await world.settle(closed, MINUTE_MS)
  })

  test('is interrupted if it finds its lease expired, and has succeeded if it never looks', async () => {
    for (const looks of [true, false]) {
      const world = testWorld()
      const a = world.start('a')
      // The replica's own timers stand still, as they do while its event loop is blocked.
      const running = a.jobs.run('report', START, async ({ isValid }) => {
        a.pause()
        await pause(world.clock, 2 * world.leaseMs)
        if (looks) isValid()
        a.resume()
      })
      await world.settle(running, MINUTE_MS)
      expect((await recordIn(world, a)).outcome).toBe(looks ? 'interrupted' : 'succeeded')
    }
  })
})
