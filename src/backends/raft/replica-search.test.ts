import { expect, it } from 'vitest'
import type { Connector } from '../../seams/connector.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { ReplicaSearch } from './replica-search.ts'

it('the search times out if the `discover` function never settles', async () => {
  const clock = manualClock()
  const search = new ReplicaSearch({
    ...{ clock, connector: {} as Connector, signal: new AbortController().signal },
    lookUp: () => new Promise(() => undefined),
  })
  const looking = search.look(null, undefined)
  clock.advance(30_000)
  await expect(looking).rejects.toThrow('`discover` gave no answer within 30 s')
})

it('a replica waits to be named for one minute at most', () => {
  const clock = manualClock()
  const search = new ReplicaSearch({
    ...{ clock, connector: {} as Connector, signal: new AbortController().signal },
    lookUp: () => Promise.resolve([]),
  })
  clock.advance(59_000)
  expect([search.awaitsOwnName, search.lacksOwnName]).toEqual([true, false])
  clock.advance(1000)
  expect([search.awaitsOwnName, search.lacksOwnName]).toEqual([false, true])
})
