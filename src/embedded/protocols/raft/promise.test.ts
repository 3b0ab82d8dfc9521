/** Tests the promises that a leader makes about its heartbeats with `tuning: 'adaptive'`, on both sides. */
import { describe, expect, it } from 'vitest'
import type { Raft } from './state.ts'
import { step } from './step.ts'
import {
  acknowledge,
  fire,
  leader,
  receive,
  sentTo,
  stickyFollower,
  type Effects,
} from '../../../../test/support/raft/one-peer.ts'
import type { RaftMessage } from './types.ts'

const timing = { heartbeatMs: 100, electionTimeoutMs: [500, 1000], leastSilenceMs: 110 } as const

const heartbeat = (round: number, silenceMs?: number, term = 1): RaftMessage<string> => ({
  type: 'heartbeat',
  term,
  commit: 0,
  round,
  successors: ['a', 'c'],
  ...(silenceMs === undefined ? {} : { pulse: { intervalMs: 30, silenceMs } }),
})

/** Returns a follower of b. */
const following = (options: object = timing): Raft<string> => stickyFollower({ term: 1, options })

/** The range of the election timer after these effects. */
function timerOf(effects: Effects): readonly [number, number] | undefined {
  const armed = effects.findLast((effect) => effect.type === 'arm-timer' && effect.timer === 'election')
  return armed?.type === 'arm-timer' ? [armed.minMs, armed.maxMs] : undefined
}

describe('a follower', () => {
  it('with tuning uses a promised timeout from the heartbeat that carries it until the leader changes', () => {
    const raft = following()
    expect(timerOf(receive(raft, 'b', heartbeat(1)))).toEqual([500, 500])
    expect(timerOf(receive(raft, 'b', heartbeat(2, 200)))).toEqual([200, 200])
    // An append is a sign of life as well.
    const append: RaftMessage<string> = {
      type: 'append',
      term: 1,
      previousIndex: 0,
      previousTerm: 0,
      entries: [],
      commit: 0,
    }
    expect(timerOf(receive(raft, 'b', append))).toEqual([200, 200])
    // The random part shrinks in proportion, and the first of two successors gets its first half.
    expect(timerOf(fire(raft, 'election'))).toEqual([0, 100])
    expect(timerOf(receive(raft, 'c', heartbeat(1, undefined, 2)))).toEqual([500, 500])
  })

  it('without tuning ignores promises', () => {
    const raft = following({ ...timing, leastSilenceMs: undefined })
    expect(timerOf(receive(raft, 'b', heartbeat(1, 200)))).toEqual([500, 500])
  })

  it.each([
    ['less than is allowed', 1, 0, 110],
    ['nothing', 0, 0, 110],
    ['less than was measured here', 150, 320, 320],
    ['more than is configured', 5000, 0, 500],
    ['less than was measured, which is more than is configured', 200, 5000, 500],
  ])('that is promised %s keeps its bounds', (_what, silenceMs, leastMs, expected) => {
    const raft = following()
    step(raft, { type: 'timeout-floor', leastMs })
    expect(timerOf(receive(raft, 'b', heartbeat(1, silenceMs)))).toEqual([expected, expected])
  })

  it('ignores a promise that has been superseded or revoked', () => {
    const raft = following()
    receive(raft, 'b', heartbeat(5, 200))
    expect(timerOf(receive(raft, 'b', heartbeat(6, 400)))).toEqual([400, 400])
    expect(timerOf(receive(raft, 'b', heartbeat(5, 200)))).toEqual([400, 400])
    expect(timerOf(receive(raft, 'b', heartbeat(7)))).toEqual([500, 500])
    expect(timerOf(receive(raft, 'b', heartbeat(6, 200)))).toEqual([500, 500])
  })

  it('withholds votes as long as it relies on a promise, and then uses the configured timeouts', () => {
    const raft = following()
    receive(raft, 'b', heartbeat(1, 200))
    const asked = { type: 'pre-vote', term: 2, lastIndex: 0, lastTerm: 0 } as const
    expect(sentTo(receive(raft, 'c', asked), 'c')).toEqual([])
    expect(sentTo(fire(raft, 'election'), 'c')).toMatchObject([{ type: 'pre-vote-reply', granted: true }])
    expect(timerOf(fire(raft, 'election'))).toEqual([500, 1000])
  })
})

describe('a leader', () => {
  const pulse = (silenceMs = 120) => ({
    intervalMs: 25,
    promises: new Map([['b', { intervalMs: 25, silenceMs }]]),
  })

  it('sends heartbeats in its own interval, with a promise for each follower', () => {
    const raft = leader({ options: timing })
    expect(step(raft, { type: 'tuning', tuning: pulse() })).toEqual([])
    const effects = fire(raft, 'heartbeat')
    expect(effects).toContainEqual({ type: 'arm-timer', timer: 'heartbeat', minMs: 25, maxMs: 25 })
    expect(sentTo(effects, 'b')).toMatchObject([{ pulse: { intervalMs: 25, silenceMs: 120 } }])
    expect(sentTo(effects, 'c')[0]).not.toHaveProperty('pulse')
  })

  it('uses the configured timeouts for itself: check-quorum and handover are not tuned', () => {
    const raft = leader({ options: timing })
    step(raft, { type: 'tuning', tuning: pulse() })
    acknowledge(raft, 'b')
    expect(timerOf(fire(raft, 'election'))).toEqual([500, 500])
    const handsOver = step(raft, { type: 'transfer', to: 'c' })
    expect(handsOver).toContainEqual({ type: 'arm-timer', timer: 'transfer', minMs: 500, maxMs: 500 })
  })

  it('forgets its interval with its leadership, and no other peer adopts one', () => {
    const raft = leader({ options: timing })
    step(raft, { type: 'tuning', tuning: pulse() })
    receive(raft, 'c', heartbeat(1, undefined, 9))
    expect(raft.tuning).toBeNull()
    step(raft, { type: 'tuning', tuning: pulse() })
    expect(raft.tuning).toBeNull()
  })

  it('waits just as long with tuning as without before it resends an append', () => {
    const resent = (tuned: boolean): number => {
      const raft = leader({ options: timing })
      acknowledge(raft, 'b')
      if (tuned) step(raft, { type: 'tuning', tuning: pulse() })
      step(raft, { type: 'propose', data: ['x'] })
      for (let beat = 1; beat < 100; beat++) {
        fire(raft, 'heartbeat')
        const round = raft.role.name === 'leader' ? raft.role.round : 0
        const reply = { type: 'heartbeat-reply', term: raft.term, round, lastIndex: 0 } as const
        if (sentTo(receive(raft, 'b', reply), 'b').some(({ type }) => type === 'append'))
          return beat * (tuned ? 25 : 100)
      }
      return Infinity
    }
    expect(resent(true)).toBe(resent(false))
  })
})
