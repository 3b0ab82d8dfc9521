/** Tests which peer campaigns first when the leader seems dead, and how the others answer. */
import { describe, expect, it } from 'vitest'
import { isSticky } from './state.ts'
import { step } from './step.ts'
import {
  fire,
  follower,
  leader,
  preCandidate,
  receive,
  sentTo,
} from '../../../../test/support/raft/one-peer.ts'
import type { RaftMessage } from './types.ts'

const heartbeatOf = (term: number, successors: readonly string[] = ['a', 'c']): RaftMessage<string> => ({
  type: 'heartbeat',
  term,
  commit: 0,
  round: 1,
  successors,
})

describe('death evidence', () => {
  const following = (successors: readonly string[], voters = ['a', 'b', 'c', 'd', 'e']) => {
    const raft = follower({ term: 1, voters })
    receive(raft, 'b', heartbeatOf(1, successors))
    return raft
  }

  it('lets the first successor campaign immediately', () => {
    const effects = step(following(['a', 'c', 'd', 'e']), { type: 'evidence', peer: 'b' })
    expect(effects).toContainEqual({ type: 'became', role: 'pre-candidate', term: 1, leader: null })
    expect(sentTo(effects, 'c')).toMatchObject([{ type: 'pre-vote', term: 2 }])
  })

  const waits: readonly [order: string[], paceMs: number, waitMs: number][] = [
    [['c', 'a', 'd', 'e'], 0, 10],
    [['c', 'd', 'a', 'e'], 0, 20],
    [['c', 'd', 'a', 'e'], 3, 20],
    [['c', 'd', 'a', 'e'], 5, 30],
    // The leader has left this follower out, so it comes after all others.
    [['c', 'd'], 0, 20],
  ]
  for (const [order, paceMs, waitMs] of waits) {
    it(`makes a wait ${waitMs} ms in the order ${order.join(' ')}, at a pace of ${paceMs} ms`, () => {
      const raft = following(order)
      step(raft, { type: 'pace', roundTripMs: paceMs })
      expect(step(raft, { type: 'evidence', peer: 'b' })).toEqual([
        { type: 'arm-timer', timer: 'succession', minMs: waitMs, maxMs: waitMs },
      ])
      expect(fire(raft, 'succession')).toContainEqual(expect.objectContaining({ role: 'pre-candidate' }))
    })
  }

  it('about a higher-ranked successor shortens the wait', () => {
    const raft = following(['c', 'd', 'a', 'e'])
    expect(step(raft, { type: 'evidence', peer: 'c' })).toEqual([])
    expect(step(raft, { type: 'evidence', peer: 'b' })).toMatchObject([{ timer: 'succession', minMs: 10 }])
  })

  it('lets the live peer with the lowest id go first if there is no order of succession', () => {
    const raft = follower({ term: 1 })
    receive(raft, 'b', { type: 'append', term: 1, previousIndex: 0, previousTerm: 0, entries: [], commit: 0 })
    expect(step(raft, { type: 'evidence', peer: 'b' })).toContainEqual(
      expect.objectContaining({ role: 'pre-candidate' }),
    )
  })

  it('never changes term, vote or log by itself', () => {
    const raft = following(['a', 'c', 'd', 'e'])
    expect(step(raft, { type: 'evidence', peer: 'b' }).some((effect) => effect.type === 'persist')).toBe(
      false,
    )
    expect(raft).toMatchObject({ term: 1, votedFor: null })
  })

  it('starts nothing if it concerns a follower, an unknown peer or this peer itself', () => {
    const raft = following(['a', 'c', 'd', 'e'])
    for (const peer of ['c', 'x', 'a']) expect(step(raft, { type: 'evidence', peer })).toEqual([])
    expect(isSticky(raft)).toBe(true)
  })

  it('counts once if it is reported twice', () => {
    const raft = following(['c', 'a', 'd', 'e'])
    step(raft, { type: 'evidence', peer: 'b' })
    expect(step(raft, { type: 'evidence', peer: 'b' })).toEqual([])
  })

  it('is refuted by contact: the succession ends and stickiness returns', () => {
    const raft = following(['c', 'a', 'd', 'e'])
    step(raft, { type: 'evidence', peer: 'b' })
    expect(isSticky(raft)).toBe(false)
    expect(step(raft, { type: 'contact', peer: 'b' })).toEqual([
      { type: 'cancel-timer', timer: 'succession' },
    ])
    expect(isSticky(raft)).toBe(true)
    expect(fire(raft, 'succession')).toEqual([])
  })

  it('is refuted by any message of the peer', () => {
    const raft = following(['c', 'a', 'd', 'e'])
    step(raft, { type: 'evidence', peer: 'b' })
    expect(receive(raft, 'b', heartbeatOf(1))).toContainEqual({ type: 'cancel-timer', timer: 'succession' })
    expect(raft.suspects.size).toBe(0)
  })

  it('makes the leader name the suspect last, from the next round on', () => {
    const raft = leader()
    step(raft, { type: 'evidence', peer: 'b' })
    expect(sentTo(fire(raft, 'heartbeat'), 'c')).toMatchObject([{ successors: ['c', 'b'] }])
  })
})

