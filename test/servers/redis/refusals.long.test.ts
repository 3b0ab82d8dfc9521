/** The errors for Redis' refusals. */
import { readFileSync } from 'node:fs'
import { Redis } from 'ioredis'
import OldestRedis from 'ioredis-oldest'
import { createClient } from 'redis'
import { createClient as createOldestClient } from 'redis-oldest'
import { afterEach, expect, it } from 'vitest'
import type { Backend, BackgroundFailure } from '../../../src/contract/backend.ts'
import { redis, type RedisDatabase } from '../../../src/backends/redis.ts'
import { storeChecks } from '../../../src/cli/commands/doctor/store.ts'
import { createElection } from '../../../src/election/election.ts'
import { createJobs } from '../../../src/jobs/index.ts'
import { eventually } from '../../integration/loopback.ts'
import { rewritingProxy } from '../hosted-profile.ts'
import { RedisServer } from '../redis.ts'

const open: { close(): Promise<unknown> }[] = []
afterEach(async () => {
  for (const each of open.splice(0).toReversed()) await each.close()
})

async function serverWith(...options: string[]): Promise<RedisServer> {
  const server = await RedisServer.start(options)
  open.push(server)
  return server
}

const failures: BackgroundFailure[] = []

function backendAt(database: RedisDatabase, leaseMs?: number): Backend {
  failures.length = 0
  const backend = redis({ database, leaseMs, onBackgroundFailure: (failure) => failures.push(failure) })
  open.push(backend)
  return backend
}

const campaignAt = (database: string) =>
  createElection({ name: 'billing', backend: backendAt(database), candidate: { id: 'a' } }).campaign()

it('names the missing rights of a user, and needs no others', async () => {
  const server = await serverWith()
  const refused = `redis://poor:secret@${server.address}`
  await server.operator.call(
    'ACL',
    'SETUSER',
    'poor',
    'on',
    '>secret',
    '~*',
    '+@connection',
    '+info',
    '+eval',
  )
  const error = await campaignAt(refused).catch((reason: unknown) => reason)
  expect(error).toMatchObject({ code: 'FORBIDDEN' })
  const rights = /`(.*)`/.exec((error as Error).message)?.[1]?.split(' ') ?? []
  expect(rights).toContain('+eval')
  await server.operator.call('ACL', 'SETUSER', 'enough', 'on', '>secret', ...rights)
  await expect(campaignAt(`redis://enough:secret@${server.address}`)).resolves.toBeDefined()
})

it.each([
  ['a wrong password', 'redis://:wrong@'],
  ['no password', 'redis://'],
])('refuses %s with UNAUTHORIZED', async (_, login) => {
  const server = await serverWith()
  await server.operator.config('SET', 'requirepass', 'right')
  await expect(campaignAt(`${login}${server.address}`)).rejects.toMatchObject({ code: 'UNAUTHORIZED' })
})

it('reports a replica, which elects no leader', async () => {
  const master = await serverWith()
  const replica = await RedisServer.replicaOf(master.address)
  open.push(replica)
  await expect(campaignAt(replica.url)).rejects.toThrow(/this server is a replica/)
})

it('reports that a node of a cluster needs another client', async () => {
  const flags = ['--cluster-enabled', 'yes', '--cluster-require-full-coverage', 'no']
  const [node, other] = [await serverWith(...flags), await serverWith(...flags)]
  const slot = await node.operator.cluster('KEYSLOT', '{mandate}')
  await other.operator.cluster('ADDSLOTS', slot)
  await node.operator.cluster('ADDSLOTS', slot === 0 ? 1 : 0)
  await node.operator.cluster('MEET', ...(other.address.split(':') as [string, string]), other.bus)
  await node.process.until('in the cluster', async () => {
    const answer = await node.operator.get('{mandate}').catch(String)
    return String(answer).includes('MOVED')
  })
  await expect(campaignAt(node.url)).rejects.toThrow(/MOVED.*Cluster/)
})

type Selecting = { select(db: number): Promise<unknown>; quit(): Promise<unknown> }

const leadOnce = (backend: Backend) => createElection({ name: 'billing', backend }).lead(() => 'led')

it('refuses a policy that evicts its keys at startup, unless the risk is accepted', async () => {
  const server = await serverWith('--maxmemory-policy', 'allkeys-lru')
  const started = backendAt(server.url, 500)
  expect(await leadOnce(started), 'without a limit nothing is evicted').toBe('led')
  await server.operator.config('SET', 'maxmemory', '50mb')
  await server.operator.call('CLIENT', 'KILL', 'TYPE', 'normal')
  expect(await leadOnce(started)).toBe('led')

  const refusal = { code: 'INVALID_OPTIONS', details: { option: 'acceptEviction' } }
  const backend = backendAt(server.url, 500)
  await expect(leadOnce(backend)).rejects.toMatchObject(refusal)
  const jobs = createJobs({ name: 'jobs', backend, logger: false })
  open.push(jobs)
  await expect(jobs.run('invoices', Date.now(), () => 'ran')).rejects.toMatchObject(refusal)
  await expect(backend.listElections!()).resolves.toBeDefined()

  expect(await leadOnce(backendAt(`${server.url}?accept-eviction=true`, 500))).toBe('led')
  const accepting = redis({ database: server.url, leaseMs: 500, acceptEviction: true })
  open.push(accepting)
  expect(await leadOnce(accepting)).toBe('led')
})

