/** Raft clusters that lose most of their folders. */
import { rmSync } from 'node:fs'
import { afterEach, expect, it } from 'vitest'
import type { RaftBackend } from '../../src/backends/raft.ts'
import { missingQuorum } from '../../src/embedded/drivers/embedded/missing-quorum.ts'
import { orderReplica } from '../../src/embedded/cluster/discovery/ask-replica.ts'
import { tcpConnector } from '../../src/embedded/cluster/tcp/tcp-connector.ts'
import { createElection } from '../../src/index.ts'
import { systemClock } from '../../src/system/clock.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

let stage: Loopback
afterEach(() => stage.close())

async function votersOf(asked: RaftBackend): Promise<string> {
  const { answers } = await asked.status({ timeoutMs: 500 })
  return (
    answers
      .find(({ quorum }) => quorum)
      ?.members?.voters.toSorted()
      .join('') ?? ''
  )
}

const eventuallyVote = (asked: RaftBackend, voters: string) =>
  eventually(`the voters ${voters}`, async () => (await votersOf(asked)) === voters || undefined)

async function nextToken(backend: RaftBackend): Promise<bigint> {
  const election = createElection({ name: 'job', backend })
  const { token } = await election.campaign()
  await election.close()
  return token
}

it('a grown cluster reinitializes by itself when all peers run again, and its tokens rise', async () => {
  stage = new Loopback()
  const all = await peerTable('a', 'b', 'c', 'd', 'e')
  const { d: _d, e: _e, ...first } = all
  const { clusterId: cluster } = stage.backend({ peers: first, cluster: 'billing' })
  const start = (...ids: readonly string[]) => Promise.all(ids.map((id) => stage.peer(all, id, { cluster })))
  const client = stage.backend({ peers: all, cluster })

  const running = await start(...Object.keys(all))
  await eventuallyVote(client, 'abcde')
  const token = await nextToken(client)
  await Promise.all(running.map((peer) => peer.close()))
  for (const id of Object.keys(all)) rmSync(stage.dataDir(id), { recursive: true })
  await start(...Object.keys(all))
  await eventuallyVote(client, 'abcde')
  expect(await nextToken(client)).toBeGreaterThan(token)
})

it('a peer that reinitializes still waits for the lease of its unhealthy candidate', async () => {
  const LEASE_MS = 12_000
  stage = new Loopback()
  const peers = await peerTable('a', 'b', 'c')
  const [a, b, c] = await Promise.all([
    stage.peer(peers, 'a'),
    stage.peer(peers, 'b'),
    stage.peer(peers, 'c'),
  ])
  await eventuallyVote(c, 'abc')
  await c.standBy?.(LEASE_MS, {})

  // Peer a might still lead behind a partition.
  const lostAt = performance.now()
  await Promise.all([a.close(), b.close()])
  rmSync(stage.dataDir('b'), { recursive: true })
  await stage.peer(peers, 'b')
  const clock = systemClock()
  const request = { proposal: null, bootstrap: false, recover: true }
  await eventually('a new cluster', async () => {
    for (const id of ['b', 'c'])
      await orderReplica(peers[id]!, { connector: tcpConnector({ clock }), clock, request })
    return c.failures.some(({ error }) => String(error).includes('reinitializes')) || undefined
  })
  await nextToken(c)
  expect(performance.now() - lostAt).toBeGreaterThan(LEASE_MS)
})

it.each(['a', 'a b c'])('peers that wait for a long lease say so: %s', async (ids) => {
  stage = new Loopback()
  const peers = await peerTable(...ids.split(' '))
  const [a] = await Promise.all(
    Object.keys(peers).map((id) => stage.peer(peers, id, { timing: { leaseMs: 300_000 } })),
  )
  await expect.poll(async () => missingQuorum(await a!.status({})), { timeout: 60_000 }).toContain('(300 s)')
})
