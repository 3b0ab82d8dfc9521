import { expect, it } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { seededRandom } from '../../../testing/seeded-random.ts'
import { answerOfBlank } from './blank-peer.ts'
import { Membership } from '../membership/membership.ts'

const ask = (...requests: readonly object[]): object => ({ type: 'ask', session: 's', to: null, requests })

it.each([
  ['a Raft client that was open', { type: 'open', reattach: true, request: { leaseMs: 60_000 } }, 60_000],
  ['a new Raft client', { type: 'open', reattach: false, request: { leaseMs: 60_000 } }, 1000],
  ['a Paxos client', ask({ type: 'watch' }, { type: 'keepalive', sequence: 7, leaseMs: 60_000 }), 60_000],
  ['a new Paxos client', { ...ask({ type: 'keepalive', sequence: 7, leaseMs: 60_000 }), isNew: true }, 1000],
  ['a client that no cluster serves', ask({ type: 'keepalive', sequence: 7, leaseMs: 600_001 }), 1000],
  ['a question for the status', { type: 'status', id: 1, election: null }, 1000],
] as const)('a blank peer learns the lease of a client that may still lead: %s', (_, message, waitsFor) => {
  const unused = (): never => {
    throw new Error('not expected')
  }
  const membership = new Membership(
    {
      self: 'a',
      peers: ['a', 'b', 'c'],
      storageId: 'disk',
      generation: null,
      left: null,
      leaseMs: 1000,
      bounds: { maxClockDrift: 0.001, tickMs: 1 },
      clock: manualClock(),
      random: seededRandom(1),
    },
    { join: unused, advertise: unused, reinitialize: unused, leaderships: unused, isConnected: unused },
  )
  answerOfBlank({ host: null, send: unused }, message, membership, undefined)
  expect(membership.advertised.longestLeaseMs).toBe(waitsFor)
})
