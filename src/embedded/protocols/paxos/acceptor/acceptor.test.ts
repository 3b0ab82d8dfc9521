import { describe, expect, it } from 'vitest'
import {
  Acceptors,
  acceptorNames,
  instance,
  leaseMs,
  overLeaseMs,
  prepareOf,
} from '../../../../../test/support/paxos/acceptors.ts'
import type { PaxosReply } from '../types.ts'

const HIGH_BALLOT = 2 ** 22

const keepalive = (acceptors: Acceptors, session: string, sequence: number): PaxosReply | undefined =>
  acceptors.ask('a', session, { type: 'keepalive', sequence, leaseMs })

const tieOf = (reply: PaxosReply | undefined): number | undefined =>
  reply !== undefined && 'tie' in reply ? reply.tie : undefined

describe('an acceptor', () => {
  it('keeps the longer lease when a late keepalive names a shorter one (G2)', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.ask('a', 'p', { type: 'keepalive', sequence: 2, leaseMs: 100 })
    acceptors.now = leaseMs / 2
    acceptors.wake('a')
    expect(acceptors.owner('a')).toBe('p')
  })

  it('gives a ballot to one session only', () => {
    const acceptors = new Acceptors()
    acceptors.prepare('a', 'p', 7)
    expect(acceptors.prepare('a', 'q', 7)?.type).toBe('rejected')
    expect(acceptors.propose('a', 'q', 7)?.type).toBe('rejected')
  })

  it('promises the ballot of a proposal that it accepts (PaxosLease §3)', () => {
    const acceptors = new Acceptors()
    acceptors.propose('a', 'p', 9)
    expect(acceptors.propose('a', 'q', 8)?.type).toBe('rejected')
  })

  it('frees a token-mode owner on evidence of its death, and never a time-mode owner', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.step('a', { type: 'evidence', peer: 'p', incarnation: 1 })
    expect(acceptors.owner('a')).toBe('p')
    acceptors.propose('a', 'p', 1, { exclusivity: 'token' })
    const before = keepalive(acceptors, 'p', 2)
    acceptors.step('a', { type: 'evidence', peer: 'p', incarnation: 1 })
    expect(acceptors.owner('a')).toBeNull()
    expect(tieOf(keepalive(acceptors, 'p', 3))).not.toBe(tieOf(before))
  })

  it('rejects a copy of a proposal that arrives after the release', () => {
    const acceptors = new Acceptors()
    const ballot = acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.ask('a', 'p', { type: 'release', instance, ballot, to: null, stays: false })
    acceptors.propose('a', 'p', ballot)
    expect(acceptors.owner('a')).toBeNull()
  })

  it('starts a new support epoch for a session that another one replaces', () => {
    const acceptors = new Acceptors()
    acceptors.propose('a', 'p', 1)
    const before = keepalive(acceptors, 'p', 1)
    acceptors.propose('a', 'q', 5)
    expect(tieOf(keepalive(acceptors, 'p', 2))).not.toBe(tieOf(before))
  })

  it('starts exactly one new support epoch for a session that it drops for silence', () => {
    const acceptors = new Acceptors()
    acceptors.propose('a', 'q', 5)
    const before = keepalive(acceptors, 'q', 2)
    acceptors.now = overLeaseMs
    acceptors.wake('a')
    expect(acceptors.owner('a')).toBeNull()
    const after = keepalive(acceptors, 'q', 3)
    expect(tieOf(after)).not.toBe(tieOf(before))
    expect(tieOf(keepalive(acceptors, 'q', 4))).toBe(tieOf(after))
  })

  it('promises a ballot only after a ceiling above it is on disk', () => {
    const from = { session: 'p', via: 'a', host: null }
    const effects = new Acceptors().step('a', { type: 'request', from, request: prepareOf('p', 3) })
    const sequence = effects.flatMap((effect) => (effect.type === 'persist' ? [effect.sequence] : []))[0]
    expect(sequence).toBeGreaterThan(0)
    expect(effects).toContainEqual(expect.objectContaining({ type: 'reply', after: sequence }))
  })

  it('promises a released instance only to the session that it was handed to', () => {
    const acceptors = new Acceptors()
    const ballot = acceptors.acquire('p', ['a', 'b'], 1)
    for (const successor of ['q', 'r']) {
      keepalive(acceptors, successor, 1)
      acceptors.prepare('a', successor, ballot + 1)
    }
    acceptors.ask('a', 'p', { type: 'release', instance, ballot, to: 'r', stays: false })
    expect(acceptors.prepare('a', 'q', ballot + 2)?.type).toBe('held')
    expect(acceptors.prepare('a', 'r', ballot + 3)?.type).toBe('promise')
  })
})

it('never sends the key of a session to another one, which could end it', () => {
  const acceptors = new Acceptors()
  acceptors.propose('a', 'p~key', 1, { id: 'p' })
  const held = acceptors.prepare('a', 'q~key', 2)
  expect(held).toMatchObject({ type: 'held', by: { id: 'p' } })
  expect(JSON.stringify(held)).not.toContain('~key')
})

