/** How a running cluster handles unexpected visitors: on its port, under its ids, and in its elections. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { afterEach, beforeEach, describe, expect, it, test } from 'vitest'
import { createElection, type Leadership } from '../../src/index.ts'
import type { RaftBackend } from '../../src/backends/raft.ts'
import { encodeFrame } from '../../src/embedded/cluster/tcp/frame.ts'
import { eventually, Loopback, peerTable, portOf, raftLeader, refusal, type Peers } from './loopback.ts'

let stage: Loopback
beforeEach(() => void (stage = new Loopback()))
afterEach(() => stage.close())

/** Closed at the end of the test, while there are still peers. */
async function lead(backend: RaftBackend, name = 'billing', id?: string): Promise<Leadership> {
  // The lease is long, because these tests are not about stalls of a busy machine.
  const candidate = id === undefined ? {} : { candidate: { id } }
  const election = createElection({ name, backend, leaseMs: 5000, ...candidate })
  stage.atEnd(() => election.close())
  return election.campaign()
}

async function trio(): Promise<{ readonly peers: Peers; readonly all: RaftBackend[] }> {
  const peers = await peerTable('a', 'b', 'c')
  return { peers, all: await Promise.all(Object.keys(peers).map((id) => stage.peer(peers, id))) }
}

describe('a leading peer closes the connection on', () => {
  async function stranger(address: string | undefined): Promise<Socket> {
    const socket = connect(portOf(address), '127.0.0.1')
    stage.atEnd(() => socket.destroy())
    socket.on('error', () => {}).resume()
    await once(socket, 'connect')
    return socket
  }

  it('garbage, oversized frames and web requests, reports it once, and goes on leading', async () => {
    const peers = await peerTable('a')
    const backend = await stage.peer(peers, 'a')
    const leadership = await lead(backend)
    const guests: readonly Buffer[] = [
      Buffer.from('GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n'),
      Buffer.alloc(100_000, 0xee),
      Buffer.from('ffffffff010000000000', 'hex'),
      encodeFrame('client-hello', Buffer.alloc(5000)),
      encodeFrame('message', Buffer.from('{"type":"status","id":1,"election":null}')),
      Buffer.concat([
        encodeFrame('client-hello', Buffer.from('{"protocol":2,"cluster":null,"role":"observer"}')),
        Buffer.alloc(64, 0xee),
      ]),
      // The frame is incomplete, so only the time-out for the rest ends the connection.
      encodeFrame('client-hello', Buffer.from('{"protocol":2,"cluster":null}')).subarray(0, 20),
    ]
    await Promise.all(
      guests.map(async (bytes) => {
        const socket = await stranger(peers['a'])
        const closed = new Promise((resolve) => socket.once('close', resolve))
        socket.write(bytes)
        await closed
      }),
    )
    expect(leadership.isValid()).toBe(true)
    const reported = backend.failures.filter(
      ({ error }) => Reflect.get(error as object, 'code') === 'PROTOCOL_ERROR',
    )
    expect(reported.map(({ during }) => during).toSorted()).toEqual(['frames of a client', 'handshakes'])
    for (const { error } of reported) expect(String(error)).toMatch(/127\.0\.0\.1(:\d+)?: /)
    await leadership.resign()
    expect((await lead(backend, 'another')).isValid()).toBe(true)
  })
})

test('a peer with another cluster id is refused, both sides show the reason in status(), and the leader stays', async () => {
  const { peers, all } = await trio()
  const [a, , c] = all as [RaftBackend, RaftBackend, RaftBackend]
  await c.close()
  const leadership = await lead(a)
  const foreign = await stage.peer(peers, 'c', { cluster: 'foreign', dataDir: stage.dataDir('foreign c') })

  const problemOf = async (asked: RaftBackend, of: string): Promise<string | undefined> => {
    const { answers } = await asked.status({ timeoutMs: 500 })
    const own = answers.find(({ cluster }) => cluster === asked.cluster)
    return own?.peers.find(({ id }) => id === of)?.problem ?? undefined
  }
  const theirs = await eventually('the foreign peer to say why', async () => {
    const problem = await problemOf(foreign, 'a')
    return problem?.includes('cluster') === true ? problem : undefined
  })
  // The cluster name is followed by a hash of the settings on which peers must agree.
  expect(theirs).toMatch(
    new RegExp(
      `^peer 'a' belongs to cluster '${a.cluster}', not to 'foreign~[0-9a-f]{8}'; every process needs the same \`cluster\``,
    ),
  )
  const ours = await eventually('our peer to say why', async () => {
    const problem = await problemOf(a, 'c')
    return problem?.includes('cluster') === true ? problem : undefined
  })
  expect(ours).toMatch(
    new RegExp(
      `^peer 'c' belongs to cluster 'foreign~[0-9a-f]{8}', not to '${a.cluster}'; every process needs the same \`cluster\``,
    ),
  )
  const { silent } = await a.status({ timeoutMs: 500 })
  expect(silent).toMatchObject([
    { peer: 'c', address: peers['c'], reason: expect.stringContaining("'foreign~") },
  ])
  expect(leadership.isValid()).toBe(true)
})

test('two new peers wait while one lacks the other in its list, and go on when it is stopped', async () => {
  const peers = await peerTable('a', 'b', 'c')
  // The longer lease leaves them time to meet, also on a busy machine.
  const b = await stage.peer(peers, 'b', { timing: 'default' })
  const a = await stage.peer({ a: peers['a'] ?? '' }, 'a', { timing: 'default' })
  const waitsFor = (asked: RaftBackend, rival: string) =>
    eventually(`the wait for ${rival}`, async () => {
      const view = JSON.stringify(await asked.status({ timeoutMs: 500 }))
      return view.includes(`met peer '${rival}' of another cluster`) || undefined
    })
  await Promise.all([waitsFor(a, 'b'), waitsFor(b, 'a')])
  await b.close()
  expect((await lead(a)).isValid()).toBe(true)
})

