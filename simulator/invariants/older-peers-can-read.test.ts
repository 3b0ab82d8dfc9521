import { describe, expect, it } from 'vitest'
import type { PeerMessage } from '../../src/embedded/cluster/wire/messages.ts'
import type { Command } from '../../src/embedded/protocols/registry/types.ts'
import { olderPeersCanRead } from './older-peers-can-read.ts'
import { judge, raft } from './testing/story.ts'

const append = (data: Command | null): PeerMessage => {
  const entries = [{ index: 1, term: 1, data }]
  return raft({ type: 'append', term: 1, previousIndex: 0, previousTerm: 0, entries, commit: 0 })
}
const members = append({ type: 'members', voters: ['a', 'b'] })
const snapshot = raft({ type: 'snapshot', term: 1, index: 9, lastTerm: 1 })
const join: PeerMessage = { kind: 'join', storageId: 'new' }

describe('older-peers-can-read', () => {
  it('holds for known messages with unknown fields, and for all messages after the upgrade', () => {
    const evaluations = judge(olderPeersCanRead, (story) => {
      const a = story.process('a')
      a.happens({ type: 'started', isOlder: true })
      a.receives('b', append(null))
      a.receives('b', append({ type: 'close', session: 's' }))
      a.receives('b', raft({ type: 'heartbeat', term: 1, commit: 0, round: 1, successors: [], disk: 'd' }))
      story.process('b').receives('c', join)
      a.startsAgain()
      for (const message of [members, snapshot, join]) a.receives('b', message)
    })
    expect(evaluations).toBe(3)
  })

  it.each([
    ["the command 'members' at index 1", members],
    ["the message 'snapshot'", snapshot],
    ["the message 'join'", join],
  ])('fails for %s', (part, message) => {
    expect(() =>
      judge(olderPeersCanRead, (story) => {
        const a = story.process('a')
        a.happens({ type: 'started', isOlder: true })
        a.receives('b', message)
      }),
    ).toThrow(`a runs 0.1.0, and got ${part} from b at 0`)
  })
})
