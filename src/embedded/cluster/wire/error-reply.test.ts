import { expect, it } from 'vitest'
import { kindOfReply, toError } from './error-reply.ts'
import { errorReply } from './messages.ts'
import { idOfOlderBlankPeer } from './older-peers.ts'

it('a refusal keeps its kind on the wire', () => {
  const reply = errorReply({ code: 'NOT_A_PEER', kind: 'removed-peer', message: 'any words' })
  expect(toError(reply)).toMatchObject({ code: 'NOT_A_PEER', kind: 'removed-peer' })
})

it('a kind of a later release falls back to that of the code', () => {
  expect(kindOfReply(errorReply({ code: 'FORBIDDEN', kind: 'new', message: 'no' }))).toBe('permissions')
})

it.each([
  ['blank-peer', "peer 'a' has no data yet, and waits for a majority of the peers"],
  [
    'blank-peer-awaits-lease',
    "peer 'a' has no data yet, and waits from its start for the longest lease (60 s)",
  ],
  ['other-peer-list', "peer 'a' belongs to cluster 'x', not to 'y'; every process needs the same peers"],
  [
    'other-cluster-name',
    "peer 'a' belongs to cluster 'x', not to 'y'; every process needs the same `cluster`",
  ],
  ['removed-peer', "peer 'a' was removed from the cluster: stop it"],
  ['wrong-address', "peer 'b' answers there, not 'a'; check the address of 'a'"],
  ['duplicate-peer', "another process runs as peer 'a' with another folder, or ran until a moment ago"],
  ['unavailable', 'something else'],
])('recognizes %s in the words of an older peer', (kind, message) => {
  expect(kindOfReply({ code: 'BACKEND_UNAVAILABLE', message })).toBe(kind)
})

it('finds the id of an older peer without data', () => {
  expect(idOfOlderBlankPeer("peer 'a' has no data yet, and waits until the others let it in")).toBe('a')
})
