import { describe, expect, it } from 'vitest'
import type { ClusterView } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { missingQuorum } from '../../../embedded/drivers/embedded/missing-quorum.ts'
import { differenceOf } from '../../../embedded/drivers/report/peer-lists.ts'
import { peersCheck } from './peers.ts'
import type { FailureKind } from '../../../errors/kinds.ts'
import { advice } from '../../reporting/advice.ts'

/** `lost` maps each answering peer to the peers that it cannot reach. */
function view(
  lost: Readonly<Record<string, string>>,
  silent: Readonly<Record<string, FailureKind>>,
): ClusterView {
  const ids = [...Object.keys(lost), ...Object.keys(silent)]
  const answers = Object.entries(lost).map(([peer, without]) => ({
    peer,
    quorum: true,
    peers: ids.map((id) => ({ id, reachable: !without.includes(id) })),
  }))
  return {
    answers: answers as unknown as ClusterView['answers'],
    silent: Object.entries(silent).map(([peer, kind]) => ({
      peer,
      address: `${peer}:7401`,
      kind,
      reason: `${kind} at ${peer}:7401`,
    })),
  }
}

it('each missing peer is named once', () => {
  const refused = { b: 'unreachable', c: 'unreachable' } as const
  expect(peersCheck(view({ a: 'bc' }, refused)).found).toBe('b, c do not answer (unreachable)')
  expect(peersCheck(view({ a: 'b', b: 'a', c: '' }, {})).found).toBe('a has no connection to b')
  expect(peersCheck(view({ a: '', b: '', c: '' }, {})).ok).toBe(true)
})

it('for another list of peers, the fix is the list', () => {
  const difference = differenceOf({ a: 'a:7401', b: 'b:7401' }, { a: 'a:7401', b: 'b:7402' }) ?? ''
  const { silent } = view({}, { a: 'other-peer-list', b: 'unreachable' })
  const { found, fix } = peersCheck({ answers: [], silent: silent.map((peer) => ({ ...peer, difference })) })
  expect(found).toBe('another list of peers on a: b is b:7401 there and b:7402 here')
  expect(fix).toMatch(/^give all processes exactly the same list/)
})

it.each(['invalid-certificate', 'peer-identity', 'blank-peer', 'removed-peer'] as const)(
  'gives the advice for %s',
  (kind) => {
    expect(peersCheck(view({}, { a: kind })).fix).toBe(advice[kind])
  },
)

it('the name of a host does not change the advice', () => {
  const fixFor = (host: string) => peersCheck(view({}, { [host]: 'connect-timeout' })).fix
  expect(fixFor('secret-rotator-1')).toBe(fixFor('billing-1'))
})

it('a peer that the others refuse is named with the reason', () => {
  const peers = [{ id: 'b', reachable: false, problem: 'its folder was restored' }]
  const answers = [{ peer: 'a', quorum: true, peers }] as unknown as ClusterView['answers']
  expect(peersCheck({ answers, silent: [] }).found).toBe('a has no connection to b (its folder was restored)')
})

it("names a peer's own problem", () => {
  const answers = [{ peer: 'a', quorum: true, peers: [{ id: 'a', reachable: true, problem: 'it waits' }] }]
  expect(peersCheck({ answers: answers as never, silent: [] })).toMatchObject({
    ok: false,
    found: 'a: it waits',
  })
})

it('names the one peer that refuses the credentials which the others accept', () => {
  const { fix } = peersCheck(view({ a: 'c', b: 'c' }, { c: 'peer-credentials' }))
  expect(fix).toMatch(/^compare the credentials of c /)
})

it('does not advise starting replicas that run in another cluster', () => {
  const mismatched = view({}, { a: 'other-cluster-name' })
  expect(peersCheck({ ...mismatched, noCluster: 'give it cluster=x' })).toMatchObject({
    found: 'no cluster yet: give it cluster=x',
    fix: 'see docs/backends/discovery.md',
  })
})

describe('Raft peers that answer without a quorum', () => {
  function leaderless(
    lost: Parameters<typeof view>[0],
    silent: Parameters<typeof view>[1],
    term = 3,
  ): ClusterView {
    const { answers, ...rest } = view(lost, silent)
    const members = { voters: ['a', 'b', 'c'], learners: [], wanted: {}, isCommitted: true }
    return {
      ...rest,
      answers: answers.map((answer) => {
        const peers = answer.peers.map((peer) => ({ ...peer, problem: null }))
        return { ...answer, quorum: false, term, members, peers }
      }),
    }
  }
  const diagnoses = (found: ClusterView) => [missingQuorum(found), JSON.stringify(peersCheck(found))]

  it.each([
    ['all', leaderless({ a: '', b: '', c: '' }, {})],
    ['most', leaderless({ a: 'c', b: 'c' }, { c: 'unreachable' })],
  ])('are suspected of slow disks if %s of them reach each other', (_, found) => {
    for (const text of diagnoses(found)) {
      expect(text).toMatch(/elected nobody.*slow disks.*calm/)
      expect(text).not.toMatch(/network|not connected/)
    }
  })

  it.each([
    ['they cannot reach each other', leaderless({ a: 'bc', b: 'ac', c: 'ab' }, {})],
    ['only a minority answers', leaderless({ a: '' }, { b: 'unreachable', c: 'unreachable' })],
    ['they have no data yet', leaderless({ a: '', b: '', c: '' }, {}, 0)],
  ])('are not suspected if %s', (_, found) => {
    for (const text of diagnoses(found)) expect(text).not.toContain('disk')
  })
})
