import { describe, expect, it } from 'vitest'
import { supportedSince } from '../../support/holder.ts'
import {
  acceptorNames,
  heartbeatMs,
  instance,
  leaseMs,
  prepareOf,
  type AcceptorName,
} from '../../../../../test/support/paxos/acceptors.ts'
import { PaxosCluster } from '../../../../../test/support/paxos/paxos-cluster.ts'

const promise = { type: 'promise', instance, ballot: 1 } as const
const accepted = { type: 'accepted', instance, ballot: 1, revision: 0, sequence: 1, life: 1, tie: 1 } as const

/** From now on the requests of p reach these acceptors only. */
function reach(cluster: PaxosCluster, ...names: readonly AcceptorName[]): void {
  for (const name of acceptorNames) {
    if (names.includes(name)) cluster.cuts.delete(`p>${name}`)
    else cluster.cuts.add(`p>${name}`)
  }
}

/** p campaigns, and none of its requests arrive: the test gives every answer. */
function unanswered(): PaxosCluster {
  const cluster = new PaxosCluster()
  reach(cluster)
  cluster.join('p')
  cluster.campaign('p')
  return cluster
}

/** Acceptors receive this keepalive of p and answer it. */
function acknowledge(cluster: PaxosCluster, sequence: number, ...names: readonly AcceptorName[]): void {
  for (const name of names) {
    const reply = cluster.ask(name, 'p', { type: 'keepalive', sequence, leaseMs })
    if (reply !== undefined) cluster.reply('p', name, reply)
  }
}

describe('a proposer', () => {
  it('counts acceptors, not copies of an answer (G3)', () => {
    const cluster = unanswered()
    for (const name of ['a', 'a'] as const) cluster.reply('p', name, promise)
    expect(cluster.requests('p', 'propose')).toEqual([])
    cluster.reply('p', 'b', promise)
    for (const name of ['a', 'a'] as const) cluster.reply('p', name, accepted)
    expect(cluster.isHeld('p')).toBe(false)
  })

  it('does not count an acceptance of an earlier acquisition, which it has released', () => {
    const cluster = unanswered()
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, promise)
    cluster.leave('p')
    cluster.campaign('p')
    const { ballot = 0 } = cluster.roundOf('p') ?? {}
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, { ...promise, ballot })
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, accepted)
    expect(cluster.isHeld('p')).toBe(false)
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, { ...accepted, ballot })
    expect(cluster.isHeld('p')).toBe(true)
  })

  it('does not count an acceptance of an earlier support epoch', () => {
    const cluster = unanswered()
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, promise)
    for (const name of ['a', 'b'] as const)
      cluster.reply('p', name, { type: 'keepalive-ack', sequence: 1, told: 0, life: 1, tie: 2 })
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, accepted)
    expect(cluster.isHeld('p')).toBe(false)
  })

  it.each([
    ['answer a newer keepalive, as new disks with a clock that is behind do', 2, true],
    ['only repeat an answer', 1, false],
  ])('acceptors with a lower incarnation %s', (_, sequence, isHeld) => {
    const cluster = unanswered()
    const ack = { type: 'keepalive-ack', sequence: 1, told: 0, life: 1000, tie: 1 } as const
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, ack)
    cluster.beat('p')
    for (const reply of [{ ...ack, sequence, life: 1 }, promise, { ...accepted, sequence }])
      for (const name of ['a', 'b'] as const) cluster.reply('p', name, reply)
    expect(cluster.isHeld('p')).toBe(isHeld)
  })

  it('wins only if the accepting majority has acknowledged keepalives as new as its deadline', () => {
    const cluster = new PaxosCluster()
    cluster.join('p')
    cluster.now = heartbeatMs
    reach(cluster, 'c')
    cluster.beat('p')
    reach(cluster)
    cluster.campaign('p')
    for (const name of ['a', 'b'] as const) cluster.reply('p', name, promise)
    for (const name of ['a', 'b'] as const) {
      const { supportEpoch: tie } = cluster.acceptor(name).sessions.get('p') ?? { supportEpoch: 0 }
      cluster.reply('p', name, { ...accepted, tie })
    }
    acknowledge(cluster, 2, 'a')
    expect(cluster.isHeld('p')).toBe(false)
    acknowledge(cluster, 2, 'b')
    expect(cluster.isHeld('p')).toBe(true)
  })

  it('does not rely on an acceptor that crashed, until it has accepted again', () => {
    const cluster = new PaxosCluster()
    reach(cluster, 'a', 'b')
    cluster.join('p')
    cluster.campaign('p')
    expect(cluster.isHeld('p')).toBe(true)
    const { holder } = cluster.proposer('p')
    const since = supportedSince(holder)
    cluster.restart('b')
    cluster.now = 3 * heartbeatMs
    reach(cluster)
    acknowledge(cluster, 1, 'b', 'c')
    cluster.beat('p')
    acknowledge(cluster, 2, 'b', 'c')
    expect(supportedSince(holder)).toBe(since)
  })

  it('keeps its token when it proposes again with a higher ballot', () => {
    const cluster = new PaxosCluster()
    reach(cluster, 'a', 'b')
    cluster.join('p')
    cluster.campaign('p')
    cluster.restart('b')
    reach(cluster, ...acceptorNames)
    cluster.advance(2 * heartbeatMs)
    const proposals = cluster.requests('p', 'propose')
    expect(new Set(proposals.map(({ ballot }) => ballot)).size).toBeGreaterThan(1)
    expect(new Set(proposals.map(({ owner }) => owner.token)).size).toBe(1)
  })
})

