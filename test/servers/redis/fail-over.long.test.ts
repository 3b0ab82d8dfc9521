/** The master is replaced by its replica, which may lack the newest writes, because Redis replicates asynchronously. */
import { setTimeout as pause } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { createSentinel } from 'redis'
import { afterEach, expect, it, onTestFinished } from 'vitest'
import { redis, type RedisDatabase } from '../../../src/backends/redis.ts'
import { createElection, type Election } from '../../../src/election/election.ts'
import type { Leadership } from '../../../src/election/leadership/leadership.ts'
import { CandidateProcess, monotonicMs } from '../../chaos/candidate-process.ts'
import { judge } from '../../chaos/oracle.ts'
import { FaultProxy } from '../proxy.ts'
import { RedisServer } from '../redis.ts'

const leaseMs = 2000
const open: { close(): Promise<unknown> }[] = []
afterEach(async () => {
  for (const each of open.splice(0).toReversed()) await each.close()
})

async function keep<T extends { close(): Promise<unknown> }>(starting: Promise<T>): Promise<T> {
  const started = await starting
  open.push(started)
  return started
}

async function sentinelOf(master: RedisServer): Promise<RedisServer> {
  const sentinel = await keep(RedisServer.start(['--sentinel']))
  await sentinel.operator.call('SENTINEL', 'MONITOR', 'shop', ...master.address.split(':'), 1)
  return sentinel
}

/** Sentinel cannot demote a master with these arguments. */
const NEVER_DEMOTED = ['--rename-command', 'SLAVEOF', '', '--rename-command', 'REPLICAOF', '']

function failOver({ process, operator }: RedisServer): Promise<unknown> {
  return process.until(
    'a failover',
    async () => (await operator.call('SENTINEL', 'FAILOVER', 'shop')) === 'OK',
  )
}

/** On a busy machine the first attempt to connect may take too long, and unlike `campaign()`, `lead()` tries again. */
function untilLeading(election: Election): Promise<Leadership> {
  open.push(election)
  return new Promise((resolve, reject) => {
    election.lead((leadership) => (resolve(leadership), leadership.lost)).catch(reject)
  })
}

const nodeOf = ({ address }: RedisServer) => ({ host: '127.0.0.1', port: Number(address.split(':')[1]) })

/** The servers are killed at the end. */
function processes(database: string, ids: readonly string[]): readonly CandidateProcess[] {
  const backend = { module: 'mandate/redis', factory: 'redis', options: { database, leaseMs } }
  const candidates = ids.map((id) => new CandidateProcess({ id, election: 'billing', backend }))
  open.push({ close: () => Promise.all(candidates.map(end)) })
  return candidates
}

function end(candidate: CandidateProcess): Promise<unknown> {
  candidate.kill('SIGKILL')
  return candidate.ended
}

it.each([
  ['has the newest grant', false],
  ['lacks the newest grant', true],
])(
  'a promoted replica that %s elects nobody for one lease, and then with a greater token',
  async (_, isBehind) => {
    const master = await keep(RedisServer.start())
    const link = await keep(FaultProxy.to(master.address))
    const replica = await keep(RedisServer.replicaOf(link.address))
    const address = await keep(FaultProxy.to(master.address))
    const candidates = processes(`redis://${address.address}`, ['a', 'b', 'c'])
    const next = (since = 0) => Promise.race(candidates.map((each) => each.leadership(since)))
    const first = await next()
    if (isBehind) link.blackHole()
    candidates.find(({ leads }) => leads !== undefined)?.close()
    const lost = await next(first.at + 1)
    await master.process.kill('SIGKILL')
    // The replica knows this leader, which could go on.
    const leader = candidates.find(({ leads }) => leads?.token === lost.token)
    if (!isBehind && leader !== undefined) await end(leader)
    const promotedAt = monotonicMs()
    await replica.operator.replicaof('NO', 'ONE')
    address.redirect(replica.address)
    const { at, token } = await next(promotedAt)
    expect(at).toBeGreaterThan(promotedAt + leaseMs)
    expect(BigInt(token)).toBeGreaterThan(BigInt(lost.token))
    expect(judge(candidates)).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
  },
)

