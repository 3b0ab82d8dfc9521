import { expect, it, vi } from 'vitest'
import type { Replica } from '../../cluster/discovery/replica.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { makeRoom } from './graceful-leave.ts'
import type { ReplicaSearch } from './replica-search.ts'

it.each([
  ['hangs', () => new Promise<never>(() => undefined)],
  ['fails', () => Promise.reject(new Error('no name server'))],
])('a voter announces its stop within 8 s if the look-up %s', async (_, look) => {
  const clock = manualClock()
  const tell = vi.fn<ReplicaSearch['tell']>()
  const replica = { isMember: true, shown: { storageId: 's', hasDisk: false } } as Replica
  void makeRoom({ replica, search: { tell } as never, clock, look }).catch(() => undefined)
  await clock.advanceAsync(8000)
  expect(tell).toHaveBeenCalledWith({ storageId: 's', isStopping: true })
})
