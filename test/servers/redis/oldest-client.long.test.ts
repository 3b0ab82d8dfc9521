import type * as IoRedis from 'ioredis'
import type * as NodeRedis from 'redis'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { redis, type RedisDatabase } from '../../../src/backends/redis.ts'
import { oldest, playElectionAndJob } from '../oldest-client.ts'
import { RedisServer } from '../redis.ts'

const Redis = oldest<typeof IoRedis.Redis & Pick<typeof IoRedis, 'Cluster'>>('ioredis')
const { createClient, createCluster } = oldest<typeof NodeRedis>('redis')
let server: RedisServer
/** The first one has all slots but the last, and with them every key of these tests. */
let masters: [RedisServer, RedisServer]

beforeAll(async () => {
  const node = () => RedisServer.start(['--cluster-enabled', 'yes', '--cluster-announce-ip', '127.0.0.1'])
  ;[server, ...masters] = await Promise.all([RedisServer.start(), node(), node()])
  const [first, second] = masters
  await first.operator.call('CLUSTER', 'ADDSLOTS', ...Array.from({ length: 16_383 }, (_, slot) => slot))
  await second.operator.call('CLUSTER', 'ADDSLOTS', 16_383)
  await second.operator.call('CLUSTER', 'MEET', ...first.address.split(':'), first.bus)
  for (const { process, operator } of masters)
    await process.until('a cluster', async () => (await operator.cluster('INFO')).includes('state:ok'))
})
afterAll(() => Promise.all([server, ...masters].map((each) => each.close())))

it.each<[string, 'alone' | 'cluster', (url: string) => RedisDatabase]>([
  ['ioredis', 'alone', (url) => new Redis(url, { lazyConnect: true })],
  ['ioredis', 'cluster', (url) => new Redis.Cluster([url], { lazyConnect: true })],
  ['redis', 'alone', (url) => createClient({ url })],
  ['redis', 'cluster', (url) => createCluster({ rootNodes: [{ url }] })],
])('runs an election and a job on the oldest %s (%s)', async (prefix, kind, clientOf) => {
  const owner = kind === 'alone' ? server : masters[0]
  await owner.age(prefix)
  await playElectionAndJob(() => redis({ database: clientOf(owner.url), prefix }))
  expect(await masters[1].operator.info('everything')).not.toContain('MOVED')
})