it('finds the new master if the old one became a replica and keeps its connections', async () => {
  const master = await keep(RedisServer.start())
  const replica = await keep(RedisServer.replicaOf(master.address))
  const address = await keep(FaultProxy.to(master.address))
  const backend = redis({
    database: `redis://${address.address}`,
    leaseMs,
    onBackgroundFailure: () => undefined,
  })
  const election = createElection({ name: 'billing', backend, candidate: { id: 'a' } })
  open.push(backend, election)
  const first = await election.campaign()
  address.redirect(replica.address, { keepsOpen: true })
  await replica.operator.replicaof('NO', 'ONE')
  await master.operator.replicaof(...(replica.address.split(':') as [string, string]))
  await first.resign()
  expect((await election.campaign()).token).toBeGreaterThan(first.token)
})

it('finds the new master if the old one has lost its replica, and refuses writes for that', async () => {
  const master = await keep(RedisServer.start())
  const replica = await keep(RedisServer.replicaOf(master.address))
  const address = await keep(FaultProxy.to(master.address))
  const backend = redis({
    database: `redis://${address.address}`,
    leaseMs,
    onBackgroundFailure: () => undefined,
  })
  const election = createElection({ name: 'billing', backend })
  open.push(backend, election)
  const first = await election.campaign()
  void election.observe()[Symbol.asyncIterator]().next()
  address.redirect(replica.address, { keepsOpen: true })
  await replica.operator.replicaof('NO', 'ONE')
  await master.operator.config('SET', 'min-replicas-to-write', '2')
  await first.resign()
  const token = await new Promise<bigint>((resolve) => {
    election.lead(async (leadership) => resolve(leadership.token)).catch(() => undefined)
  })
  expect(token).toBeGreaterThan(first.token)
})

it('follows a planned failover of Sentinel while the old master still takes writes', async () => {
  const master = await keep(RedisServer.start(NEVER_DEMOTED))
  const replica = await keep(RedisServer.replicaOf(master.address))
  const sentinel = await sentinelOf(master)
  const database = new Redis({ sentinels: [nodeOf(sentinel)], name: 'shop', lazyConnect: true })
  const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
  const election = createElection({ name: 'billing', backend })
  open.push(backend)
  await untilLeading(election)
  void election.observe()[Symbol.asyncIterator]().next()
  // As at a restart of the sentinel.
  const listeners = () => sentinel.operator.client('LIST', 'TYPE', 'PUBSUB')
  await expect.poll(listeners, { timeout: 30_000 }).not.toBe('')
  await sentinel.operator.client('KILL', 'TYPE', 'PUBSUB')
  await expect.poll(listeners, { timeout: 30_000 }).not.toBe('')
  await failOver(sentinel)
  await replica.process.until('the backend', async () =>
    String(await replica.operator.client('LIST')).includes('name=mandate'),
  )
  expect(await master.operator.info('replication')).toContain('role:master')
})

it.each([
  [['-subscribe'], true],
  [['resetchannels'], true],
  [['resetchannels', '&+switch-master'], true],
  [['resetchannels', '&+switch-master', '&+promoted-slave'], false],
])('with the rules %j for the user of the sentinels, it warns: %s', async (rules, warns) => {
  const sentinel = await sentinelOf(await keep(RedisServer.start()))
  await sentinel.operator.call('ACL', 'SETUSER', 'app', 'on', '>pw', '+@all', ...rules)
  const user = { sentinelUsername: 'app', sentinelPassword: 'pw' }
  const database = new Redis({ sentinels: [nodeOf(sentinel)], name: 'shop', lazyConnect: true, ...user })
  const warnings: string[] = []
  const backend = redis({
    database,
    leaseMs,
    onBackgroundFailure: ({ error }) => void warnings.push(String(error)),
  })
  open.push(backend)
  await untilLeading(createElection({ name: 'billing', backend }))
  const isWarned = () => warnings.some((text) => text.includes('refuses SUBSCRIBE'))
  await expect.poll(isWarned, { timeout: 30_000 }).toBe(warns)
})

it('listens to a sentinel that starts after the client has given up on it', async () => {
  const master = await keep(RedisServer.start())
  const [first, late] = [await sentinelOf(master), await sentinelOf(master)]
  const proxy = await keep(FaultProxy.to(late.address))
  await proxy.refuse()
  const sentinels = [nodeOf(first), { host: '127.0.0.1', port: proxy.port }]
  const backend = redis({
    database: new Redis({ sentinels, name: 'shop', lazyConnect: true, updateSentinels: false }),
  })
  open.push(backend)
  // The client makes 20 attempts, two a second.
  const [leadership] = await Promise.all([
    untilLeading(createElection({ name: 'billing', backend })),
    pause(12_000),
  ])
  await proxy.heal()
  await expect.poll(() => late.operator.client('LIST', 'TYPE', 'PUBSUB'), { timeout: 30_000 }).not.toBe('')
  expect(leadership.isValid()).toBe(true)
})

