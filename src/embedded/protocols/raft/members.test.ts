/** How voters and learners change (Dissertation §4). */
import { describe, expect, it } from 'vitest'
import { changeBlocker, mayCampaign } from './members.ts'
import { leaderOf, membersOf } from './state.ts'
import { ScriptedCluster } from '../../../../test/support/raft/scenario-cluster.ts'
import type { Letter } from '../../../../test/support/raft/scenario-cluster.ts'
import type { Members } from './types.ts'

const ids = ['a', 'b', 'c', 'd', 'e']

/** `a` leads {a, b, c}, and its first entry is committed. `d` and `e` have no data. */
function ledByA(voters: readonly string[] = ['a', 'b', 'c']): ScriptedCluster {
  const cluster = new ScriptedCluster(ids, { voters })
  elect(cluster, 'a')
  return cluster
}

/** Elects `id`, after letting the other peers' leader timeouts expire. */
function elect(cluster: ScriptedCluster, id: string): void {
  for (const peer of cluster.peers.values()) if (peer.alive) cluster.timeout(peer.id)
  cluster.timeout(id)
  cluster.stabilize()
  expect(leaderOf(cluster.peer(id).raft)).toBe(id)
}

const change = (cluster: ScriptedCluster, members: Members, leader = 'a'): void => {
  cluster.input(leader, { type: 'change-members', members })
}
const votersOf = (cluster: ScriptedCluster, id: string): readonly (readonly string[] | undefined)[] => {
  const { voters, outgoing } = membersOf(cluster.peer(id).raft)
  return [voters, outgoing]
}
const isTo =
  (...peers: readonly string[]) =>
  ({ to }: Letter): boolean =>
    peers.includes(to)

describe('a change of the voters', () => {
  it('takes two entries, and then the new voters decide alone', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'd', 'e'] })
    expect(votersOf(cluster, 'a')).toEqual([
      ['a', 'd', 'e'],
      ['a', 'b', 'c'],
    ])
    cluster.stabilize()
    for (const id of ['a', 'd', 'e']) expect(votersOf(cluster, id)).toEqual([['a', 'd', 'e'], undefined])
    cluster.crash('b')
    cluster.crash('c')
    cluster.input('a', { type: 'propose', data: ['x'] })
    cluster.stabilize()
    expect(cluster.peer('d').applied.at(-1)?.data).toBe('x')
  })

  it('needs a majority of the old voters and of the new ones', () => {
    for (const silent of [
      ['b', 'c'],
      ['d', 'e'],
    ]) {
      const cluster = ledByA()
      const before = cluster.peer('a').raft.commitIndex
      change(cluster, { voters: ['a', 'd', 'e'] })
      for (const id of silent) cluster.crash(id)
      cluster.stabilize()
      expect(cluster.peer('a').raft.commitIndex).toBe(before)
    }
  })

  it('begins only once the leader has committed an entry of its own', () => {
    const cluster = ledByA()
    cluster.crash('a')
    for (const id of ['b', 'c']) cluster.timeout(id)
    cluster.timeout('b')
    // The vote of c arrives, the first entry of b does not.
    cluster.persist('b')
    cluster.deliver(isTo('c'))
    for (let round = 0; round < 3; round++) {
      cluster.persist('b')
      cluster.persist('c')
      cluster.deliver(({ message }) => message.type !== 'append')
    }
    expect(cluster.peer('b').raft.role.name).toBe('leader')
    expect(changeBlocker(cluster.peer('b').raft, { voters: ['b', 'c'] })).toBe('not-committed')
    change(cluster, { voters: ['b', 'c'] }, 'b')
    expect(votersOf(cluster, 'b')).toEqual([['a', 'b', 'c'], undefined])
  })

  it('begins only after the one before it is complete', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'b', 'c', 'd'] })
    change(cluster, { voters: ['a', 'e'] })
    cluster.stabilize()
    expect(votersOf(cluster, 'a')).toEqual([['a', 'b', 'c', 'd'], undefined])
  })

  it('is undone once its entry is replaced by that of another leader', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'd', 'e'] })
    cluster.persist('a')
    cluster.drop()
    cluster.crash('a')
    elect(cluster, 'b')
    cluster.restart('a')
    expect(votersOf(cluster, 'a')).toEqual([
      ['a', 'd', 'e'],
      ['a', 'b', 'c'],
    ])
    cluster.input('b', { type: 'timer', timer: 'heartbeat' })
    cluster.stabilize()
    cluster.input('b', { type: 'propose', data: ['x'] })
    cluster.stabilize()
    expect(votersOf(cluster, 'a')).toEqual([['a', 'b', 'c'], undefined])
  })

  it('is completed by the next leader', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'd', 'e'] })
    cluster.persist('a')
    cluster.deliver()
    for (const id of ['b', 'c', 'd', 'e']) cluster.persist(id)
    cluster.drop()
    cluster.crash('a')
    for (const id of ['b', 'c', 'd', 'e']) cluster.timeout(id)
    cluster.timeout('b')
    cluster.stabilize()
    const { raft } = cluster.peer('d')
    expect(votersOf(cluster, 'd')).toEqual([['a', 'd', 'e'], undefined])
    expect(raft.commitIndex).toBe(raft.log.entries.length)
    // b is not a voter any more, and has handed over.
    expect(['d', 'e']).toContain(leaderOf(raft))
  })

  it('does not remove the leader: it has to hand over first', () => {
    const cluster = ledByA()
    expect(changeBlocker(cluster.peer('a').raft, { voters: ['b', 'c'] })).toBe('removes-leader')
    change(cluster, { voters: ['b', 'c'] })
    expect(votersOf(cluster, 'a')).toEqual([['a', 'b', 'c'], undefined])
  })

  it('shrinks the cluster to a single voter, which elects itself after a restart', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a'] })
    cluster.stabilize()
    cluster.crash('a')
    cluster.restart('a')
    cluster.stabilize()
    expect(cluster.peer('a').raft.role.name).toBe('leader')
  })
})

