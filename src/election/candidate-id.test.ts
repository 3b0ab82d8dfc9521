import { expect, it } from 'vitest'
import { settle } from '../../test/support/scripted-arbiter.ts'
import { memory, memorySpace } from '../backends/memory.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { createElection } from './election.ts'

function stage() {
  const clock = manualClock()
  const backend = memory({ space: memorySpace({ clock }), candidateId: 'a' })
  return { clock, create: (name: string, leaseMs: number) => createElection({ name, backend, leaseMs }) }
}

it('elections with different leases lead side by side, with one id for each lease', async () => {
  const { clock, create } = stage()
  const elections = [create('x', 2000), create('y', 30_000), create('z', 30_000)]
  const held = await settle(clock, Promise.all(elections.map((election) => election.campaign())))
  expect(held.map(({ candidateId }) => candidateId)).toEqual(['a', 'a-30000ms', 'a-30000ms'])
})

it('an election that only observes, or is closed, leaves the plain id to others', async () => {
  const { clock, create } = stage()
  await settle(clock, create('x', 2000).current())
  const migration = create('migration', 60_000)
  await settle(clock, migration.campaign())
  await settle(clock, migration.close())
  expect((await settle(clock, create('x', 5000).campaign())).candidateId).toBe('a')
})