it.each(['ioredis', 'redis'])(
  'a leader on %s stops when the only sentinel that runs refuses its password',
  async (client) => {
    const sentinel = await sentinelOf(await keep(RedisServer.start()))
    await sentinel.operator.call('ACL', 'SETUSER', 'app', 'on', '>old', '+@all', 'allchannels')
    const user = { sentinelUsername: 'app', sentinelPassword: 'old' }
    const sentinels = [nodeOf(sentinel), { host: '127.0.0.1', port: 1 }]
    const sentinelClientOptions = { username: 'app', password: 'old' }
    const database =
      client === 'ioredis'
        ? new Redis({ sentinels, name: 'shop', lazyConnect: true, ...user })
        : createSentinel({ name: 'shop', sentinelRootNodes: sentinels, sentinelClientOptions })
    const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
    open.push(backend)
    const leadership = await untilLeading(createElection({ name: 'billing', backend }))
    await sentinel.operator.call('ACL', 'SETUSER', 'app', 'resetpass', '>new')
    await sentinel.operator.client('KILL', 'USER', 'app')
    await expect.poll(() => leadership.isValid(), { timeout: 30_000 }).toBe(false)
  },
)

it('elects nobody on a replica that takes writes', async () => {
  const replica = await keep(
    RedisServer.start(['--replicaof', '127.0.0.1', '1', '--replica-read-only', 'no']),
  )
  const backend = redis({ database: `redis://${replica.address}`, leaseMs })
  open.push(backend)
  await expect(createElection({ name: 'billing', backend }).campaign()).rejects.toThrow(
    'this server is a replica',
  )
})

it('closes the connections that it opened with a sentinel of redis', async () => {
  const master = await keep(RedisServer.start())
  const sentinelRootNodes = [nodeOf(await sentinelOf(master))]
  const database = createSentinel({ name: 'shop', sentinelRootNodes, nodeClientOptions: { name: 'ours' } })
  const election = createElection({ name: 'billing', backend: redis({ database, leaseMs }) })
  const isConnected = async (): Promise<boolean> =>
    String(await master.operator.client('LIST')).includes('name=ours')
  await untilLeading(election)
  expect(await isConnected()).toBe(true)
  await election.close()
  await master.process.until('left alone', async () => !(await isConnected()))
})

/** An election on a sentinel of `redis`, whose first and last root nodes refuse connections. */
async function amongDeadSentinels(sentinel: RedisServer, more: object = {}) {
  const dead = await keep(FaultProxy.to(sentinel.address))
  await dead.refuse()
  const node = { host: '127.0.0.1', port: dead.port }
  const sentinelRootNodes = [node, nodeOf(sentinel), node]
  const database = createSentinel({ name: 'shop', sentinelRootNodes, ...more })
  const backend = redis({ database, onBackgroundFailure: () => undefined })
  open.push(backend)
  return createElection({ name: 'billing', backend })
}

it('a sentinel of redis elects a leader while the first sentinel is dead', async () => {
  const warnings: string[] = []
  const warned = ({ name }: Error): void => void warnings.push(name)
  process.on('warning', warned)
  onTestFinished(() => void process.off('warning', warned))
  const election = await amongDeadSentinels(await sentinelOf(await keep(RedisServer.start())))
  void election.lead(({ lost }) => lost)
  open.push(election)
  await expect.poll(() => election.isLeader, { timeout: 45_000 }).toBe(true)
  // The new server elected nobody for 10 s, in which the dead sentinels were dialled 20 times.
  expect(warnings).not.toContain('MaxListenersExceededWarning')
})

it('a sentinel of redis leaves the old master if its own sentinel is silent during a failover', async () => {
  const master = await keep(RedisServer.start(NEVER_DEMOTED))
  const replica = await keep(RedisServer.replicaOf(master.address))
  const [first, second] = [await sentinelOf(master), await sentinelOf(master)]
  const silent = await keep(FaultProxy.to(first.address))
  const database = createSentinel({
    name: 'shop',
    sentinelRootNodes: [
      { host: '127.0.0.1', port: silent.port },
      { host: 'second', port: 1 },
    ],
    nodeAddressMap: { 'second:1': nodeOf(second) },
    nodeClientOptions: { name: 'ours' },
  })
  const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
  const election = createElection({ name: 'billing', backend })
  open.push(backend, election)
  void election.lead(({ lost }) => lost)
  await expect.poll(() => election.isLeader, { timeout: 45_000 }).toBe(true)
  await expect.poll(() => second.operator.client('LIST'), { timeout: 30_000 }).toContain(' sub=2 ')
  silent.blackHole()
  await failOver(second)
  await expect.poll(() => replica.operator.client('LIST'), { timeout: 30_000 }).toContain('name=ours')
  expect(await master.operator.client('LIST')).not.toContain('name=ours')
  await election.close()
  await backend.close()
  await expect.poll(() => second.operator.client('LIST', 'TYPE', 'PUBSUB'), { timeout: 30_000 }).toBe('')
})

