import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, it, vi } from 'vitest'
import { memory } from '../backends/memory.ts'
import { electionSettings } from '../election/options.ts'
import { MandateError } from '../errors.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { LockSession } from './lock-session.ts'
import { Locks } from './locks.ts'

setFlagsFromString('--expose-gc')
const gc = runInNewContext('gc') as () => void

it('a caller that has given up is not kept by a session that cannot open', async () => {
  const backend = memory({ clock: manualClock() })
  const outage = Promise.withResolvers<never>()
  vi.spyOn(backend, 'share').mockReturnValue(outage.promise)
  const session = new LockSession(electionSettings({ name: 'shop', backend }), async () => {})
  const giveUp = async (): Promise<WeakRef<AbortSignal>> => {
    const caller = new AbortController()
    const opening = session.open(caller.signal)
    caller.abort('it has given up')
    await opening.catch(() => undefined)
    return new WeakRef(caller.signal)
  }
  const caller = await giveUp()
  await expect.poll(() => setImmediate().then(() => (gc(), caller.deref()))).toBeUndefined()

  const patient = session.open(new AbortController().signal)
  outage.reject(new Error('no quorum'))
  await expect(patient).rejects.toThrow('no quorum')
})

it("a session that is refused fails only its own object's callers, although they share a queue", async () => {
  const clock = manualClock()
  const backend = memory({ clock })
  const refusal = new MandateError('FORBIDDEN', 'not this one', { reason: 'a test' })
  vi.spyOn(backend, 'share').mockRejectedValueOnce(refusal)
  const objects = ['refused', 'other'].map((candidateId) => new Locks({ name: 'shop', backend, candidateId }))
  const calls = Promise.allSettled(objects.map(({ lock }) => lock('x', () => 'ran')))
  await clock.advanceAsync(100)
  expect(await calls).toMatchObject([{ reason: refusal }, { value: 'ran' }])
  await Promise.all([backend.close(), clock.advanceAsync(100)])
})
