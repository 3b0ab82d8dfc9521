import { expect, it } from 'vitest'
import type { KnownCluster, KnownMember, ShownReplica } from '../wire/discovery-messages.ts'
import { asFounded, fateOf } from './known-cluster.ts'

const member = (id: string, facts: Partial<KnownMember> = {}): KnownMember => {
  return { id, storageId: id, address: id, hasDisk: false, isStopping: false, isGone: false, ...facts }
}
const voters = [member('a'), member('b', { isGone: true }), member('c', { isGone: true })]
const plan = { id: 'p', cluster: 'billing', founder: 'a', members: voters, tokenFloor: 0, waitMs: 0 }
const known: KnownCluster = { ...asFounded(plan), members: voters }
const a = { storageId: 'a', plan, isMember: true, known, hasLeader: false } as unknown as ShownReplica

it('a cluster is lost if most voters are gone, and the rest answers', () => {
  expect(fateOf(known, [a]).is).toBe('lost')
})

it('a silent voter may have become the only one', () => {
  expect(fateOf(known, [])).toEqual({ is: 'uncertain', missing: [member('a')] })
})

it('a cluster is not lost while a silent learner may have become a voter, unless it had announced its stop', () => {
  const fateWith = (learner: KnownMember): string =>
    fateOf({ ...known, members: [...voters, learner] }, [a]).is
  expect([fateWith(member('d')), fateWith(member('d', { isStopping: true }))]).toEqual(['uncertain', 'lost'])
})

it("a change that is missing from a voter's own log cannot help it to be elected", () => {
  const shrunk = { ...known, voters: ['a'] }
  expect([fateOf(shrunk, [a]).is, fateOf(shrunk, [a], known).is]).toEqual(['electing', 'lost'])
})

it('a cluster is not lost while a member of an older release runs', () => {
  expect(fateOf(known, [{ ...a, known: undefined }]).is).toBe('older-release')
})
