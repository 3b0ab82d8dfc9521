/** How long simultaneous candidates need, and what a session with very many elections costs. */
import { expect, it } from 'vitest'
import { createAcceptor, stepAcceptor } from '../../src/embedded/protocols/paxos/acceptor/acceptor.ts'
import {
  beat,
  campaign,
  createProposer,
  received,
  type ProposerEffect,
} from '../../src/embedded/protocols/paxos/proposer/proposer.ts'
import { Trace } from '../history/trace.ts'
import { drawPaxosPlan } from './paxos-plan.ts'
import { PaxosWorld } from './paxos-world.ts'

/** The time from the start of five candidates until one leads. */
function duelMs(seed: number): number {
  const drawn = drawPaxosPlan(String(seed), {
    faults: ['none'],
    peers: [5, 5],
    simulatedMs: 10_000,
    timing: 'default',
  })
  const plan = {
    ...drawn,
    peers: drawn.peers.map((peer) => ({ ...peer, startsAtMs: 0 })),
    candidates: drawn.candidates.map((candidate) => ({ ...candidate, restsMs: [1, 2] as const })),
  }
  const world = new PaxosWorld(plan, new Trace())
  const { scheduler } = world
  while (world.elections === 0 && scheduler.step(plan.simulatedMs));
  return scheduler.now
}

it('elects one of five simultaneous candidates: 99 of 100 times within 25 ms, and always within a heartbeat', () => {
  // The candidates don't know of each other, and find different times at random.
  const took = Array.from({ length: 200 }, (_, seed) => duelMs(seed + 1)).toSorted((a, b) => a - b)
  expect(took[Math.ceil(0.99 * took.length) - 1]).toBeLessThan(25)
  expect(took.at(-1)).toBeLessThan(100)
}, 60_000)

it('holds a hundred thousand elections with one keepalive per heartbeat and one timer per acceptor', () => {
  const elections = 100_000
  const acceptors = new Map(
    ['a', 'b', 'c'].map((self) => {
      const bounds = { maxClockDrift: 0.001, tickMs: 1 }
      const times = { heartbeatMs: 100, leaseMs: 1_000, startedAt: 0 }
      const start = { self, incarnation: 1, bounds, ...times, recovered: null }
      return [self, createAcceptor(start)]
    }),
  )
  const proposer = createProposer<number>({
    session: 'p',
    id: 'p',
    leaseMs: 1_000,
    heartbeatMs: 100,
    stepMs: 10,
    unansweredMax: 11,
    quietMs: 2_000,
    configuration: { voters: [...acceptors.keys()] },
  })
  const counted = { requests: 0, replies: 0, wakes: 0, writes: 0, won: 0 }
  const carry = (effects: readonly ProposerEffect[], now: number): void => {
    for (const effect of effects) {
      if (effect.type === 'won') counted.won += 1
      if (effect.type !== 'send') continue
      for (const [name, acceptor] of acceptors) {
        if (effect.to !== null && effect.to !== name) continue
        counted.requests += 1
        const from = { session: 'p', via: 'a', host: null }
        for (const answer of stepAcceptor(
          acceptor,
          { type: 'request', from, request: effect.request },
          now,
        )) {
          if (answer.type === 'wake-at') counted.wakes += 1
          if (answer.type === 'persist') counted.writes += 1
          if (answer.type !== 'reply') continue
          counted.replies += 1
          carry(received(proposer, name, answer.reply, { now, lapsed: false }), now)
        }
      }
    }
  }
  carry(beat(proposer, { instant: 0, lapsed: false, now: 0 }), 0)
  const request = { exclusivity: 'time', priority: 0, metadata: {} } as const
  for (let number = 0; number < elections; number += 1)
    carry(campaign(proposer, { ...request, instance: `e:${number}` }, 0), 0)
  expect(counted.won).toBe(elections)
  // Writes of the ceiling: the ballots of a session grow over all its elections, and a block has 2^16 of them.
  expect(counted.writes).toBeLessThanOrEqual(3 * Math.ceil(elections / 2 ** 16 + 0.5))
  Object.assign(counted, { requests: 0, replies: 0, wakes: 0 })
  for (let now = 100; now <= 1_000; now += 100)
    carry(beat(proposer, { instant: now, lapsed: false, now }), now)
  expect(counted).toMatchObject({ requests: 30, replies: 30, wakes: 0 })
  for (const acceptor of acceptors.values()) {
    const [wake, ...others] = stepAcceptor(acceptor, { type: 'wake' }, 1_500)
    expect([wake?.type, others]).toEqual(['wake-at', []])
    expect(acceptor.entries.size).toBe(elections)
  }
}, 60_000)
