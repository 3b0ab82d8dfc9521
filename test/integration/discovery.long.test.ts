import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createElection, type Election } from '../../src/index.ts'
import { raft, type DiscoveryOptions, type RaftBackend } from '../../src/backends/raft.ts'
import { eventually, Loopback, peerTable } from './loopback.ts'

let stage: Loopback
let addresses: string[]
beforeEach(async () => {
  stage = new Loopback()
  addresses = Object.values(await peerTable('a', 'b', 'c', 'd'))
})
afterEach(() => stage.close())

async function start(
  self: string,
  listen: string,
  options: Partial<DiscoveryOptions> = {},
): Promise<RaftBackend> {
  const discover = (): readonly string[] => addresses
  const common = {
    discover,
    cluster: 'billing',
    timing: 'fast',
    onBackgroundFailure: () => undefined,
  } as const
  const backend = raft({ ...common, expect: 3, bootstrap: 'auto', self, listen, ...options })
  stage.atEnd(() => backend.close())
  await backend.start()
  return backend
}

const clusterOf = (backend: RaftBackend): Promise<readonly string[]> =>
  eventually('a cluster with a quorum', async () => {
    const { answers } = await backend.status({ timeoutMs: 500 })
    return answers.some(({ quorum }) => quorum) ? answers.map(({ peer }) => peer) : undefined
  })

const voteOf = (id: string, asked: RaftBackend): Promise<unknown> =>
  eventually(
    `the vote of ${id}`,
    async () => (await asked.status()).answers.find(({ peer, quorum }) => peer === id && quorum),
    { everyMs: 100 },
  )

const votersAre = (ids: readonly string[], asked: RaftBackend): Promise<unknown> =>
  eventually(
    `the voters ${ids.join()}`,
    () => Object.keys(asked.peers).toSorted().join() === ids.join() || undefined,
  )

it('three replicas found a cluster, a fourth one and a client campaign in it, and a member comes back elsewhere', async () => {
  const [first = '', second = '', third = '', fourth = ''] = addresses
  addresses = [first, second, third]
  const disk = (id: string) => ({ dataDir: stage.dataDir(id) })
  const foreign = join(stage.dataDir('a'), 'cluster-backups')
  mkdirSync(foreign, { recursive: true })
  const a = await start('a', first, disk('a'))
  const b = await start('b', second, disk('b'))
  expect((await b.status()).answers.map(({ quorum }) => quorum)).toEqual([false, false])
  const c = await start('c', third, disk('c'))
  await clusterOf(a)
  expect(Object.keys(a.peers).toSorted()).toEqual(['a', 'b', 'c'])

  expect(existsSync(foreign)).toBe(true)

  const client = raft({ discover: () => addresses, cluster: 'billing', timing: 'fast' })
  const election = createElection({ name: 'job', backend: client })
  stage.atEnd(() => election.close())
  // A command asks as soon as it has started.
  expect(await election.current()).toMatchObject({ type: 'vacant' })
  const { token } = await election.campaign()
  expect(token).toBeGreaterThan(BigInt(Date.now() - 60_000) * 1000n)

  await c.close()
  addresses = [first, second, fourth]
  const moved = await start('c', fourth, disk('c'))
  await voteOf('c', moved)
  await eventually('the others to find it', async () => {
    const { answers } = await a.status({ timeoutMs: 500 })
    return answers.find(({ peer }) => peer === 'c')
  })
  await votersAre(['a', 'b', 'c'], a)
  expect(a.peers).toMatchObject({ c: fourth })
  addresses.push(third)
  const d = await start('d', third)
  await clusterOf(d)
  expect(Object.keys(d.peers).toSorted()).toEqual(['a', 'b', 'c'])
})