const login = { username: 'app', password: 'wrong' }
it.each([
  [{ nodeClientOptions: login }, 'rejects the credentials: WRONGPASS'],
  [{ sentinelClientOptions: login }, 'rejects the credentials: All sentinels'],
  [{ name: 'other' }, 'check the name'],
])('a sentinel of redis with %j does not blame a dead sentinel', async (more, output) => {
  const election = await amongDeadSentinels(await sentinelOf(await keep(RedisServer.start())), more)
  await expect(election.campaign()).rejects.toThrow(output)
})

it('a server that starts without its data elects no leader while an earlier one may be alive', async () => {
  const server = await keep(RedisServer.start(['--appendonly', 'no']))
  const former = processes(server.url, ['a'])
  await former[0]?.leadership()
  former[0]?.stop()
  await server.restart()
  const next = processes(server.url, ['b'])
  await next[0]?.leadership()
  former[0]?.cont()
  await new Promise((resolve) => setTimeout(resolve, leaseMs / 2))
  expect(judge([...former, ...next])).toMatchObject({ overlapMs: 0, tokenRegressions: 0 })
})

it('elects no leader for the longest lease of a known session', async () => {
  const server = await keep(RedisServer.start())
  const longMs = 3000
  const candidate = (id: string, lease?: number) => {
    const backend = redis({ database: server.url, leaseMs: 500, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend, candidate: { id }, leaseMs: lease })
    open.push(backend, election)
    return { backend, election }
  }
  const [{ election: first }, second] = [candidate('a'), candidate('b', longMs)]
  await first.campaign()
  // A campaign rejects if the server goes away while its session opens.
  await second.backend.share({ candidateId: 'b', leaseMs: longMs }, {})
  const next = second.election.campaign()
  // `restart` may resolve a second after the server answers, because its client pauses while Redis reads its file.
  const restartedAt = performance.now()
  await server.restart()
  await first.close()
  await next
  expect(performance.now() - restartedAt).toBeGreaterThan(longMs * 0.9)
})

it('lets a candidate wait for its own lease after a start without data, whoever came first', async () => {
  const startedAt = performance.now()
  const server = await keep(RedisServer.start(['--appendonly', 'no']))
  const [first, second] = [500, 4000].map((lease) => {
    const backend = redis({ database: server.url, leaseMs: 500 })
    const election = createElection({ name: `of-${lease}`, backend, leaseMs: lease })
    open.push(backend, election)
    return election
  })
  await first?.campaign()
  await second?.campaign()
  expect(performance.now() - startedAt).toBeGreaterThan(4000)
})

it('frees a released election if the server lacks the release', async () => {
  const server = await keep(RedisServer.start())
  const backend = redis({ database: server.url, leaseMs, onBackgroundFailure: () => undefined })
  const [kept, released] = ['kept', 'released'].map((name) => createElection({ name, backend }))
  const next = createElection({ name: 'released', backend: redis({ database: server.url, leaseMs }) })
  open.push(...[kept, released, next].filter((each) => each !== undefined))
  await kept?.campaign()
  const leadership = await released?.campaign()
  const key = '{mandate}:election:released'
  const held = await server.operator.hgetall(key)
  await leadership?.resign()
  await server.operator.hset(key, { ...held, token: `${BigInt(held['token'] ?? 0) - 1n}` })
  await server.restart()
  expect((await next.campaign()).token).toBeGreaterThan(leadership?.token ?? 0n)
})

it.each(['ioredis', 'redis'])(
  'the first campaign with %s passes a silent sentinel, and keeps the keyPrefix',
  async (client) => {
    const master = await keep(RedisServer.start())
    const sentinel = await sentinelOf(master)
    const silent = await keep(FaultProxy.to(sentinel.address))
    silent.blackHole()
    const sentinels = [{ host: '127.0.0.1', port: silent.port }, nodeOf(sentinel)]
    const common = { name: 'shop', keyPrefix: 'app:' }
    const database =
      client === 'ioredis'
        ? new Redis({ ...common, sentinels, lazyConnect: true })
        : createSentinel({ ...common, sentinelRootNodes: sentinels })
    const backend = redis({ database, onBackgroundFailure: () => undefined })
    open.push(backend)
    await createElection({ name: 'billing', backend }).campaign()
    expect(await master.operator.exists('app:{mandate}:election:billing')).toBe(1)
  },
)