describe('an acceptor that crashed', () => {
  it('does not report an instance as free until all earlier leases have expired', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.restart('b')
    acceptors.now = leaseMs / 2
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)?.type).toBe('unsure')
    expect(acceptors.prepare('c', 'q', HIGH_BALLOT)?.type).toBe('promise')
  })

  it('waits for the longest lease, even after a second crash', () => {
    const acceptors = new Acceptors()
    acceptors.propose('b', 'p', 1, { leaseMs: 5 * leaseMs })
    acceptors.restart('b')
    acceptors.ask('b', 'q', { type: 'keepalive', sequence: 1, leaseMs })
    acceptors.now = overLeaseMs
    acceptors.wake('b')
    acceptors.restart('b')
    acceptors.now = 2 * overLeaseMs
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)?.type).toBe('unsure')
  })

  it('rejects a proposal that relies on its promise from before (G1)', () => {
    const acceptors = new Acceptors()
    acceptors.prepare('b', 'q', 10)
    acceptors.restart('b')
    acceptors.now = overLeaseMs
    acceptors.acquire('p', ['a', 'b'], 5)
    acceptors.prepare('c', 'q', 10)
    acceptors.propose('b', 'q', 10)
    acceptors.propose('c', 'q', 10)
    expect(acceptors.supporters('p')).toBe(2)
  })

  it('rejects a proposal that was sent before the crash (G1b)', () => {
    const acceptors = new Acceptors()
    for (const name of ['a', 'b'] as const) {
      acceptors.prepare(name, 'p', 97)
      acceptors.restart(name)
    }
    acceptors.now = overLeaseMs
    acceptors.acquire('r', ['a', 'b'], 94)
    acceptors.propose('b', 'p', 97, { leaseMs: 10 })
    expect(acceptors.owner('b')).toBe('r')
  })

  it('accepts only ballots above those from before, so that tokens rise (G4)', () => {
    const acceptors = new Acceptors()
    const token = acceptors.acquire('p', ['a', 'b'], 50)
    for (const name of acceptorNames) acceptors.restart(name)
    acceptors.now = overLeaseMs
    expect(acceptors.acquire('q', ['b', 'c'], 1)).toBeGreaterThan(token)
  })
})

describe('an acceptor that stopped cleanly (G8)', () => {
  it('still has its owner, and accepts it again with a higher ballot only', () => {
    const acceptors = new Acceptors()
    const ballot = acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.stop('b')
    acceptors.restart('b')
    expect(acceptors.owner('b')).toBe('p')
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)?.type).toBe('held')
    expect(acceptors.propose('b', 'p', ballot)?.type).toBe('rejected')
    expect(acceptors.acquire('p', ['a', 'b'], ballot + 1)).toBeGreaterThan(ballot)
  })

  it('does not report its owner as alive before it has heard from it', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.stop('b')
    acceptors.restart('b')
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)).toMatchObject({ silentMs: Number.MAX_SAFE_INTEGER })
    acceptors.ask('b', 'p', { type: 'keepalive', sequence: 2, leaseMs })
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)).toMatchObject({ silentMs: 0 })
  })

  it('promises a free instance at once', () => {
    const acceptors = new Acceptors()
    const ballot = acceptors.acquire('p', ['a', 'b'], 1)
    for (const name of ['a', 'b'] as const) {
      acceptors.ask(name, 'p', { type: 'release', instance, ballot, to: null, stays: false })
      acceptors.stop(name)
      acceptors.restart(name)
    }
    expect(acceptors.prepare('b', 'q', HIGH_BALLOT)?.type).toBe('promise')
  })

  it('ignores the record of its stop after a crash that followed', () => {
    const acceptors = new Acceptors()
    acceptors.prepare('b', 'p', 1)
    acceptors.ask('b', 'p', { type: 'keepalive', sequence: 1, leaseMs })
    acceptors.stop('b')
    acceptors.restart('b')
    acceptors.restart('b')
    expect(acceptors.prepare('b', 'r', 2 ** 30)?.type).toBe('unsure')
  })

  it('stays unsure if it stops soon after a crash', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.restart('b')
    acceptors.stop('b')
    acceptors.restart('b')
    expect(acceptors.prepare('b', 'q', 2 ** 30)?.type).toBe('unsure')
  })

  it('keeps its promises', () => {
    const acceptors = new Acceptors()
    acceptors.prepare('b', 'p', 10)
    acceptors.stop('b')
    acceptors.restart('b')
    expect(acceptors.prepare('b', 'q', 5)?.type).toBe('rejected')
  })

  it('counts the silence of its owner from the new start', () => {
    const acceptors = new Acceptors()
    acceptors.acquire('p', ['a', 'b'], 1)
    acceptors.stop('b')
    const startedAt = 5 * leaseMs
    acceptors.now = startedAt
    acceptors.restart('b')
    const from = { session: 'q', via: 'a', host: null }
    const request = { type: 'keepalive', sequence: 1, leaseMs } as const
    const effects = acceptors.step('b', { type: 'request', from, request })
    expect(effects).toContainEqual(expect.objectContaining({ type: 'wake-at' }))
    acceptors.now = startedAt + 0.9 * leaseMs
    acceptors.wake('b')
    expect(acceptors.owner('b')).toBe('p')
    acceptors.now = startedAt + overLeaseMs
    acceptors.wake('b')
    expect(acceptors.owner('b')).toBeNull()
  })
})