it.each<[string, (url: string) => Promise<RedisDatabase & Selecting>]>([
  ['ioredis', async (url) => new Redis(url)],
  ['ioredis 5.0', async (url) => new (OldestRedis as unknown as typeof Redis)(url)],
  ['redis', (url) => createClient({ url }).connect()],
  ['redis 4.7', (url) => createOldestClient({ url }).connect()],
])('refuses a client of %s that has selected another database than its options name', async (_, connect) => {
  const database = await connect(`${(await serverWith()).url}/1`)
  open.push({ close: () => database.quit() })
  await database.select(2)
  const backend = backendAt(database, 500)
  await expect(leadOnce(backend)).rejects.toThrow(/selected database 2, .* in database 1/)
  await database.select(1)
  expect(await leadOnce(backend)).toBe('led')
})

it("notices a selected database with the manual's ACL", async () => {
  const server = await serverWith()
  const [, rights = ''] =
    /^ACL SETUSER billing (.*)$/m.exec(readFileSync('docs/backends/redis.md', 'utf8')) ?? []
  await server.operator.call('ACL', 'SETUSER', 'billing', ...rights.split(' '))
  const database = await createClient({ url: `redis://billing:PASSWORD@${server.address}` }).connect()
  open.push({ close: () => database.quit() })
  await database.select(3)
  await expect(leadOnce(backendAt(database, 500))).rejects.toThrow('selected database 3')
})

it('doctor says when it could not look at the eviction policy', async () => {
  const server = await serverWith()
  await server.operator.call('ACL', 'SETUSER', 'blind', 'on', '>secret', '+@all', '-info')
  const evictionAt = async (url: string) =>
    (await storeChecks({ type: 'redis', url })).find(({ name }) => name === 'eviction')
  expect(await evictionAt(server.url)).toBeUndefined()
  expect(await evictionAt(`redis://blind:secret@${server.address}`)).toMatchObject({
    ok: true,
    found: expect.stringContaining('could not look'),
  })
})

it("starts on Redis's default settings, also as valkey://, and works with a full memory", async () => {
  const server = await serverWith()
  const leaseMs = 500
  const election = createElection({
    name: 'billing',
    backend: backendAt(server.url.replace('redis:', 'valkey:'), leaseMs),
    candidate: { id: 'a' },
  })
  const leadership = await election.campaign()
  await server.operator.config('SET', 'maxmemory', '3mb')
  const fill = async (): Promise<void> => {
    for (let key = 0; ; key++) await server.operator.set(`filler:${key}`, 'x'.repeat(10_000))
  }
  await expect(fill()).rejects.toThrow(/OOM/)
  await new Promise((resolve) => setTimeout(resolve, 3 * leaseMs))
  expect(leadership.isValid()).toBe(true)
  await leadership.resign()
  await expect(election.campaign()).resolves.toBeDefined()
  await server.operator.config('SET', 'maxmemory', '1mb')
  const newcomer = createElection({ name: 'mail', backend: backendAt(server.url, leaseMs) })
  await expect(newcomer.campaign()).resolves.toBeDefined()
})

it('says once why nobody wins after the start of the server', async () => {
  const server = await serverWith()
  const backend = backendAt(server.url, 600_000)
  for (const name of ['billing', 'mail'])
    createElection({ name, backend })
      .campaign()
      .catch(() => undefined)
  await eventually('a report', () => failures.find(({ activity }) => activity === 'await-lease'))
  expect(failures).toHaveLength(1)
})

it('names Sentinel if the URL leads to one', async () => {
  const { url } = await serverWith('--sentinel')
  await expect(campaignAt(url)).rejects.toThrow('this server is a sentinel')
})

it('elects and hands over if the server is out of memory and refuses SUBSCRIBE', async () => {
  const server = await serverWith('--maxmemory', '100kb')
  // Older versions accept SUBSCRIBE, so the proxy sends INCR instead, which gets the same OOM error.
  const address = await rewritingProxy(server.address, (sent) =>
    sent.replace(/\$9\r\nsubscribe/i, '$4\r\nincr'),
  )
  const candidate = () => createElection({ name: 'billing', backend: backendAt(`redis://${address}`, 1000) })
  const first = await candidate().campaign()
  const second = candidate().campaign()
  await first.resign()
  expect((await second).token).toBeGreaterThan(first.token)
})
