import { expect, test } from 'vitest'
import type { Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { ClusterOverview } from './cluster-overview.ts'

test('without a quorum the leader of an election is unknown, and its leadership ends', () => {
  const capabilities = { guarantee: 'linearizable', tokenSource: 'raft' }
  const backend = { engine: 'raft', cluster: 'c', peers: { n1: 'h:1' }, capabilities }
  const leader = { id: 'a', token: 7n, metadata: {} }
  const elections = [{ name: 'billing', leader, heldMs: 0, waiting: [], lastReason: null }]
  const viewWith = (quorum: boolean) =>
    ({ answers: [{ peer: 'n1', quorum, peers: [], elections }], silent: [] }) as unknown as ClusterView
  const overview = new ClusterOverview()
  const update = (quorum: boolean): void =>
    overview.update(backend as unknown as EmbeddedBackend<Guarantee>, viewWith(quorum))
  update(true)
  expect(overview.overview.elections).toMatchObject([{ state: 'led', leader: { id: 'a' } }])
  update(false)
  expect(overview.overview.elections).toMatchObject([{ state: 'unknown', leader: null }])
  expect(overview.overview.leaderships).toMatchObject([{ leader: 'a', toMs: expect.any(Number) }])
})
