/** `trigger(job, { wait: true })` settles with its own run. */
import { describe, expect, test, vi } from 'vitest'
import type { JobOptions } from '../../src/jobs/index.ts'
import { failing, POLL_MS, slow, startNightly, type WorkOf } from './nightly.ts'
import { HOUR_MS, MINUTE_MS, START, testWorld } from './replicas.ts'

const WAIT = { wait: true }

describe.each([false, true])('on a database: %s', (onDatabase) => {
  async function shop(workOf?: WorkOf, options?: JobOptions) {
    const world = testWorld({ onDatabase })
    const worker = startNightly(world, 'worker', workOf, options)
    const web = world.start('web')
    await world.pass(2 * world.leaseMs)
    return { world, worker, web }
  }

  test('it resolves when the run has succeeded on another replica, however long that takes', async () => {
    const { world, web } = await shop((replica) => replica.work(10 * MINUTE_MS))
    const waiting = web.jobs.trigger('report', WAIT)
    await expect(world.settle(waiting, 10 * MINUTE_MS)).rejects.toThrow('still pending')
    await world.settle(waiting, 2 * POLL_MS)
  })

  test('the success of an earlier run does not hide the failure of its own', async () => {
    const { world, web } = await shop((replica) => async (run) => {
      await replica.work(500)(run)
      if (world.runs.length === 2) throw new Error(`charged twice ${'x'.repeat(200)} for order 7`)
    })
    await world.settle(web.jobs.trigger('report', WAIT), 5000)
    await expect(world.settle(web.jobs.trigger('report', WAIT), 5000)).rejects.toMatchObject({
      code: 'JOB_FAILED',
      message: expect.stringContaining('for order 7') as string,
      details: { job: 'report', replica: 'worker', attempt: 1 },
    })
  })

  test('it waits for retries, whose delays are longer than its patience', async () => {
    const { world, web } = await shop(failing(3), { retries: 3 })
    await world.settle(web.jobs.trigger('report', WAIT), 3 * MINUTE_MS)
    expect(world.runs).toHaveLength(4)
  })

  test('it waits behind a long run, and not for that run', async () => {
    const { world, web } = await shop((replica) => replica.work(5 * MINUTE_MS))
    await world.settle(web.jobs.trigger('report'), 5000)
    const waiting = web.jobs.trigger('report', WAIT)
    await expect(world.settle(waiting, 9 * MINUTE_MS)).rejects.toThrow('still pending')
    await world.settle(waiting, 2 * MINUTE_MS)
  })

  test('it gives up after 30 s without a replica, and the trigger runs later', async () => {
    const { world, worker, web } = await shop()
    await world.settle(worker.jobs.close(), 1000)
    const waiting = web.jobs.trigger('report', WAIT)
    await expect(world.settle(waiting, 29_000)).rejects.toThrow('still pending')
    await expect(world.settle(waiting, 3000)).rejects.toMatchObject({ code: 'TIMEOUT' })
    startNightly(world, 'next')
    await world.pass(MINUTE_MS)
    expect(world.runs).toMatchObject([{ replica: 'next' }])
  })

  test('it gives up if the only replica dies during the run', async () => {
    const { world, worker, web } = await shop(slow)
    const waiting = web.jobs.trigger('report', WAIT)
    await world.pass(5000)
    worker.kill()
    await expect(world.settle(waiting, MINUTE_MS)).rejects.toMatchObject({ code: 'JOB_FAILED' })
  })

  test('a run that will be repeated has not failed, even if no replica is left', async () => {
    const { world, worker, web } = await shop(slow, { onInterrupted: 'repeat' })
    const waiting = web.jobs.trigger('report', WAIT)
    await world.pass(5000)
    worker.kill()
    await expect(world.settle(waiting, MINUTE_MS)).rejects.toMatchObject({ code: 'TIMEOUT' })
  })

  test('it rejects if the trigger is withdrawn', async () => {
    const { world, web } = await shop(slow)
    await world.settle(web.jobs.trigger('report'), 5000)
    const waiting = web.jobs.trigger('report', WAIT)
    waiting.catch(() => undefined)
    await world.pass(1000)
    await world.settle(web.jobs.cancel('report'), 1000)
    await expect(world.settle(waiting, 2000)).rejects.toMatchObject({ code: 'CANCELLED' })
  })

  test('a thousand callers share their requests', async () => {
    const { world, web } = await shop((replica) => replica.work(3000))
    const read = vi.spyOn(web.backend.memo!, 'read')
    await world.settle(
      Promise.all(Array.from({ length: 1000 }, () => web.jobs.trigger('report', WAIT))),
      15_000,
    )
    expect(read.mock.calls.length).toBeLessThan(60)
  })
})

