/** Peers that are replaced one after the other, each with an empty folder, as in a StatefulSet without volumes. */
import { renameSync, rmSync } from 'node:fs'
import { afterEach, expect, it } from 'vitest'
import { createElection } from '../../src/election/election.ts'
import { eventually, Loopback, peerTable, type Watched } from './loopback.ts'

const stage = new Loopback()
afterEach(() => stage.close())

it('a rolling deploy that empties each folder ends no leadership', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const running = new Map<string, Watched>()
  for (const id of Object.keys(peers))
    running.set(id, stage.backend({ peers, self: id, dataDir: stage.dataDir(id), timing: 'default' }))
  await Promise.all([...running.values()].map((backend) => backend.start()))
  // A client, with a lease that a busy machine does not end.
  const client = stage.backend({ peers, timing: 'default' })
  const election = createElection({ name: 'billing', backend: client, leaseMs: 30_000 })
  const leadership = await election.campaign()

  // The folder that replaced one is lost in the end, too.
  for (const id of ['a', 'b', 'c', 'a']) {
    await running.get(id)?.close()
    rmSync(stage.dataDir(id), { recursive: true })
    running.set(id, await stage.peer(peers, id, { timing: 'default' }))
    // As `mandate status --wait` does.
    await eventually(`${id} votes again`, async () => {
      const { answers } = await client.status({ timeoutMs: 1000 })
      return answers.filter(({ quorum }) => quorum).length === 3 ? true : undefined
    })
  }
  // The new folders have the voters, too.
  for (const backend of running.values()) await backend.close()
  for (const id of running.keys()) running.set(id, await stage.peer(peers, id, { timing: 'default' }))
  expect(leadership.isValid()).toBe(true)
  // No peer knows the first folders any more, and the log still names the leader.
  const next = createElection({ name: 'billing', backend: client, candidate: { id: 'next' } })
  const waits = next.campaign()
  await leadership.resign()
  expect((await waits).token).toBeGreaterThan(leadership.token)
  expect([...running.values()].flatMap(({ failures }) => failures)).toEqual([])
}, 120_000)

it('a replaced folder that comes back does not vote, and is replaced again', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const running = new Map<string, Watched>()
  const start = async (id: string): Promise<void> => {
    running.set(id, await stage.peer(peers, id))
  }
  const stop = async (id: string): Promise<void> => running.get(id)?.close()
  const client = stage.backend({ peers })
  const nextToken = async (): Promise<bigint> => {
    const election = createElection({ name: 'billing', backend: client })
    const { token } = await election.campaign()
    await election.close()
    return token
  }
  const allVote = (): Promise<boolean> =>
    eventually('all peers vote', async () => {
      const { answers } = await client.status({ timeoutMs: 1000 })
      return answers.filter(({ quorum }) => quorum).length === 3 ? true : undefined
    })
  await Promise.all(Object.keys(peers).map(start))
  await nextToken()

  // The volume of c is not mounted for a while.
  await stop('c')
  renameSync(stage.dataDir('c'), stage.dataDir('volume'))
  await start('c')
  await allVote()
  await stop('b')
  const token = await nextToken()
  await stop('a')
  await stop('c')
  rmSync(stage.dataDir('c'), { recursive: true })
  renameSync(stage.dataDir('volume'), stage.dataDir('c'))
  await start('b')
  await start('c')

  // Only a knows the token.
  const next = nextToken()
  const first = await Promise.race([
    next,
    new Promise((resolve) => setTimeout(resolve, 3000, 'nobody leads')),
  ])
  expect(first).toBe('nobody leads')
  await start('a')
  const later = await next
  expect(later).toBeGreaterThan(token)
  await allVote()

  // Now it comes back while the other one takes its place.
  await stop('c')
  renameSync(stage.dataDir('c'), stage.dataDir('volume'))
  await start('c')
  await stop('c')
  rmSync(stage.dataDir('c'), { recursive: true })
  renameSync(stage.dataDir('volume'), stage.dataDir('c'))
  await start('c')
  await allVote()
  expect(await nextToken()).toBeGreaterThan(later)
}, 120_000)