describe('a candidate is elected although', () => {
  it('answers take longer than a heartbeat, and one acceptor is near', () => {
    const cluster = new PaxosCluster()
    cluster.roundTripMs.set('a', 130).set('b', 140)
    cluster.join('p')
    cluster.campaign('p')
    cluster.advance(1_000)
    expect(cluster.isHeld('p')).toBe(true)
  })

  it('two candidates have one acceptor each, and their first releases are lost', () => {
    const cluster = new PaxosCluster()
    cluster.join('p', 'q')
    cluster.roundTripMs.set('c', 10)
    cluster.cuts.add('p>b').add('q>a')
    cluster.campaign('p')
    cluster.campaign('q')
    cluster.advance(9)
    cluster.cuts.add('p>c')
    cluster.until(() => cluster.roundOf('q')?.stage === 'propose', 'b and c promise q')
    cluster.cuts.add('c')
    expect([cluster.owner('a'), cluster.owner('b')]).toEqual(['p', 'q'])
    const release = (session: string, has: AcceptorName, refuses: AcceptorName): void => {
      cluster.cuts.delete(`${session}>${refuses}`)
      cluster.until(() => cluster.roundOf(session)?.refused.has(refuses) === true, `${session} is refused`)
      cluster.cuts.add(`${session}>${has}`)
      cluster.until(() => cluster.requests(session, 'release').length > 0, `${session} releases`)
      cluster.advance(50)
      cluster.cuts.delete(`${session}>${has}`)
    }
    release('p', 'a', 'b')
    cluster.advance(120)
    release('q', 'b', 'a')
    cluster.advance(3_000)
    expect(cluster.isHeld('p') || cluster.isHeld('q')).toBe(true)
  })

  it('the notification that the election is free overtakes the answers that it is taken', () => {
    const cluster = new PaxosCluster()
    cluster.join('p', 'q')
    cluster.campaign('p')
    cluster.until(() => cluster.isHeld('p'), 'p leads')
    for (const name of acceptorNames) cluster.cuts.add(`${name}>q`)
    cluster.campaign('q')
    const { ballot = 0 } = cluster.roundOf('q') ?? {}
    const answers = acceptorNames.map((name) => [name, cluster.prepare(name, 'q', ballot)] as const)
    for (const name of acceptorNames) cluster.cuts.delete(`${name}>q`)
    cluster.leave('p')
    for (const [name, answer] of answers) if (answer !== undefined) cluster.reply('q', name, answer)
    cluster.advance(1_000)
    expect(cluster.isHeld('q')).toBe(true)
  })

  it('the election was handed to a candidate that has left', () => {
    const cluster = new PaxosCluster()
    cluster.join('p', 'q', 'r')
    cluster.campaign('p')
    cluster.campaign('q')
    cluster.leave('q')
    const [late] = cluster.requests('q', 'prepare')
    if (late === undefined) throw new Error('q asks nobody')
    cluster.cuts.add('b>q').add('c>q')
    for (const name of acceptorNames) cluster.request('q', name, late)
    cluster.cuts.delete('b>q')
    cluster.cuts.delete('c>q')
    expect(cluster.acceptor('a').entries.get(instance)?.queue.size).toBe(0)
    cluster.seek('p', 'q')
    cluster.leave('p', 'q')
    cluster.campaign('r')
    cluster.advance(1_000)
    expect(cluster.isHeld('r')).toBe(true)
  })

  it('five candidates in three regions ask at the same moment', () => {
    const sessions = ['p', 'q', 'r', 's', 't']
    for (let seed = 1; seed <= 12; seed++) {
      const cluster = new PaxosCluster(seed)
      for (const [at, session] of sessions.entries())
        for (const [region, name] of acceptorNames.entries())
          cluster.roundTripMs.set(
            `${session}>${name}`,
            at % 3 === region ? 0 : 60 + ((seed + 3 * at + 5 * region) % 10),
          )
      cluster.join(...sessions)
      cluster.advance(300)
      for (const session of sessions) cluster.campaign(session)
      const leader = (): string | undefined => sessions.find((session) => cluster.isHeld(session))
      cluster.until(() => leader() !== undefined, 'one of five leads')
      cluster.advance(1_500)
      cluster.leave(leader() ?? '')
      cluster.until(() => leader() !== undefined, 'another one leads', 1_000)
    }
  })
})

