/** Triggers on a database that fails over to a replica which lacks the latest writes. */
import { expect, test } from 'vitest'
import { parseControls, triggersIn } from '../../src/jobs/format/controls.ts'
import { startNightly } from './nightly.ts'
import { MINUTE_MS, testWorld, type World } from './replicas.ts'

const RUN_MS = 3000
const WAIT = { wait: true }

const triggerCount = ({ store }: World): number =>
  triggersIn(parseControls(store.memo('jobs.jobs.controls'))!.entries).length

/** The new primary shows a trigger as waiting, although the worker has finished its run. */
async function afterFailover() {
  const world = testWorld({ onDatabase: true })
  const worker = startNightly(world, 'worker', (replica) => replica.work(RUN_MS))
  const web = world.start('web')
  await world.pass(2 * world.leaseMs)
  for (const _ of ['runs', 'waits']) await world.settle(web.jobs.trigger('report'), 1000)
  await world.pass(2 * RUN_MS)
  expect(world.runs).toHaveLength(2)
  world.store.server!.promote(2 * RUN_MS)
  expect(triggerCount(world)).toBe(2)
  return { world, worker, web }
}

test.each([
  ['a running process at once', 0, false],
  ['a running process that has noticed the failover', 4000, false],
  ['a new process at once', 0, true],
  ['a new process a little later', 4000, true],
])('a trigger of %s gets a run that begins after the call', async (_, afterMs, isNew) => {
  const { world, web } = await afterFailover()
  await world.pass(afterMs)
  const { jobs } = isNew ? world.start('new') : web
  const runsBeforeResult = jobs.trigger('report', WAIT).then(() => world.runs.length)
  expect(await world.settle(runsBeforeResult, MINUTE_MS)).toBe(3)
})

test('the calls after a failover share one trigger again', async () => {
  const { world, worker, web } = await afterFailover()
  worker.kill()
  await world.pass(2 * world.leaseMs)
  for (let call = 0; call < 20; call++) await world.settle(web.jobs.trigger('report'), 100)
  expect(triggerCount(world)).toBe(3)
})

test('processes that trigger as soon as they start join the trigger that waits', async () => {
  const world = testWorld({ onDatabase: true })
  startNightly(world, 'worker', (replica) => replica.work(MINUTE_MS))
  await world.pass(2 * world.leaseMs)
  for (const id of 'abcde') await world.settle(world.start(id).jobs.trigger('report'), 1000)
  expect(triggerCount(world)).toBe(2)
})

test('a trigger that the store has lost is not called cancelled', async () => {
  const world = testWorld({ onDatabase: true })
  const worker = startNightly(world, 'worker')
  const web = world.start('web')
  await world.pass(2 * world.leaseMs)
  await world.settle(worker.jobs.close(), 5000)
  const waiting = web.jobs.trigger('report', WAIT)
  await world.pass(2000)
  world.store.server!.promote(3000)
  await expect(world.settle(waiting, 5000)).rejects.toMatchObject({
    code: 'BACKEND_UNAVAILABLE',
    message: expect.stringContaining('the store has lost the trigger'),
  })
})
