import { expect, it } from 'vitest'
import type { PeerStatus } from '../../cluster/wire/messages.ts'
import { MemoTally } from './memo-tally.ts'

it.each<[string, Record<string, string>, boolean]>([
  ['a majority of the voters', { a: 'abc', b: 'abc' }, true],
  ['the old voters, after one of them has begun to copy its memos', { a: 'abc', b: 'abc def' }, false],
  ['the old voters alone during a handover', { a: 'abc def', b: 'abc def' }, false],
  ['both majorities during a handover', { a: 'abc def', b: 'abc def', d: 'abc def', e: 'abc def' }, true],
  ['the new voters, if one answered before it had the copies', { d: 'abc def', e: 'def' }, false],
])('answers of %s are a quorum or not', (_, answers, isQuorum) => {
  const tally = new MemoTally(Object.keys(answers))
  for (const [peer, sets] of Object.entries(answers)) {
    const quorums = sets.split(' ').map((set) => set.split(''))
    tally.add({ type: 'status', id: 1, status: { peer, quorum: true } as PeerStatus, memo: { quorums } })
  }
  expect(tally.quorum !== undefined).toBe(isQuorum)
})
