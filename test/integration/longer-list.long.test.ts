import { afterEach, beforeEach, expect, it } from 'vitest'
import { createElection } from '../../src/index.ts'
import { eventually, Loopback, peerTable, refusal, type Peers } from './loopback.ts'

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

const named = { cluster: 'billing' }
const firstOf = (peers: Peers, count: number): Peers =>
  Object.fromEntries(Object.entries(peers).slice(0, count))

it('a named cluster grows from three peers to five by a rolling restart that waits for readiness', async () => {
  const five = await peerTable('a', 'b', 'c', 'd', 'e')
  const ids = ['a', 'b', 'c']
  const old = await Promise.all(ids.map((id) => stage.peer(firstOf(five, 3), id, named)))
  await Promise.all(old.map((peer) => peer.ready()))
  const client = stage.backend({ peers: five, ...named })
  const leadership = await createElection({ name: 'job', backend: client, leaseMs: 20_000 }).campaign()

  const d = await stage.peer(five, 'd', named)
  const next = createElection({ name: 'job', backend: d }).campaign()
  await d.ready()
  await (await stage.peer(five, 'e', named)).ready()
  for (const [index, id] of ids.entries()) {
    await old[index]!.close()
    await (await stage.peer(five, id, named)).ready()
  }

  const fiveVote = async () =>
    (await client.status()).answers.find(({ members }) => members?.voters.length === 5)
  await eventually('five voters', fiveVote, { everyMs: 100 })
  expect([client.clusterId, d.clusterId]).toEqual([old[0]!.clusterId, old[0]!.clusterId])
  expect(leadership.isValid()).toBe(true)
  await leadership.resign()
  expect((await next).token - leadership.token).toBeLessThan(1000n)
})

it('a list whose new peers are a majority needs the whole id', async () => {
  const three = await peerTable('a', 'b', 'c')
  const alone = await stage.peer(firstOf(three, 1), 'a', named)
  await alone.ready()
  await alone.close()
  expect((await refusal(() => stage.peer(three, 'a', named))).code).toBe('CLUSTER_MISMATCH')
})