describe('a leader', () => {
  it('proposes again to an acceptor that dropped it and promised another candidate', () => {
    const cluster = new PaxosCluster()
    cluster.join('p', 'q')
    cluster.campaign('p')
    cluster.cuts.add('p>c')
    cluster.advance(1_200)
    expect(cluster.isHeld('p')).toBe(true)
    expect(cluster.owner('c')).toBeNull()
    cluster.request('q', 'c', prepareOf('q', 9))
    // Its request for a higher ballot reaches c only.
    reach(cluster, 'c')
    cluster.beat('p')
    reach(cluster, ...acceptorNames)
    cluster.advance(1_000)
    expect(cluster.owner('c')).toBe('p')
  })
})

describe('a candidate id', () => {
  it('passes to the next process after a crash, even if the answers are read late', () => {
    const cluster = new PaxosCluster()
    cluster.join('p~1')
    cluster.campaign('p~1', 'i:p')
    cluster.advance(550)
    cluster.sessions.delete('p~1')
    cluster.advance(40)
    for (const name of acceptorNames) cluster.roundTripMs.set(name, 800)
    cluster.join('p~2')
    cluster.campaign('p~2', 'i:p')
    cluster.advance(790)
    for (const name of acceptorNames) cluster.roundTripMs.set(name, 1)
    cluster.advance(1_000)
    expect(cluster.had('p~2', 'duplicate')).toBe(false)
    expect(cluster.isHeld('p~2', 'i:p')).toBe(true)
    cluster.join('p~3')
    cluster.campaign('p~3', 'i:p')
    cluster.advance(500)
    expect(cluster.had('p~3', 'duplicate')).toBe(true)
  })
})