describe('learners', () => {
  it('receive the log, but do not count towards majorities', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'b', 'c'], learners: ['d', 'e'] })
    cluster.stabilize()
    expect(votersOf(cluster, 'd')).toEqual([['a', 'b', 'c'], undefined])
    const before = cluster.peer('a').raft.commitIndex
    cluster.crash('b')
    cluster.crash('c')
    cluster.input('a', { type: 'propose', data: ['x'] })
    cluster.stabilize()
    expect(cluster.peer('d').raft.log.entries.at(-1)?.data).toBe('x')
    expect(cluster.peer('a').raft.commitIndex).toBe(before)
  })

  it('do not change the term and index of the configuration', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'b', 'c'], learners: ['d'] })
    cluster.stabilize()
    expect(membersOf(cluster.peer('a').raft)).toMatchObject({ index: 0, term: 0, since: { index: 2 } })
  })

  it('are ready to vote when they have nearly the whole log', () => {
    const cluster = ledByA()
    const joined = { voters: ['a', 'b', 'c', 'd'] }
    expect(changeBlocker(cluster.peer('a').raft, joined)).toBe('not-caught-up')
    change(cluster, { voters: ['a', 'b', 'c'], learners: ['d'] })
    cluster.stabilize()
    expect(changeBlocker(cluster.peer('a').raft, joined)).toBeNull()
  })

  it('never start an election', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'b', 'c'], learners: ['d'] })
    cluster.stabilize()
    for (let times = 0; times < 3; times++) cluster.timeout('d')
    expect(cluster.peer('d').raft.role).toEqual({ name: 'follower', leader: null })
    expect(cluster.wire).toEqual([])
  })
})

describe('a peer that was removed', () => {
  it('is notified, and starts no more elections', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'b'] })
    cluster.drop(isTo('c'))
    cluster.stabilize()
    cluster.input('a', { type: 'timer', timer: 'heartbeat' })
    cluster.stabilize()
    cluster.timeout('c')
    cluster.timeout('c')
    expect(cluster.peer('c').raft.role.name).toBe('pre-candidate')
    cluster.stabilize()
    expect(cluster.peer('c').raft.role.name).toBe('follower')
    cluster.timeout('c')
    expect(cluster.wire).toEqual([])
    expect(leaderOf(cluster.peer('b').raft)).toBe('a')
  })

  it('may lead until its removal is committed, completes it, and hands over', () => {
    const cluster = ledByA()
    change(cluster, { voters: ['a', 'd', 'e'] })
    // The second entry reaches b alone.
    for (let round = 0; votersOf(cluster, 'a')[1] !== undefined; round++) {
      expect(round).toBeLessThan(10)
      for (const id of ids) cluster.persist(id)
      cluster.deliver()
    }
    cluster.persist('a')
    const append = cluster.wire.find(({ message }) => message.type === 'append')
    expect(append).toBeDefined()
    cluster.drop()
    cluster.input('b', { type: 'message', from: 'a', message: append!.message })
    cluster.persist('b')
    cluster.drop()
    cluster.crash('a')
    expect(votersOf(cluster, 'b')).toEqual([['a', 'd', 'e'], undefined])
    for (const id of ['b', 'c', 'd', 'e']) cluster.timeout(id)
    cluster.timeout('b')
    cluster.stabilize()
    expect(['d', 'e']).toContain(leaderOf(cluster.peer('d').raft))
    expect(votersOf(cluster, 'd')).toEqual([['a', 'd', 'e'], undefined])
  })
})

it('a peer that starts knows that everything before the last change is committed', () => {
  const cluster = ledByA()
  change(cluster, { voters: ['a', 'b', 'c', 'd'] })
  cluster.stabilize()
  const { since } = membersOf(cluster.peer('b').raft)
  cluster.crash('b')
  cluster.restart('b')
  expect(cluster.peer('b').applied.at(-1)?.index).toBe(since.index - 1)
})

it('replies from a disk that has been replaced do not count', () => {
  const cluster = ledByA()
  const disks = { c: 'new' }
  const steps: readonly Members[] = [
    { voters: ['a', 'b'] },
    { voters: ['a', 'b'], learners: ['c'], disks },
    { voters: ['a', 'b', 'c'], disks },
  ]
  for (const members of steps) {
    change(cluster, members)
    cluster.stabilize()
  }
  expect(votersOf(cluster, 'b')).toEqual([['a', 'b', 'c'], undefined])
  cluster.crash('a')
  cluster.timeout('b')
  cluster.timeout('b')
  const { raft } = cluster.peer('b')
  const message = { type: 'pre-vote-reply', term: raft.term + 1, granted: true } as const
  cluster.input('b', { type: 'message', from: 'c', disk: 'old', message })
  expect(raft.role.name).toBe('pre-candidate')
  cluster.input('b', { type: 'message', from: 'c', disk: 'new', message })
  expect(raft.role.name).toBe('candidate')
})

it('a peer whose log names its earlier data directory as the only voter may not elect itself', () => {
  const { raft } = new ScriptedCluster(['a'], { voters: ['a'] }).peer('a')
  expect(mayCampaign(raft)).toBe(true)
  expect(mayCampaign({ ...raft, options: { ...raft.options, disk: 'new' } })).toBe(false)
})
