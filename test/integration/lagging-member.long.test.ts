/** Members and clients that do not know the present Raft leader, because it was added later. */
import { afterEach, expect, it, onTestFinished } from 'vitest'
import { missingQuorum } from '../../src/embedded/drivers/embedded/missing-quorum.ts'
import { createElection } from '../../src/index.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

/** The default lease of these tests is 150 ms, which can expire on a busy machine. */
const leaseMs = 10_000

let stage: Loopback
afterEach(() => stage.close())

it('catches up although all peers that it knows were replaced while it was away', async () => {
  stage = new Loopback()
  const all = await peerTable('a', 'b', 'c', 'd', 'e', 'f')
  const { d = '', e = '', f = '', ...first } = all
  const { clusterId: cluster } = stage.backend({ peers: first, cluster: 'billing' })
  const operator = stage.backend({ peers: all, cluster })
  const eventuallyVote = (asked: string, voters: string) =>
    eventually(`${asked} to know the voters ${voters}`, async () => {
      const { answers } = await operator.status({ timeoutMs: 500 })
      const own = answers.find(({ peer, quorum }) => peer === asked && quorum)
      return own?.members?.voters.toSorted().join('') === voters || undefined
    })

  const [a, b, c] = await Promise.all(['a', 'b', 'c'].map((id) => stage.peer(first, id, { cluster })))
  await eventuallyVote('c', 'abc')
  await c?.close()
  await operator.changeMembers({ add: { d, e, f } })
  await Promise.all(['d', 'e', 'f'].map((id) => stage.peer(all, id, { cluster })))
  await eventuallyVote('d', 'abcdef')
  await operator.changeMembers({ remove: ['a', 'b'] })
  await eventuallyVote('d', 'cdef')
  await Promise.all([a?.close(), b?.close()])

  await stage.peer(first, 'c', { cluster })
  await eventuallyVote('c', 'cdef')
})

it('a client that is connected while the cluster grows outlives the only peer of its list', async () => {
  stage = new Loopback()
  const all = await peerTable('a', 'b', 'c')
  const { b = '', c = '', ...first } = all
  const client = stage.backend({ peers: first, cluster: 'billing' })
  const { clusterId: cluster } = client
  const a = await stage.peer(first, 'a', { cluster })
  const election = createElection({ name: 'job', backend: client, leaseMs, logger: false })
  onTestFinished(() => election.close())
  await election.campaign()

  const operator = stage.backend({ peers: all, cluster })
  await operator.changeMembers({ add: { b, c } })
  await Promise.all(['b', 'c'].map((id) => stage.peer(all, id, { cluster })))
  await eventually('three voters', async () => {
    const { answers } = await operator.status({ timeoutMs: 500 })
    const sure = answers.filter(({ members }) => members?.isCommitted === true && members.voters.length === 3)
    return sure.length === 3 || undefined
  })
  // The client hears of the change only with its next renewal.
  await expect.poll(() => client.peers).toEqual(all)
  await a.close()
  await election.leadership?.resign()
  expect((await election.campaign()).isValid()).toBe(true)
})

it('a client does not count a removed peer while no peer answers', async () => {
  stage = new Loopback()
  const peers = await peerTable('a', 'b', 'c', 'd')
  const running = await Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id)))
  const [client, candidate] = [stage.backend({ peers }), stage.backend({ peers })]
  await eventually('a quorum', async () => missingQuorum(await client.status()) === undefined || undefined)
  await client.changeMembers({ remove: ['d'] })
  await running[3]?.close()
  await eventually('three voters', async () => {
    const { answers } = await client.status()
    const sure = answers.filter(({ members }) => members?.isCommitted === true && members.voters.length === 3)
    return sure.length === 3 || undefined
  })
  const election = createElection({ name: 'job', backend: candidate, leaseMs, logger: false })
  const { token } = await election.campaign()
  expect(JSON.stringify(await client.status())).toContain(`"token":"${token}"`)
  await election.close()

  await Promise.all(running.map((peer) => peer.close()))
  for (const backend of [client, candidate])
    expect(missingQuorum(await backend.status())).toContain('0 of 3 voters answer, 2 must')
})
