import { expect, it } from 'vitest'
import type { Answer, AdvertisedReplica } from '../../cluster/wire/discovery-messages.ts'
import { missingQuorum } from '../embedded/missing-quorum.ts'
import { viewWithoutCluster } from './view-without-cluster.ts'

const replica = (id: string, waits: string | null): Answer => {
  const blank = { plan: null, isMember: false, hasDisk: false, highestToken: 0, longestLeaseMs: 0 }
  const advertised: AdvertisedReplica = {
    ...blank,
    id,
    storageId: id,
    cluster: 'x',
    expect: 3,
    startedAt: 0,
    waits,
  }
  return { is: 'replica', replica: advertised }
}
const reasonOf = (view: Readonly<Record<string, Answer>>, own?: string): string | undefined =>
  missingQuorum(viewWithoutCluster(new Map(Object.entries(view)), 'x', own))

it('reports once why there is no cluster, in the words of the replicas', () => {
  const view = { 'a:1': replica('a', 'b:1 does not answer'), 'c:1': replica('c', 'b:1 does not answer') }
  expect(reasonOf(view)).toBe('no cluster yet: b:1 does not answer')
  expect(reasonOf(view, 'it waits for `mandate bootstrap`')).toContain('bootstrap')
  expect(reasonOf({ 'a:1': { is: 'refused' } })).toBe('no cluster yet: no replica answers at a:1')
})

it('names the cluster of the replicas, if this process looks for another one', () => {
  const { noCluster, answers, silent } = viewWithoutCluster(new Map([['a:1', replica('a', null)]]), 'y')
  expect(answers).toEqual([])
  expect(silent).toMatchObject([
    { reason: 'a runs there in another cluster: to use that one, set cluster=x' },
  ])
  expect(noCluster).toContain("looks for cluster 'y', and the replicas belong to 'x': give it cluster=x")
})

it('names a wrong secret when no replica answers', () => {
  const reason = 'the two sides have different secrets'
  expect(reasonOf({ 'a:1': { is: 'silent', reason } })).toContain(`a:1 (${reason})`)
})