it('scaled from three replicas to one and back, the cluster and its tokens continue', async () => {
  const [first = '', second = '', third = ''] = addresses
  addresses = [first, second, third]
  const replicas = await Promise.all(addresses.map((address, index) => start(`r${index}`, address)))
  const lead = async (backend: RaftBackend): Promise<bigint> => {
    const election = createElection({ name: 'job', backend })
    const { token } = await election.campaign()
    await election.close()
    return token
  }
  const [survivor, ...others] = replicas as [RaftBackend, RaftBackend, RaftBackend]
  await survivor.start()
  const before = await lead(survivor)
  for (const other of others) await other.close()
  expect(await clusterOf(survivor)).toEqual(['r0'])
  await Promise.all([start('r3', second), start('r4', third)])
  await votersAre(['r0', 'r3', 'r4'], survivor)
  expect(Number((await lead(survivor)) - before)).toSatisfy((step: number) => step > 0 && step < 1000)
})

it('a replica whose log was removed is another one', async () => {
  const [first = ''] = addresses
  addresses = [first]
  const options = { dataDir: stage.dataDir('a'), expect: 1 }
  const before = await start('a', first, options)
  await clusterOf(before)
  await before.close()
  const restarted = await start('a', first, options)
  const cluster = async (backend: RaftBackend) => (
    await clusterOf(backend),
    (await backend.status()).answers[0]?.cluster
  )
  expect(await cluster(restarted)).toBe('billing')
  await restarted.close()
  rmSync(stage.dataDir('a'), { recursive: true })
  expect(await clusterOf(await start('a', first, options))).toEqual(['a'])
})

it('refuses leases that the next cluster would not wait for, so that no two leaders are valid', async () => {
  addresses = addresses.slice(0, 3)
  const startAll = (round: string): Promise<RaftBackend[]> =>
    Promise.all(addresses.map((address, index) => start(`r${index}-${round}`, address)))
  const electionWith = (backend: RaftBackend, leaseMs: number): Election => {
    const election = createElection({ name: 'job', backend, leaseMs, exclusivity: 'time' })
    stage.atEnd(() => election.close())
    return election
  }
  const replicas = await startAll('before')
  const client = raft({ discover: () => addresses, cluster: 'billing', onBackgroundFailure: () => undefined })
  const refusal = expect.objectContaining({
    code: 'LIMIT_EXCEEDED',
    message: expect.stringMatching(/3001 ms.* at most 3000; .* timing.leaseMs of 3001/),
  })
  for (const backend of [client, ...replicas.slice(0, 1)])
    await expect(electionWith(backend, 3001).campaign()).rejects.toEqual(refusal)
  const first = await electionWith(client, 3000).campaign()
  await Promise.all(replicas.map((replica) => replica.close()))
  expect(first.isValid()).toBe(true)
  const [next] = (await startAll('after')) as [RaftBackend]
  const second = await electionWith(next, 3000).campaign()
  expect([first.isValid(), second.isValid()]).toEqual([false, true])
})

it('clients find voters that have all moved: one that was there before, and a new one', async () => {
  const [first = '', second = '', third = '', fourth = ''] = addresses
  const startAt = (...at: readonly string[]): Promise<RaftBackend[]> => {
    addresses = [...at]
    return Promise.all(
      at.map((address, id) => start(`r${id}`, address, { dataDir: stage.dataDir(`r${id}`) })),
    )
  }
  const lead = async (client: RaftBackend): Promise<void> => {
    const election = createElection({ name: 'job', backend: client })
    await election.campaign()
    await election.close()
  }
  const client = (): RaftBackend => {
    const backend = raft({
      discover: () => addresses,
      cluster: 'billing',
      onBackgroundFailure: () => undefined,
    })
    stage.atEnd(() => backend.close())
    return backend
  }
  const before = await startAt(first, second, third)
  const old = client()
  await old.start()
  await lead(old)
  await Promise.all(before.map((replica) => replica.close()))
  const [another = '', last = ''] = Object.values(await peerTable('e', 'f'))
  await startAt(fourth, another, last)
  await Promise.all([lead(client()), lead(old)])
})