test('in one process it needs no timer, so it suits a test whose clock stands still', async () => {
  const world = testWorld()
  const { jobs } = startNightly(world, 'a', (replica) => async (run) => {
    await replica.work()(run)
    if (world.runs.length === 2) throw new Error('charged twice')
  })
  await world.settle(jobs.trigger('report', WAIT))
  await expect(world.settle(jobs.trigger('report', WAIT))).rejects.toMatchObject({ code: 'JOB_FAILED' })
})

test('inside its own job it rejects at once and stores nothing, but it may wait for another job', async () => {
  const world = testWorld()
  const outcomes: unknown[] = []
  const { jobs } = startNightly(world, 'a', (replica) => async () => {
    for (const job of ['report', 'export'])
      outcomes.push(await replica.jobs.trigger(job, WAIT).catch((error: unknown) => error))
  })
  jobs.cron('export', '0 4 * * *', () => undefined)
  await world.settle(jobs.trigger('report', WAIT), MINUTE_MS)
  expect(outcomes).toMatchObject([{ code: 'DEADLOCK', details: { job: 'report' } }, undefined])
})

test('a later trigger stands in if ten runs have pushed its own out of the history', async () => {
  const world = testWorld()
  const worker = startNightly(world, 'worker')
  const web = world.start('web')
  await world.pass(100)
  const waiting = web.jobs.trigger('report', WAIT)
  await world.pass(100)
  web.pause()
  await world.pass(POLL_MS)
  for (let runs = 0; runs < 12; runs++) await world.settle(worker.jobs.trigger('report', WAIT), 10)
  web.resume()
  await world.settle(waiting, 1000)
})

test('its signal and close() end the wait, but not the run', async () => {
  const world = testWorld()
  const worker = startNightly(world, 'worker', slow)
  const { jobs } = world.start('web')
  await world.pass(100)
  const stop = new AbortController()
  const waits = Promise.allSettled([
    jobs.trigger('report', { wait: true, signal: stop.signal }),
    jobs.trigger('report', WAIT),
  ])
  await world.pass(5000)
  stop.abort()
  await world.settle(jobs.close())
  expect(await world.settle(waits)).toMatchObject([
    { reason: { code: 'CANCELLED' } },
    { reason: { code: 'CLOSED' } },
  ])
  await world.pass(HOUR_MS)
  expect(await world.settle(worker.jobs.last('report'))).toMatchObject({
    tick: START + 100,
    outcome: 'succeeded',
  })
})

test.each([
  [{ wait: 'yes' }, 'INVALID_OPTIONS'],
  [{ await: true }, 'INVALID_OPTIONS'],
  [true, 'INVALID_OPTIONS'],
  [{ signal: AbortSignal.abort() }, 'CANCELLED'],
])('the options %o are refused before anything is stored', async (options, code) => {
  const world = testWorld()
  const { jobs } = startNightly(world, 'a')
  await expect(world.settle(jobs.trigger('report', options as never), 5000)).rejects.toMatchObject({ code })
  expect(world.runs).toEqual([])
})