it.each([
  ['ioredis', 'refuse'],
  ['ioredis', 'blackHole'],
  ['redis', 'refuse'],
  ['redis', 'blackHole'],
] as const)(
  'a leader on %s that misses a failover (%s) stops before its successor wins',
  async (client, cut) => {
    const master = await keep(RedisServer.start(NEVER_DEMOTED))
    const replica = await keep(RedisServer.replicaOf(master.address))
    const sentinel = await sentinelOf(master)
    const link = await keep(FaultProxy.to(sentinel.address))
    const sentinels = [{ host: '127.0.0.1', port: link.port }]
    const candidate = (id: string, database: RedisDatabase) => {
      const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
      const election = createElection({ name: 'billing', backend, candidate: { id } })
      open.push(backend, election)
      void election.lead(({ lost }) => lost)
      return election
    }
    const first = candidate(
      'a',
      client === 'ioredis'
        ? new Redis({ name: 'shop', sentinels, lazyConnect: true })
        : createSentinel({ name: 'shop', sentinelRootNodes: sentinels }),
    )
    await expect.poll(() => first.isLeader, { timeout: 45_000 }).toBe(true)
    await link[cut]()
    await failOver(sentinel)
    const state = async () => String(await sentinel.operator.call('SENTINEL', 'MASTER', 'shop'))
    await expect.poll(state, { timeout: 30_000 }).toContain(`port,${nodeOf(replica).port},`)
    const second = candidate('b', `redis://${replica.address}`)
    await expect.poll(() => second.isLeader, { timeout: 45_000 }).toBe(true)
    expect(first.isLeader).toBe(false)
    await link.heal()
    await second.close()
    const holder = () => replica.operator.hget('{mandate}:election:billing', 'holder')
    await expect.poll(holder, { timeout: 45_000 }).toBe('a')
  },
)

it.each(['ioredis', 'redis'])(
  '%s leaves the old master before the other replicas follow the new one',
  async (client) => {
    const master = await keep(RedisServer.start(NEVER_DEMOTED))
    await keep(RedisServer.replicaOf(master.address))
    // Sentinel waits three minutes for this one.
    await keep(RedisServer.replicaOf(master.address, [...NEVER_DEMOTED, '--replica-priority', '0']))
    const sentinel = await sentinelOf(master)
    const sentinels = [nodeOf(sentinel)]
    const database =
      client === 'ioredis'
        ? new Redis({ name: 'shop', sentinels, lazyConnect: true })
        : createSentinel({
            name: 'shop',
            sentinelRootNodes: sentinels,
            nodeClientOptions: { name: 'mandate' },
          })
    const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
    const election = createElection({ name: 'billing', backend })
    open.push(backend, election)
    void election.lead(({ lost }) => lost)
    await expect.poll(() => election.isLeader, { timeout: 45_000 }).toBe(true)
    await failOver(sentinel)
    await expect.poll(() => master.operator.client('LIST'), { timeout: 30_000 }).not.toContain('name=mandate')
    expect(String(await sentinel.operator.call('SENTINEL', 'MASTER', 'shop'))).toContain(
      'failover_in_progress',
    )
  },
)

it('leaves the old master if a failover ends before ioredis listens to the sentinel', async () => {
  const master = await keep(RedisServer.start(NEVER_DEMOTED))
  const replica = await keep(RedisServer.replicaOf(master.address))
  const sentinel = await sentinelOf(master)
  await failOver(sentinel)
  const state = () => sentinel.operator.info('sentinel')
  await expect.poll(state, { timeout: 30_000 }).toContain(`address=${replica.address}`)
  // The first look-up gets the answer from before the failover.
  let lookUps = 0
  const natMap = (address: string) => (address === replica.address && lookUps++ === 0 ? nodeOf(master) : null)
  const database = new Redis({ sentinels: [nodeOf(sentinel)], name: 'shop', lazyConnect: true, natMap })
  const backend = redis({ database, leaseMs, onBackgroundFailure: () => undefined })
  const election = createElection({ name: 'billing', backend })
  open.push(backend, election)
  void election.lead(({ lost }) => lost)
  await expect.poll(() => election.isLeader, { timeout: 45_000 }).toBe(true)
  expect(await master.operator.keys('*')).toEqual([])
})
