import { expect, it } from 'vitest'
import type { ClusterView } from '../../backends/embedded/cluster-view.ts'
import { differenceOf } from './peer-lists.ts'
import { peersCheck } from './peers.ts'

/** `lost`: the peers to which each one that answers has no connection. */
function view(lost: Readonly<Record<string, string>>, silent: Readonly<Record<string, string>>): ClusterView {
  const ids = [...Object.keys(lost), ...Object.keys(silent)]
  const answers = Object.entries(lost).map(([peer, without]) => ({
    peer,
    quorum: true,
    peers: ids.map((id) => ({ id, reachable: !without.includes(id) })),
  }))
  return {
    answers: answers as unknown as ClusterView['answers'],
    silent: Object.entries(silent).map(([peer, reason]) => ({ peer, address: `${peer}:7401`, reason })),
  }
}

it('each missing peer is named once', () => {
  const refused = { b: 'connection refused at b:7401', c: 'connection refused at c:7401' }
  expect(peersCheck(view({ a: 'bc' }, refused)).found).toBe('b, c do not answer (connection refused)')
  expect(peersCheck(view({ a: 'b', b: 'a', c: '' }, {})).found).toBe('a has no connection to b')
  expect(peersCheck(view({ a: '', b: '', c: '' }, {})).ok).toBe(true)
})

it('for another list of peers, the fix is the list', () => {
  const reason = differenceOf({ a: 'a:7401', b: 'b:7401' }, { a: 'a:7401', b: 'b:7402' }) ?? ''
  const { found, fix } = peersCheck(view({}, { a: reason, b: 'connection refused at b:7402' }))
  expect(found).toBe('another list of peers on a: b is b:7401 there and b:7402 here')
  expect(fix).toMatch(/^give all processes the same list/)
})

it.each([
  ['the certificate there has expired; renew it', /^renew the certificates/],
  ["the credentials of 'z' are not those of peer 'a'; use a certificate", /give these peers their own/],
  ['they have no secret in common', /^give this command the credentials/],
  ["peer 'a' has no data yet, and waits", /A lost disk/],
  ['the other belongs to cluster x, and needs the same `cluster`', /the same `cluster`/],
  ["peer 'a' was removed from the cluster: stop it", /^stop the removed peers/],
  ['connection refused', /^start them/],
])('for peers that say "%s", the fix is %s', (reason, fix) => {
  expect(peersCheck(view({}, { a: reason })).fix).toMatch(fix)
})

it('a peer that is shut out is named with the reason', () => {
  const peers = [{ id: 'b', reachable: false, problem: 'its folder was restored' }]
  const answers = [{ peer: 'a', quorum: true, peers }] as unknown as ClusterView['answers']
  expect(peersCheck({ answers, silent: [] }).found).toBe('a has no connection to b (its folder was restored)')
})

it('names the problem that a peer has itself', () => {
  const answers = [{ peer: 'a', quorum: true, peers: [{ id: 'a', reachable: true, problem: 'it waits' }] }]
  expect(peersCheck({ answers: answers as never, silent: [] })).toMatchObject({
    ok: false,
    found: 'a: it waits',
  })
})

it('names the one peer that refuses the credentials which the others accept', () => {
  const { fix } = peersCheck(view({ a: 'c', b: 'c' }, { c: 'they have no secret in common' }))
  expect(fix).toMatch(/^compare the credentials of c /)
})

it('does not advise to start replicas that run in another cluster', () => {
  const strangers = view({}, { a: 'a runs there in another cluster' })
  expect(peersCheck({ ...strangers, noCluster: 'give it cluster=x' })).toMatchObject({
    found: 'no cluster yet: give it cluster=x',
    fix: 'see docs/discovery.md',
  })
})