it('two voters without disks that stop together leave their cluster running', async () => {
  addresses = Object.values(await peerTable('a', 'b', 'c', 'd', 'e'))
  const startAt = (index: number) => start(`r${index}`, addresses[index] ?? '')
  const [staying, ...leaving] = await Promise.all([startAt(0), startAt(1), startAt(2)])
  await clusterOf(staying)
  await Promise.all([startAt(3), startAt(4)])
  const election = createElection({ name: 'job', backend: staying })
  stage.atEnd(() => election.close())
  const before = await election.campaign()
  await before.resign()
  await Promise.all(leaving.map((each) => each.close()))
  // A new cluster takes its first token from the clock, in microseconds. So the token would jump.
  expect((await election.campaign()).token - before.token).toBeLessThan(1_000_000n)
})

it('new replicas bring their expect and their longer lease into force, although `discover` does not name them', async () => {
  const [first = '', second = '', third = ''] = addresses
  addresses = [first]
  const a = await start('a', first, { expect: 1 })
  await a.ready()
  const timing = { leaseMs: 5000 }
  await Promise.all([start('b', second, { timing }), start('c', third, { timing })])
  await votersAre(['a', 'b', 'c'], a)
  const backend = raft({ discover: () => addresses, cluster: 'billing', timing })
  stage.atEnd(() => backend.close())
  expect((await createElection({ name: 'job', backend }).campaign()).isValid()).toBe(true)
})

it('memos move with the votes, when the only voter stops as soon as its successor is ready', async () => {
  const options = { signal: new AbortController().signal }
  let voter = await start('r0', addresses[0]!, { expect: 1 })
  await voter.ready()
  await voter.memo!.write('jobs', { from: null, to: 'ran today', token: 1n }, options)
  for (const index of [1, 2]) {
    const next = await start(`r${index}`, addresses[index]!, { expect: 1 })
    await next.ready()
    await voter.close()
    voter = next
  }
  expect(await clusterOf(voter)).toEqual(['r2'])
  expect(await voter.memo!.read('jobs', options)).toBe('ran today')
})

it('ready() waits while there is no cluster, until it is cancelled or the backend closes', async () => {
  const alone = await start('a', addresses[0]!)
  await expect(alone.ready({ signal: AbortSignal.timeout(300) })).rejects.toMatchObject({ code: 'CANCELLED' })
  const outcome = alone.ready().catch((error: unknown) => error)
  await alone.close()
  expect(await outcome).toMatchObject({ code: 'CLOSED' })
})

it('a spare takes over a vote while look-ups fail, although no voter has looked it up', async () => {
  let isDown = false
  const failures: string[] = []
  const discover = (): readonly string[] => {
    if (isDown) throw new Error('no DNS server')
    return addresses
  }
  const ofVoters = { discover: () => discover().slice(0, 3) }
  const [a, b] = await Promise.all(addresses.slice(0, 3).map((at, id) => start(`r${id}`, at, ofVoters)))
  await clusterOf(a!)
  const spare = await start('spare', addresses[3]!, {
    discover,
    onBackgroundFailure: ({ error }) => void failures.push(String(error)),
  })
  await spare.ready()
  isDown = true
  await b!.close()
  await voteOf('spare', a!)
  await eventually('the report', () => failures.find((text) => text.includes('no DNS server')))
})

it('a spare takes over a vote although another cluster has the address of that voter', async () => {
  const [first = '', second = '', third = '', fourth = ''] = addresses
  const voters = [first, second, third].map((at, id) =>
    start(`r${id}`, at, { dataDir: stage.dataDir(`r${id}`) }),
  )
  const [gone, left] = await Promise.all(voters)
  await clusterOf(left!)
  await clusterOf(await start('spare', fourth))
  await gone!.close()
  addresses = [second, third, fourth]
  await start('stranger', first, { cluster: 'other', discover: [first], expect: 1 })
  await voteOf('spare', left!)
})
