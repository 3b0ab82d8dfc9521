import { describe, expect, it } from 'vitest'
import { factsOf, leaseMs, nothing, SinglePeer, standOf } from '../../../../test/support/bully/single-peer.ts'
import type { Exclusivity } from './types.ts'

const withdrawn = [{ session: 'p2.1', epoch: 1 }]

/** Whether the session of this peer was ever notified of a win. */
const isElected = (peer: SinglePeer): boolean => peer.notification.some(({ type }) => type === 'granted')

describe('a voter', () => {
  it('votes once in an epoch, and in no earlier one', () => {
    const peer = new SinglePeer(3)
    expect(peer.votes('p2', 5)).toBe(true)
    expect(peer.votes('p2', 5)).toBe(true)
    const freed = [{ session: 'p2.1', epoch: 5 }]
    expect(peer.votes('p3', 5, { freed })).toBe(false)
    expect(peer.votes('p3', 4, { freed })).toBe(false)
    expect(peer.votes('p3', 6, { freed })).toBe(true)
  })

  it('remembers its vote after a restart', () => {
    const peer = new SinglePeer(3)
    peer.votes('p2', 5)
    peer.restart()
    expect(peer.votes('p3', 5)).toBe(false)
    expect(peer.votes('p3', 6)).toBe(false)
  })

  it('replaces its vote only if the leadership that it elected is over', () => {
    const peer = new SinglePeer(3)
    peer.votes('p2', 5)
    expect(peer.votes('p3', 6)).toBe(false)
    expect(peer.votes('p3', 7, { freed: [{ session: 'p2.1', epoch: 4 }] })).toBe(false)
    expect(peer.votes('p3', 8, { won: 6 })).toBe(true)
  })

  describe.each([{ restarts: false }, { restarts: true }])('(restarts: $restarts)', ({ restarts }) => {
    it('rejects a vote that relies on the end of a session that continues in a later epoch', () => {
      const peer = new SinglePeer(5)
      peer.hear('p2', { type: 'open', of: factsOf('p2', 2) })
      if (restarts) peer.restart()
      expect(peer.votes('p3', 6, { withdrawn })).toBe(false)
    })

    it('needs the reasons of an earlier vote again, because that vote may have elected no leader', () => {
      const peer = new SinglePeer(5)
      const freed = [{ session: 'p3.1', epoch: 6 }]
      peer.votes('p2', 5)
      expect(peer.votes('p3', 6, { withdrawn })).toBe(true)
      if (restarts) peer.restart()
      expect(peer.votes('p4', 7, { freed })).toBe(false)
      expect(peer.votes('p4', 8, { freed, withdrawn })).toBe(true)
    })
  })

  it.each<{ leads: Exclusivity; asks: Exclusivity; granted: boolean }>([
    { leads: 'token', asks: 'token', granted: true },
    { leads: 'token', asks: 'time', granted: false },
    { leads: 'time', asks: 'time', granted: false },
  ])(
    'after evidence of death of a $leads-mode leader votes for $asks mode: $granted',
    ({ leads, asks, granted }) => {
      const peer = new SinglePeer(3)
      peer.votes('p2', 5, {}, standOf('p2', leads))
      peer.feed({ type: 'evidence', peer: 'p2' })
      expect(peer.votes('p3', 6, {}, standOf('p3', asks))).toBe(granted)
    },
  )
})

describe('a candidate', () => {
  /** Returns a peer p1 that campaigns, and has sent its first ELECTION message to all voters. */
  function campaigning(exclusivity: Exclusivity = 'time') {
    const peer = new SinglePeer(3)
    const stand = standOf('p1', exclusivity)
    const { session } = stand.of
    const about = { election: 'e', session } as const
    /** p2 answers that it knows of no leader, so that p1 asks for votes. */
    const answer = (): void => {
      const asked = peer.sent.get('ask p2')
      const round = asked?.type === 'ask' ? asked.round : 0
      peer.hear('p2', { type: 'answer', ...about, round, view: nothing, better: null })
    }
    const reply = (from: string, epoch: number, granted: boolean, won = 0): void =>
      void peer.hear(from, { type: 'vote-reply', ...about, epoch, granted, view: { ...nothing, won } })
    peer.feed({ type: 'open', of: stand.of })
    peer.feed({ type: 'campaign', election: 'e', stand })
    answer()
    return { peer, session, answer, reply }
  }

  it('counts votes of its epoch only', () => {
    const { peer, answer, reply } = campaigning()
    reply('p2', 1, false)
    reply('p3', 1, false)
    peer.now = leaseMs
    peer.feed({ type: 'wake' })
    answer()
    reply('p3', 1, true)
    expect(isElected(peer)).toBe(false)
    reply('p3', 2, true)
    expect(isElected(peer)).toBe(true)
  })

  it('is not elected in token mode after a later epoch was won', () => {
    const { peer, reply } = campaigning('token')
    reply('p2', 1, true, 2)
    expect(isElected(peer)).toBe(false)
  })

  it('repeats its resignation to a peer that has not confirmed it', () => {
    const { peer, session, reply } = campaigning()
    reply('p2', 1, true)
    expect(isElected(peer)).toBe(true)
    peer.feed({ type: 'leave', election: 'e', session })
    expect(peer.sent.delete('freed p2')).toBe(true)
    peer.now += 1_000
    peer.feed({ type: 'wake' })
    expect(peer.sent.has('freed p2')).toBe(true)
  })
})

it('observers do not get a late COORDINATOR of an earlier epoch', () => {
  const peer = new SinglePeer(3)
  const led = (from: string, epoch: number): string[] =>
    peer
      .hear(from, { type: 'led', note: 1, election: 'e', epoch, stand: standOf(from), version: 0 })
      .map(({ type }) => type)
  expect(led('p3', 7)).toContain('observed')
  expect(led('p2', 6)).not.toContain('observed')
})