describe('the random part of the election timeout', () => {
  /** Returns the random part of a's timeout, after its leader b has announced this order. */
  const restOf = (order: readonly string[], suspects: readonly string[] = []) => {
    const raft = follower({ term: 1, voters: ['a', 'b', 'c', 'd', 'e'] })
    receive(raft, 'b', heartbeatOf(1, order))
    for (const peer of suspects) step(raft, { type: 'evidence', peer })
    return fire(raft, 'election')
  }
  const rest = (minMs: number, maxMs: number) => [{ type: 'arm-timer', timer: 'election', minMs, maxMs }]

  it('is split by the order of succession, so that two peers rarely campaign at once', () => {
    expect(restOf(['a', 'c', 'd'])).toEqual(rest(0, 50))
    expect(restOf(['c', 'a', 'd'])).toEqual(rest(50, 100))
    expect(restOf(['c', 'd', 'a'])).toEqual(rest(100, 150))
  })

  it('reserves no slice for suspected peers', () => {
    expect(restOf(['c', 'a', 'd'], ['c'])).toEqual(rest(0, 75))
  })

  it('is the whole range for a follower that the leader did not name', () => {
    expect(restOf([])).toEqual(rest(0, 150))
    expect(restOf(['c', 'd'])).toEqual(rest(0, 150))
  })
})

describe('the order of succession', () => {
  it('excludes followers that the leader has not heard for the longest election timeout, until they answer', () => {
    const raft = leader()
    const { heartbeatMs, electionTimeoutMs } = raft.options
    const beats = Math.floor(electionTimeoutMs[1] / heartbeatMs)
    const reported = () => sentTo(fire(raft, 'heartbeat'), 'c')
    const answers = (from: string) =>
      receive(raft, from, { type: 'heartbeat-reply', term: raft.term, round: 1, lastIndex: 1 })
    for (let beat = 0; beat < beats; beat++) {
      expect(reported()).toMatchObject([{ successors: ['b', 'c'] }])
      answers('c')
    }
    expect(reported()).toMatchObject([{ successors: ['c'] }])
    answers('b')
    expect(reported()).toMatchObject([{ successors: ['b', 'c'] }])
  })
})

