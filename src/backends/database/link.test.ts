import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { Link, POOL_HINT } from './link.ts'

it('says that no connection came, not that the caller gave up, which would end lead()', async () => {
  const clock = manualClock()
  const silent = new Link({ clock, connectMs: 2000, open: () => new Promise<never>(() => undefined) })
  const answer = silent.run(new AbortController().signal, () => Promise.resolve())
  const refused = expect(answer).rejects.toThrow('no connection within 2000 ms')
  await clock.advanceAsync(2000)
  await refused
  expect(clock.pendingTimers()).toBe(0)
})

it('names a full pool as a possible cause', async () => {
  const clock = manualClock()
  const open = (): Promise<never> => new Promise(() => undefined)
  const full = new Link({ clock, connectMs: 2000, hint: POOL_HINT, open })
  const answer = full.run(new AbortController().signal, () => Promise.resolve())
  const refused = expect(answer).rejects.toThrow('perhaps all connections of the pool are in use')
  await clock.advanceAsync(2000)
  await refused
})
