import assert from 'node:assert/strict'
import { createElection } from 'mandate'
import { manualClock, memory, memorySpace } from 'mandate/testing'

export async function aCutOffLeaderStopsBeforeItsSuccessorStarts(): Promise<void> {
  const clock = manualClock()
  const space = memorySpace({ clock })
  const told: string[] = []
  const start = (id: string) => {
    const backend = memory({ space, candidateId: id, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend })
    const leading = election.lead(async ({ lost, token }) => {
      told.push(`${id} starts with ${token}`)
      await lost
      told.push(`${id} stops`)
    })
    return { backend, election, leading }
  }

  const a = start('a')
  await clock.advanceAsync(100)
  const b = start('b')
  await clock.advanceAsync(100)
  space.disconnect(a.backend)
  await clock.advanceAsync(2000)
  assert.deepEqual(told, ['a starts with 1', 'a stops', 'b starts with 2'])

  space.reconnect(a.backend)
  const closing = Promise.all([a.election.close(), b.election.close()])
  await clock.advanceAsync(2000)
  await Promise.all([closing, a.leading, b.leading])
}