describe('parked pre-votes', () => {
  const request: RaftMessage<string> = { type: 'pre-vote', term: 2, lastIndex: 0, lastTerm: 0 }
  const parked = () => {
    const raft = follower({ term: 1 })
    receive(raft, 'b', heartbeatOf(1, ['c', 'a']))
    expect(receive(raft, 'c', request)).toEqual([])
    return raft
  }
  const answer = { type: 'send', to: 'c', message: { type: 'pre-vote-reply', term: 2, granted: true } }

  it("are answered when this peer gets its own evidence of the leader's death", () => {
    expect(step(parked(), { type: 'evidence', peer: 'b' })).toContainEqual(answer)
  })

  it('are answered when the minimum timeout passes', () => {
    expect(fire(parked(), 'election')).toContainEqual(answer)
  })

  it('are answered once, and only the newest from each peer', () => {
    const raft = parked()
    receive(raft, 'c', { ...request, term: 3 })
    expect(sentTo(fire(raft, 'election'), 'c')).toEqual([{ type: 'pre-vote-reply', term: 3, granted: true }])
    expect(sentTo(fire(raft, 'election'), 'c')).toMatchObject([{ type: 'pre-vote' }])
  })

  it('stay parked while the leader keeps sending heartbeats', () => {
    const raft = parked()
    receive(raft, 'b', heartbeatOf(1, ['c', 'a']))
    expect(raft.parked.size).toBe(1)
  })

  it('at a leader are answered when it steps down', () => {
    const raft = leader()
    expect(receive(raft, 'c', { ...request, lastIndex: 5, lastTerm: 1 })).toEqual([])
    expect(sentTo(fire(raft, 'election'), 'c')).toMatchObject([{ type: 'pre-vote-reply', granted: true }])
  })

  it('of the leader itself end stickiness, because a peer that requests votes does not lead any more', () => {
    const raft = parked()
    const effects = receive(raft, 'b', request)
    expect(sentTo(effects, 'b')).toEqual([{ type: 'pre-vote-reply', term: 2, granted: true }])
    expect(effects).toContainEqual(answer)
  })
})

describe('two pre-candidates', () => {
  const request: RaftMessage<string> = { type: 'pre-vote', term: 1, lastIndex: 0, lastTerm: 0 }

  it('grant each other; the one with the higher id withdraws', () => {
    const raft = preCandidate({ voters: ['a', 'b', 'c'] })
    receive(raft, 'b', request)
    expect(raft.role.name).toBe('pre-candidate')
    const lower = preCandidate({ voters: ['a', 'b', 'A'] })
    expect(sentTo(receive(lower, 'A', request), 'A')).toMatchObject([{ granted: true }])
    expect(lower.role.name).toBe('follower')
  })

  it('the better candidate asks its rival again in its first round, because the first request may have come too early', () => {
    const raft = preCandidate({ voters: ['a', 'b', 'c'] })
    const again = [{ type: 'pre-vote-reply', granted: true }, request]
    expect(sentTo(receive(raft, 'b', request), 'b')).toMatchObject(again)
    fire(raft, 'election')
    expect(sentTo(receive(raft, 'b', request), 'b')).toMatchObject(again.slice(0, 1))
  })

  it('the candidate with the older log withdraws, whatever its id', () => {
    const raft = preCandidate({ voters: ['a', 'b', 'c'] })
    receive(raft, 'b', { ...request, lastIndex: 1, lastTerm: 0 })
    expect(raft.role.name).toBe('follower')
  })

  it('a refusal that turns into a grant counts; a grant is not taken back', () => {
    const raft = preCandidate({ voters: ['a', 'b', 'c', 'd', 'e'] })
    receive(raft, 'b', { type: 'pre-vote-reply', term: 0, granted: false })
    receive(raft, 'b', { type: 'pre-vote-reply', term: 1, granted: true })
    receive(raft, 'b', { type: 'pre-vote-reply', term: 0, granted: false })
    receive(raft, 'c', { type: 'pre-vote-reply', term: 1, granted: true })
    expect(raft.role.name).toBe('candidate')
  })

  it('grants of another term do not count', () => {
    const raft = preCandidate({ term: 3 })
    receive(raft, 'b', { type: 'pre-vote-reply', term: 9, granted: true })
    receive(raft, 'c', { type: 'pre-vote-reply', term: 3, granted: true })
    expect(raft).toMatchObject({ term: 3, role: { name: 'pre-candidate' } })
  })
})
