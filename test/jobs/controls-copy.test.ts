/** A replica's copy of the controls, while a read of them is slow. */
import { expect, test, vi } from 'vitest'
import { POLL_MS, startNightly } from './nightly.ts'
import { START, testWorld, type Replica } from './replicas.ts'

/** The store answers the next read of the controls at once, but that answer arrives only when the result is called. */
function delayNextRead({ backend }: Replica): () => void {
  const arrived = Promise.withResolvers<void>()
  const { read } = backend.memo!
  const spy = vi.spyOn(backend.memo!, 'read').mockImplementation(async (name, o) => {
    if (name !== 'jobs.jobs.controls') return read(name, o)
    spy.mockRestore()
    const text = await read(name, o)
    await arrived.promise
    return text
  })
  return () => arrived.resolve()
}

test("a read that the replica's own pause has overtaken is not mistaken for a loss of data", async () => {
  const world = testWorld()
  const a = startNightly(world, 'a')
  await world.pass(100)
  const answer = delayNextRead(a)
  await world.pass(POLL_MS)
  await world.settle(a.jobs.pause('report'))
  answer()
  await world.pass(100)
  expect(world.failures).toEqual([])
})

test('a notification during a read causes another read, so a trigger waits for no poll', async () => {
  const world = testWorld({ onDatabase: true })
  const a = startNightly(world, 'a')
  await world.pass(3000)
  const answer = delayNextRead(a)
  // Every run begins with a read of the controls.
  void a.jobs.run('export', START, () => undefined)
  await world.pass(100)
  await world.settle(world.start('operator').jobs.trigger('report'), 200)
  answer()
  await world.pass(100)
  expect(world.runs).toHaveLength(1)
})
