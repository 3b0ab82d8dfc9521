/** A rival that cancels its campaign sends a release, which raises the promises of the acceptors. */
import { expect, test } from 'vitest'
import { acceptorNames, heartbeatMs, instance } from '../../../../../test/support/paxos/acceptors.ts'
import { PaxosCluster } from '../../../../../test/support/paxos/paxos-cluster.ts'
import { proclaim } from './proposer.ts'

const isProclaimed = ({ sessions }: PaxosCluster): boolean =>
  sessions.get('leader')!.effects.some((effect) => effect.type === 'proclaimed' && effect.revision === 1)

function led(seed = 1) {
  const cluster = new PaxosCluster(seed)
  cluster.join('leader', 'heir', 'rival')
  cluster.campaign('leader')
  cluster.campaign('heir')
  for (const name of acceptorNames) cluster.roundTripMs.set(name, 2)
  const cancel = (afterMs = 3): void => {
    cluster.campaign('rival')
    cluster.advance(afterMs)
    cluster.leave('rival')
  }
  for (let times = 0; times < 5; times++) cancel()
  const publish = (): void =>
    cluster.run('leader', proclaim(cluster.proposer('leader'), instance, { at: 'here' })!.effects)
  return { cluster, cancel, publish }
}

test('the leader can still proclaim, and keeps its token', () => {
  const { cluster, publish } = led()
  const owner = () => cluster.acceptor('a').entries.get(instance)?.accepted
  const token = owner()?.token
  publish()
  cluster.until(() => isProclaimed(cluster), 'the new metadata', heartbeatMs)
  expect(owner()).toMatchObject({ token, metadata: { at: 'here' } })
})

test.each([
  [2, 2],
  [20, 60],
])('the leader can proclaim while the rival keeps cancelling, at %i and %i ms', (nearMs, farMs) => {
  const { cluster, cancel, publish } = led()
  cluster.roundTripMs.set('a', nearMs).set('b', farMs).set('c', farMs)
  publish()
  while (cluster.now < 500) cancel()
  expect(isProclaimed(cluster)).toBe(true)
})

test.each([1, 2, 3])('the target of a transfer wins while the rival keeps cancelling (seed %i)', (seed) => {
  const { cluster, cancel } = led(seed)
  cluster.leave('leader', 'heir')
  for (let times = 0; times < 100; times++) cancel()
  expect(cluster.isHeld('heir')).toBe(true)
})

test.each([1, 2, 3])('that target also wins with acceptors that are 60 ms away (seed %i)', (seed) => {
  const { cluster, cancel } = led(seed)
  for (const name of acceptorNames) cluster.roundTripMs.set(name, 60)
  while (cluster.now < 200) cancel(1)
  cluster.leave('leader', 'heir')
  while (!cluster.isHeld('heir') && cluster.now < 8000) cancel(1)
  expect(cluster.isHeld('heir')).toBe(true)
})
