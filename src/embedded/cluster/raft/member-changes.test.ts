/** Tests how the leader handles operators' requests, and the peer lists that the voters were started with. */
import { expect, it } from 'vitest'
import { createRaft, newProgress } from '../../protocols/raft/state.ts'
import type { Members, RaftInput } from '../../protocols/raft/types.ts'
import type { Command } from '../../protocols/registry/types.ts'
import { MemberChanges } from './member-changes.ts'
import type { RaftRunner } from './raft-runner.ts'

const recordOf = (ids: string): Record<string, string> =>
  Object.fromEntries(ids.split('').map((id) => [id, `${id}:1`]))

/** `a` leads {a, b, c}, and was started with the peers `listed`. */
function leader(listed: string, members?: Members) {
  const raft = createRaft<Command>(
    {
      self: 'a',
      configuration: { voters: ['a', 'b', 'c'] },
      heartbeatMs: 100,
      electionTimeoutMs: [500, 1000],
      rankStepMs: 10,
      maxEntriesPerAppend: 10,
      maxInflightAppends: 10,
    },
    {
      hardState: { term: 1, votedFor: 'a' },
      entries: members === undefined ? [] : [{ index: 1, term: 1, data: { type: 'members', ...members } }],
    },
  )
  raft.commitIndex = 1
  const progress = new Map(['b', 'c'].map((peer) => [peer, { ...newProgress('replicate', 2), round: 1 }]))
  raft.role = { name: 'leader', progress, firstIndex: 0, round: 1, successors: [], reads: [] }
  const asked: RaftInput<Command>[] = []
  const runner = { raft, feed: (input) => void asked.push(input) } as RaftRunner
  const changes = new MemberChanges(
    { peers: recordOf(listed), listed: recordOf(listed) },
    ['a', 'b', 'c'],
    runner,
  )
  const wanted = (): string | undefined => {
    const [change] = asked
    return change?.type === 'change-members' ? Object.keys(change.members.wanted ?? {}).join('') : undefined
  }
  return { changes, wanted, raft, progress, asked }
}

it('a new list is adopted once most voters were started with it', () => {
  const { changes, wanted } = leader('abcde')
  changes.adoptList()
  changes.startedWith('d', recordOf('abcde'))
  changes.startedWith('b', recordOf('abcd'))
  changes.adoptList()
  expect(wanted()).toBeUndefined()
  changes.startedWith('b', recordOf('edcba'))
  changes.adoptList()
  expect(wanted()).toBe('abcde')
})

it("a previously adopted list does not undo an operator's change", () => {
  const list = ['a', 'b', 'c', 'd', 'e']
  const { changes, wanted } = leader('abcde', { voters: ['a', 'b', 'c'], wanted: recordOf('abc'), list })
  changes.startedWith('b', recordOf('abcde'))
  changes.adoptList()
  expect(wanted()).toBeUndefined()
})

it("a peer's list is forgotten when it restarts", () => {
  const { changes, wanted } = leader('abcde')
  changes.startedWith('b', recordOf('abcde'))
  changes.startedWith('b', undefined)
  changes.adoptList()
  expect(wanted()).toBeUndefined()
})

it('an operator cannot move a peer that the list names', () => {
  const { changes } = leader('abc')
  expect(() => changes.request({ add: { c: 'elsewhere:1' }, remove: [] })).toThrow("'c' at c:1")
})

it('adding a peer removes no other, even if an older version left the wanted voters out of the log', () => {
  const { changes, wanted } = leader('abcde', { voters: ['a', 'b', 'c', 'd', 'e'] })
  changes.request({ add: { f: 'f:1' }, remove: [] })
  expect(wanted()).toBe('abcdef')
})

it('a new list does not bring back a peer that an operator has removed', () => {
  const members = { voters: ['a', 'b', 'c'], wanted: recordOf('ac'), list: ['a', 'b', 'c'] }
  const { changes, wanted } = leader('abcd', members)
  changes.startedWith('c', recordOf('abcd'))
  changes.adoptList()
  expect(wanted()).toBe('acd')
})

