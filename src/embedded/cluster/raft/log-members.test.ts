/** A member reports its peers to blank ones only if its log names other members than the original ones. */
import { expect, it, vi } from 'vitest'
import { createRaft } from '../../protocols/raft/state.ts'
import type { Members as Named } from '../../protocols/raft/types.ts'
import type { Command } from '../../protocols/registry/types.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { LogMembers } from './log-members.ts'
import { Members } from './members.ts'

const first = ['a', 'b', 'c']
const peers = { a: 'a:1', b: 'b:1', c: 'c:1', d: 'd:1' }

function membersAt(named: Named, host = {}): LogMembers {
  const timing = { heartbeatMs: 100, electionTimeoutMs: [500, 1000], leastSilenceMs: undefined } as const
  const raft = createRaft<Command>(
    {
      self: 'a',
      configuration: { voters: first },
      ...timing,
      mayHaveLeader: true,
      rankStepMs: 10,
      maxEntriesPerAppend: 10,
      maxInflightAppends: 10,
    },
    {
      hardState: { term: 3, votedFor: null },
      entries: [{ index: 1, term: 3, data: { type: 'members', ...named } }],
    },
  )
  const deps = { first, members: new Members(first, manualClock()), raft: { raft }, host }
  return new LogMembers({ self: 'a', peers }, deps as unknown as ConstructorParameters<typeof LogMembers>[1])
}

it.each<[string, Named, boolean, boolean]>([
  ['a replaced disk', { voters: first, disks: { c: 'new' } }, false, false],
  ['a removed disk', { voters: ['a', 'b'] }, false, true],
  ['a voter that was let in after the cluster was reinitialized', { voters: [...first, 'd'] }, true, true],
  ['such a learner', { voters: first, learners: ['d'] }, true, true],
  ['a change that an operator wants', { voters: first, wanted: peers, list: first }, true, true],
])('%s', (_, named, advertisesPeers, mayHaveOtherVoters) => {
  const followed: unknown[] = []
  const members = membersAt(named, { followPeers: (now: unknown) => followed.push(now) })
  // Clients are notified of the peers only in the cases that advertise them.
  expect(followed).toEqual(advertisesPeers ? [peers] : [])
  expect(members.movedPeers()).toEqual(advertisesPeers ? peers : undefined)
  expect(members.mayHaveOtherVoters()).toBe(mayHaveOtherVoters)
})

it.each<[string, Named, number]>([
  ['a peer that is being removed lets its clients go', { voters: first, wanted: { b: 'b:1', c: 'c:1' } }, 1],
  ['a peer that stays keeps its clients', { voters: first, wanted: { a: 'a:1', b: 'b:1' } }, 0],
  ['a peer whose folder is being replaced keeps its clients', { voters: ['b', 'c'] }, 0],
])('%s', (_, named, times) => {
  const disconnectClients = vi.fn()
  membersAt(named, { transport: { disconnectClients } })
  expect(disconnectClients).toHaveBeenCalledTimes(times)
})

it.each<[string, Named, boolean]>([
  ['a learner', { voters: ['a'], learners: ['b'], disks: { b: 'new' } }, false],
  ['a voter during the joint change', { voters: ['a', 'b'], outgoing: ['a'], disks: { b: 'new' } }, true],
  ['a voter with another folder', { voters: ['a', 'b'], disks: { b: 'lost' } }, false],
])('whether %s has a vote', (_, named, hasVote) => {
  expect(membersAt(named).hasVote('b', 'new')).toBe(hasVote)
})