test('a client with other peers gets an error that names both clusters and the peer', async () => {
  const { peers } = await trio()
  const client = stage.backend({ peers: { a: peers['a'] ?? '', b: peers['b'] ?? '' } })
  const waiting = createElection({ name: 'billing', backend: client })
  const abort = new AbortController()
  const campaign = refusal(() => waiting.campaign({ signal: abort.signal }))
  const reported = await eventually('the client to be told', () => client.failures.at(0))
  expect(reported).toMatchObject({
    activity: 'connect',
    error: { code: 'BACKEND_UNAVAILABLE', kind: 'other-peer-list' },
  })
  expect(String(reported.error)).toMatch(
    /No peer accepts this process: .*\(peer 'a' belongs to cluster '[0-9a-f]+', not to '/,
  )
  abort.abort()
  expect((await campaign).code).toBe('CANCELLED')
  const { answers, silent } = await client.status({ timeoutMs: 300 })
  expect(answers).toEqual([])
  for (const { reason } of silent) expect(reason).toContain('belongs to cluster')
})

test('a peer whose table swaps two addresses gets an error that names the peer that answers', async () => {
  const peers = await peerTable('a', 'b', 'c')
  await stage.peer(peers, 'b', { cluster: 'x' })
  const swapped = { a: peers['a'] ?? '', b: peers['c'] ?? '', c: peers['b'] ?? '' }
  const a = await stage.peer(swapped, 'a', { cluster: 'x' })
  const reported = await eventually('a to be told', () => a.failures.at(0))
  expect(reported).toMatchObject({ during: 'connection to c', error: { code: 'NOT_A_PEER' } })
  expect(String(reported.error)).toContain("peer 'b' answers there, not 'c'; check the address of 'c'")
})

test('a second live process with the same candidate id is DUPLICATE_ID, with the age of the first one', async () => {
  const { peers, all } = await trio()
  await raftLeader(all[0] as RaftBackend)
  const first = await lead(stage.backend({ peers }), 'billing', 'worker')
  const error = await refusal(() => lead(stage.backend({ peers }), 'billing', 'worker'))
  expect(error).toMatchObject({
    code: 'DUPLICATE_ID',
    details: { id: 'worker', sinceMs: expect.any(Number) },
  })
  expect(error.message).toMatch(
    /'worker' is in use by another live process; give each process an id of its own/,
  )
  expect(first.isValid()).toBe(true)
  await first.resign()
})

test('a candidate that asks for another exclusivity than the election has is refused, and the error names both', async () => {
  const { peers, all } = await trio()
  const first = await lead(all[0] as RaftBackend)
  const other = createElection({ name: 'billing', backend: stage.backend({ peers }), exclusivity: 'token' })
  const error = await refusal(() => other.campaign())
  expect(error).toMatchObject({ code: 'INVALID_OPTIONS' })
  expect(error.message).toMatch(/(?=.*'?token'?)(?=.*'?time'?)/)
  expect(first.isValid()).toBe(true)
})

test('a second lease works, but not under the same explicit candidate id', async () => {
  const peers = await peerTable('a')
  const backend = await stage.peer(peers, 'a')
  const first = await createElection({ name: 'billing', backend, leaseMs: 500 }).campaign()
  const error = await refusal(() =>
    createElection({ name: 'mail', backend, leaseMs: 700, candidate: { id: 'a' } }).campaign(),
  )
  expect(error).toMatchObject({
    code: 'INVALID_OPTIONS',
    details: { option: 'leaseMs', value: 700, expected: '500' },
  })
  expect(error.message).toContain('use the same lease, or another candidate id')
  const other = createElection({ name: 'mail', backend, leaseMs: 700 })
  expect((await other.campaign()).isValid()).toBe(true)
  expect(first.isValid()).toBe(true)
})

test('a session that another process releases loses its leaderships, and the candidate campaigns again', async () => {
  const { peers, all } = await trio()
  const [a] = all as [RaftBackend]
  const [billing, mail] = ['billing', 'mail'].map((name) =>
    createElection({ name, backend: a, leaseMs: 5000 }),
  )
  if (billing === undefined || mail === undefined) throw new Error('two elections')
  const elsewhere = await lead(stage.backend({ peers }), 'mail', 'other')
  const first = await billing.campaign()
  const waiting = mail.campaign()
  const share = await a.share({ candidateId: 'a', leaseMs: 5000 }, {})
  const ticket = share.session.ticket?.() ?? { session: 'none' }

  const guard = stage.backend({ peers })
  expect(await guard.releaseSession?.(ticket, {})).toBe('released')
  expect(await first.lost).toBe('revoked')
  // The next request may reach a follower that has not applied the end yet.
  await expect.poll(() => guard.releaseSession?.(ticket, {}), { timeout: 30_000 }).toBe('gone')
  expect((await billing.campaign()).token).toBeGreaterThan(first.token)
  await elsewhere.resign()
  expect((await waiting).token).toBeGreaterThan(elsewhere.token)
  await Promise.all([share.leave({}), billing.close(), mail.close()])
})

test('a second campaign of one election in one process is refused while the first leads', async () => {
  const peers = await peerTable('a')
  const election = createElection({ name: 'billing', backend: await stage.peer(peers, 'a') })
  await election.campaign()
  const error = await refusal(() => election.campaign())
  expect(error).toMatchObject({ code: 'DUPLICATE_ID', details: { id: 'a' } })
})
