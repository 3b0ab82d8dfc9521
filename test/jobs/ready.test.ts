/** `jobs.ready`. `ready.long.test.ts` has what a refusal does to a real process. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { MandateError } from '../../src/errors.ts'
import { createJobs } from '../../src/jobs/index.ts'
import { MINUTE_MS, testWorld, type World } from './replicas.ts'

const refusal = new MandateError('UNAUTHORIZED', 'wrong password', { reason: 'test' })
const outage = new MandateError('BACKEND_UNAVAILABLE', 'no answer', {})

/** Jobs whose connections fail with `error`, until `repair()`. */
function failingWith(world: World, error: Error) {
  const backend = world.backend('a')
  const share = vi.spyOn(backend, 'share').mockRejectedValue(error)
  onTestFinished(() => world.settle(backend.close(), MINUTE_MS))
  return { jobs: createJobs({ name: 'shop', backend }), repair: () => share.mockRestore() }
}

test('waits through an outage, and resolves at the first connection', async () => {
  const world = testWorld()
  const { jobs, repair } = failingWith(world, outage)
  await expect(world.settle(jobs.ready, MINUTE_MS)).rejects.toThrow('still pending')
  repair()
  await world.settle(jobs.ready, MINUTE_MS)
  expect(jobs.state.type).toBe('ready')
})

test('rejects for a refusal, and a program that handles it gets its jobs after the repair', async () => {
  const world = testWorld()
  const { jobs, repair } = failingWith(world, refusal)
  const work = vi.fn()
  jobs.every('report', MINUTE_MS, work)
  await expect(world.settle(jobs.ready, 100)).rejects.toBe(refusal)
  repair()
  await world.pass(2 * MINUTE_MS)
  expect(work).toHaveBeenCalled()
})

test('resolves at a close() before the first connection', async () => {
  const world = testWorld()
  const { jobs } = failingWith(world, outage)
  await world.settle(jobs.close(), 100)
  await expect(world.settle(jobs.ready)).resolves.toBeUndefined()
})
