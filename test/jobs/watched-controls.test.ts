/** Jobs on a store whose memos can be watched. `test/conformance/watched-triggers.ts` tries the real ones. */
import { expect, test, vi } from 'vitest'
import type { Memo } from '../../src/contract/backend.ts'
import { settledOrAborted } from '../../src/waiting/abort.ts'
import { HOUR_MS, MINUTE_MS, testWorld } from './replicas.ts'

type Watch = NonNullable<Memo['watch']>

/** A watch that has begun, and then reports only what the test tells it to. */
const lasting: Watch = (_election, changed, { signal }) => {
  changed()
  return settledOrAborted(new Promise(() => undefined), signal)
}

async function idleWorker(given: Watch) {
  const world = testWorld()
  const [worker, web] = [world.start('worker'), world.start('web')]
  const watch = vi.fn(given)
  const read = vi.spyOn(Object.assign(worker.backend.memo!, { watch }), 'read')
  worker.jobs.cron('sync', '0 3 29 2 *', worker.work())
  await world.pass(MINUTE_MS + 500)
  read.mockClear()
  return { world, watch, read, trigger: () => world.settle(web.jobs.trigger('sync')) }
}

test('an event of the watch starts a triggered run at once', async () => {
  const { world, watch, trigger } = await idleWorker(lasting)
  await trigger()
  expect(world.runs).toHaveLength(0)
  watch.mock.calls[0]![1]()
  await world.pass(0)
  expect(world.runs).toHaveLength(1)
})

test('a replica with a watch reads every 10 s, which covers a lost event', async () => {
  const { world, read, trigger } = await idleWorker(lasting)
  await world.pass(MINUTE_MS)
  expect(read).toHaveBeenCalledTimes(6)
  await trigger()
  await world.pass(10_000)
  expect(world.runs).toHaveLength(1)
})

test('a replica whose watch is refused polls every 2 s, rarely asks again, and reports nothing', async () => {
  const { world, watch, trigger } = await idleWorker(() => Promise.reject(new Error('refused')))
  await trigger()
  await world.pass(2000)
  expect(world.runs).toHaveLength(1)
  await world.pass(HOUR_MS)
  watch.mockClear()
  await world.pass(HOUR_MS)
  expect(watch).toHaveBeenCalledTimes(6)
  expect([...world.failures, ...world.advice]).toEqual([])
})

test('when a watch ends, the replica reads what it may have missed, and watches again', async () => {
  const ended = Promise.withResolvers<void>()
  const { world, watch, trigger } = await idleWorker((...call) =>
    Promise.race([lasting(...call), ended.promise]),
  )
  watch.mockImplementation(lasting)
  await trigger()
  ended.resolve()
  await world.pass(0)
  expect(world.runs).toHaveLength(1)
  expect(watch).toHaveBeenCalledTimes(2)
})
