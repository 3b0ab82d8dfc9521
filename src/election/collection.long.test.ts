/** The backend refers to its elections only weakly, which must free the idle ones and none of the others. */
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, it, onTestFinished } from 'vitest'
import { memory } from '../backends/memory.ts'
import { createElection } from '../index.ts'

setFlagsFromString('--expose-gc')
const gc = runInNewContext('gc') as () => void

/** The target of a new `WeakRef` is kept until the event loop has turned. */
async function collect(): Promise<void> {
  await setImmediate()
  gc()
}

function stage() {
  const backend = memory()
  onTestFinished(() => backend.close())
  return {
    backend,
    create: (id = 'a') => createElection({ name: 'import', backend, candidate: { id }, logger: false }),
  }
}

it.each([true, false])('an election is collected after tryLead() without close() (ran: %s)', async (ran) => {
  const { create } = stage()
  if (!ran) await create('rival').campaign()
  const tryOnce = async (): Promise<WeakRef<object>> => {
    const election = create()
    expect(await election.tryLead(() => 1)).toMatchObject({ ran })
    return new WeakRef(election)
  }
  const election = await tryOnce()
  await expect.poll(() => collect().then(() => election.deref() === undefined)).toBe(true)
})

it('closing the backend still ends a leader, a standby and an observer to which nobody else refers', async () => {
  const { backend, create } = stage()
  const { lost } = await create().campaign()
  const standby = create('b').lead(() => 1)
  const states = create('c').observe()[Symbol.asyncIterator]()
  await states.next()
  await collect()
  await backend.close()
  expect(await lost).toBe('resigned')
  expect(await standby).toBeUndefined()
  expect(await states.next()).toMatchObject({ done: true })
})
