/**
 * A cluster without a majority elects no leader, names the missing peers, and elects as soon as there is a majority.
 */
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createElection } from '../../src/index.ts'
import { paxos } from '../../src/backends/paxos.ts'
import type { RaftBackend } from '../../src/backends/raft.ts'
import { eventually, Loopback, peerTable, refusal } from './loopback.ts'

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

function knowsOfNoQuorum(peer: RaftBackend): Promise<true> {
  return eventually('it to find the others silent', async () => {
    const { answers, silent } = await peer.status({ timeoutMs: 2000 })
    return silent.length === 2 && answers.some(({ quorum }) => !quorum) ? true : undefined
  })
}

test('one peer of three waits, names the silent ones with the reason, and can be cancelled', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const a = await stage.peer(peers, 'a')
  const election = createElection({ name: 'billing', backend: a })
  const abort = new AbortController()
  const campaign = refusal(() => election.campaign({ signal: abort.signal }))
  const { answers, silent } = await a.status({ timeoutMs: 2000 })
  expect(answers).toMatchObject([{ peer: 'a', quorum: false, leader: null, elections: [] }])
  expect(silent).toEqual(
    ['b', 'c'].map((peer) => {
      const address = peers[peer]
      return {
        peer,
        address,
        kind: 'unreachable',
        reason: expect.stringContaining(`connection refused at ${address}`),
      }
    }),
  )
  abort.abort(new Error('changed my mind'))
  // Without the abort it would wait forever.
  const error = await campaign
  expect(error).toMatchObject({ code: 'CANCELLED' })
  expect((await refusal(() => election.current({ signal: AbortSignal.abort() }))).code).toBe('CANCELLED')
  // Without a signal it reports in limited time that the leader is unknown.
  expect((await refusal(() => election.current())).code).toBe('BACKEND_UNAVAILABLE')
})

test('it wins as soon as a second peer starts, and the third joins', async () => {
  const peers = await peerTable('a', 'b', 'c')
  // The leadership must last until all peers have reported it, and they share one event loop.
  const timing = 'default'
  const a = await stage.peer(peers, 'a', { timing })
  let won = false
  const campaign = createElection({ name: 'billing', backend: a }).campaign()
  campaign.then(
    () => (won = true),
    () => undefined,
  )
  await knowsOfNoQuorum(a)
  expect(won).toBe(false)
  const b = await stage.peer(peers, 'b', { timing })
  const leadership = await campaign
  expect(leadership.isValid()).toBe(true)
  await stage.peer(peers, 'c', { timing })
  // With a quorum, the third peer may still have to catch up.
  await eventually('three answers that tell of it, with a quorum', async () => {
    const { answers } = await b.status({ election: 'billing' })
    const tells = answers.map(
      ({ quorum, elections: [first] }) => quorum && first?.leader?.token === leadership.token,
    )
    return tells.length === 3 && tells.every(Boolean) ? true : undefined
  })
})

test('a leader that loses its majority ends at its deadline, waits, and leads again with a greater token', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const [a, b, c] = await Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id)))
  if (a === undefined || b === undefined || c === undefined) throw new Error('three peers')
  const election = createElection({ name: 'billing', backend: a })
  const first = await election.campaign()
  await Promise.all([b.close(), c.close()])
  expect(await first.lost).toBe('expired')
  expect(first.isValid()).toBe(false)

  const abort = new AbortController()
  const cancelled = refusal(() => election.campaign({ signal: abort.signal }))
  await knowsOfNoQuorum(a)
  abort.abort()
  expect((await cancelled).code).toBe('CANCELLED')

  const again = election.campaign()
  await stage.peer(peers, 'b')
  expect((await again).token).toBeGreaterThan(first.token)
})

test('on Paxos a peer that cannot connect back does not count for the quorum', async () => {
  const { a = '', b = '', c = '', nowhere = '' } = await peerTable('a', 'b', 'c', 'nowhere')
  const start = async (self: string, peers: Record<string, string>) => {
    const options = { self, peers, cluster: 'x', dataDir: stage.dataDir(self), timing: 'fast' } as const
    const backend = paxos({ ...options, onBackgroundFailure: () => undefined })
    stage.atEnd(() => backend.close())
    await backend.start()
    return backend
  }
  const [first, second] = [await start('a', { a, b, c }), await start('b', { a, b, c })]
  const own = async () => (await first.status({ timeoutMs: 2000 })).answers.find(({ peer }) => peer === 'a')
  await eventually('a quorum', async () => (await own())?.quorum || undefined)
  await second.close()
  await start('b', { a: nowhere, b, c })
  const status = await eventually('the problem', async () => {
    const answer = await own()
    return answer?.peers.some(({ problem }) => problem?.includes('does not connect back'))
      ? answer
      : undefined
  })
  expect(status.quorum).toBe(false)
})

test('peers vote although their candidates are unhealthy from the start, and stop with their elections', async () => {
  const peers = await peerTable('a', 'b', 'c')
  const candidate = (self: string, isHealthy: boolean) => {
    const backend = stage.backend({ peers, self, dataDir: stage.dataDir(self) })
    const health = () => (isHealthy ? undefined : Promise.reject(new Error('starting')))
    return createElection({ name: 'billing', backend, candidate: { health } })
  }
  const [a, b] = [candidate('a', true), candidate('b', false)]
  const waiting = b.lead(() => 'led')
  expect((await a.campaign()).isValid()).toBe(true)
  await Promise.all([b.close(), a.close()])
  expect(await waiting).toBeUndefined()
  // The port and the folder are free again.
  await stage.peer(peers, 'b')
})
