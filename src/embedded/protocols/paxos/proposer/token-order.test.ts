/** A leader whose successor has already led must not continue: its token is lower than one that was in use. */
import { describe, expect, it } from 'vitest'
import {
  acceptorNames,
  heartbeatMs,
  instance,
  leaseMs,
  type AcceptorName,
} from '../../../../../test/support/paxos/acceptors.ts'
import { PaxosCluster } from '../../../../../test/support/paxos/paxos-cluster.ts'

const waysOf = (session: string): string[] =>
  acceptorNames.flatMap((name) => [`${session}>${name}`, `${name}>${session}`])

/** The session campaigns and wins. Returns its token. */
function wins(cluster: PaxosCluster, session: string, exclusivity: 'time' | 'token'): number {
  cluster.campaign(session, instance, exclusivity)
  cluster.until(() => cluster.isHeld(session), `${session} leads`)
  return cluster.proposer(session).campaigns.get(instance)?.token ?? 0
}

describe('a leader that was cut off in token mode loses when it reconnects', () => {
  it.each<{ readonly stopped: readonly AcceptorName[] }>([{ stopped: [] }, { stopped: ['a', 'b'] }])(
    'and its successor has resigned, with restarts of $stopped',
    ({ stopped }) => {
      const cluster = new PaxosCluster()
      cluster.join('p', 'q')
      const first = wins(cluster, 'p', 'token')
      cluster.advance(heartbeatMs)
      for (const way of waysOf('p')) cluster.cuts.add(way)
      expect(wins(cluster, 'q', 'token')).toBeGreaterThan(first)
      cluster.leave('q')
      cluster.advance(1)
      for (const name of stopped) {
        cluster.stop(name)
        cluster.restart(name)
        // The memory of c must not matter.
        cluster.cuts.add('c')
      }
      for (const way of waysOf('p')) cluster.cuts.delete(way)
      cluster.advance(leaseMs / 2)
      expect(cluster.isHeld('p')).toBe(false)
      expect(cluster.had('p', 'lost')).toBe(true)
    },
  )
})

describe('a leader that was paused past its deadline in time mode loses', () => {
  it('before it reads an answer', () => {
    const cluster = new PaxosCluster()
    cluster.join('p', 'q')
    wins(cluster, 'p', 'time')
    const frozen = cluster.freeze('p')
    wins(cluster, 'q', 'time')
    cluster.leave('q')
    cluster.advance(1)
    cluster.sessions.set('p', { ...frozen, effects: [], timers: new Map() })
    const tie = cluster.acceptor('a').supportEpochs + 1
    cluster.reply('p', 'a', { type: 'keepalive-ack', sequence: 1, told: 0, life: 1, tie })
    expect(cluster.requests('p', 'propose')).toEqual([])
    expect(cluster.isHeld('p')).toBe(false)
  })

  it('before it handles a timer', () => {
    const cluster = new PaxosCluster()
    cluster.join('p')
    wins(cluster, 'p', 'time')
    for (const way of waysOf('p')) cluster.cuts.add(way)
    const frozen = cluster.freeze('p')
    cluster.advance(2 * leaseMs)
    cluster.sessions.set('p', { ...frozen, effects: [], timers: new Map() })
    cluster.fireTimer('p')
    expect(cluster.isHeld('p')).toBe(false)
  })
})