it('a new list is adopted although the leader was started with the former one', () => {
  const { changes, wanted } = leader('abc')
  changes.startedWith('b', recordOf('bc'))
  changes.adoptList()
  changes.startedWith('c', { ...recordOf('bc'), b: 'elsewhere:1' })
  changes.startedWith('b', { ...recordOf('bc'), b: 'elsewhere:1' })
  changes.adoptList()
  expect(wanted()).toBeUndefined()
  for (const peer of ['b', 'c']) changes.startedWith(peer, recordOf('bc'))
  changes.adoptList()
  expect(wanted()).toBe('bc')
})

it('a list does not bring back a peer that an operator has added and then removed', () => {
  const voters = ['a', 'b', 'c']
  const { changes, wanted, raft } = leader('abcd', { voters, wanted: recordOf('abcd') })
  changes.adoptList()
  Object.assign(raft, leader('abcd', { voters, wanted: recordOf('abc') }).raft)
  changes.startedWith('b', recordOf('abcd'))
  changes.adoptList()
  expect(wanted()).toBe('abc')
})

it('shows the addresses of its list, and those of the log for the other peers', () => {
  const { changes } = leader('abc', { voters: ['a', 'b', 'd'], wanted: { a: 'old:1', b: 'b:1', d: 'd:2' } })
  expect(changes.advertised.wanted).toEqual({ a: 'a:1', b: 'b:1', d: 'd:2' })
})

it.each([
  ['others were removed', { voters: ['a', 'b', 'd'], wanted: recordOf('abd') }],
  ['others lost their disks', { voters: ['a', 'b', 'c'], learners: ['d', 'e'], wanted: recordOf('abcde') }],
])('the earlier list of two peers removes no peer after %s', (_, members) => {
  const { changes, wanted } = leader('abc', { ...members, list: 'abcde'.split('') })
  changes.startedWith('b', recordOf('abc'))
  changes.adoptList()
  expect(wanted()).toBeUndefined()
})

it('the voters can unanimously revert a list whose new peers never started', () => {
  const members = { voters: ['a', 'b', 'c'], wanted: recordOf('abcdefg'), list: 'abcdefg'.split('') }
  const { changes, wanted } = leader('abc', members)
  for (const peer of ['b', 'c']) changes.startedWith(peer, recordOf('abc'))
  changes.adoptList()
  expect(wanted()).toBe('abc')
})

it.each([
  [
    'for the expiry of a session that was silent before, two leases at most',
    (now: number) => 1000 + now,
    3000,
  ],
  ['only for the first silence of a busy client', (now: number) => 300 + (now % 1000), 1000],
])('a removal waits %s', (_, silentMsAt, expected) => {
  const { changes, wanted } = leader('abc', { voters: ['a', 'b', 'c'], wanted: recordOf('ab') })
  const changedAt = Array.from({ length: 100 }, (_each, beat) => beat * 100).find((now) => {
    changes.replaceVoters([{ silentMs: silentMsAt(now), leaseMs: 2000 }], now)
    return wanted() !== undefined
  })
  expect(changedAt).toBe(expected)
})

it.each([
  ['removes no voter', 'ac', 'change-members'],
  ['does not hand over for its own removal', 'bc', 'transfer'],
])('a new leader %s before a majority of the next voters has answered it', (_, next, input) => {
  const { changes, progress, asked } = leader('abc', { voters: ['a', 'b', 'c'], wanted: recordOf(next) })
  progress.set('c', newProgress('replicate', 2))
  changes.replaceVoters([], 0)
  expect(asked).toEqual([])
  progress.get('c')!.round = 1
  changes.replaceVoters([], 100)
  expect(asked).toMatchObject([{ type: input }])
})
