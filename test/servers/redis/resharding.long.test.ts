/** The slot of Mandate's keys moves to another master. Vitest fails the run if a rejection is left unhandled. */
import { readFileSync } from 'node:fs'
import { Cluster } from 'ioredis'
import { createCluster } from 'redis'
import { describe, expect, it, onTestFinished } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import type { RedisDatabase } from '../../../src/backends/redis.ts'
import { createJobs } from '../../../src/jobs/index.ts'
import { RedisServer } from '../redis.ts'

const manual = readFileSync(new URL('../../../docs/backends/redis.md', import.meta.url), 'utf8')
const rights = [/^ACL SETUSER billing (.*)$/m, /`(\+cluster\|slots[^`]*)`/].flatMap((pattern) =>
  pattern.exec(manual)![1]!.split(' '),
)
const login = { username: 'billing', password: 'PASSWORD' }
const eventually = { timeout: 30_000 }

/** Two masters, of which the first has all slots but one. node-redis follows no redirection to a master without any. */
async function startCluster(acl: readonly string[]): Promise<readonly [RedisServer, RedisServer]> {
  const startNode = async (): Promise<RedisServer> => {
    const node = await RedisServer.start(['--cluster-enabled', 'yes', '--cluster-announce-ip', '127.0.0.1'])
    onTestFinished(() => node.close())
    await node.operator.call('ACL', 'SETUSER', login.username, ...acl)
    return node
  }
  const [from, to] = [await startNode(), await startNode()]
  await from.operator.call('CLUSTER', 'ADDSLOTS', ...Array.from({ length: 16_383 }, (_, slot) => slot))
  await to.operator.call('CLUSTER', 'ADDSLOTS', 16_383)
  await from.operator.call('CLUSTER', 'MEET', ...to.address.split(':'), to.bus)
  for (const { operator } of [from, to])
    await expect.poll(() => operator.cluster('INFO'), eventually).toContain('state:ok')
  await expect.poll(() => from.operator.cluster('NODES'), eventually).toContain(await idOf(to))
  return [from, to]
}

const idOf = ({ operator }: RedisServer): Promise<string> => operator.cluster('MYID')

/** Takes the steps of `redis-cli --cluster reshard`, and calls `meanwhile` before the slot gets its new owner. */
async function moveSlot(from: RedisServer, to: RedisServer, meanwhile: () => Promise<void>): Promise<void> {
  const slot = await from.operator.cluster('KEYSLOT', '{mandate}')
  await to.operator.call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', await idOf(from))
  await from.operator.call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', await idOf(to))
  for (;;) {
    const keys = await from.operator.cluster('GETKEYSINSLOT', slot, 100)
    if (keys.length === 0) break
    await from.operator.call('MIGRATE', ...to.address.split(':'), '', 0, 30_000, 'KEYS', ...keys)
  }
  await meanwhile()
  for (const { operator } of [to, from])
    await operator.call('CLUSTER', 'SETSLOT', slot, 'NODE', await idOf(to))
}

describe.each<[string, (url: string) => RedisDatabase]>([
  ['ioredis', (url) => new Cluster([url], { lazyConnect: true, redisOptions: login })],
  ['node-redis', (url) => createCluster({ rootNodes: [{ url }], defaults: login })],
])('with %s, a job runs again after its slot has moved', (_, clientAt) => {
  it.each([
    ["under the manual's ACL", rights, /cmdstat_asking:calls=[1-9]/],
    [
      'under the ACL of 0.7.0, which lacks ASKING',
      rights.filter((right) => right !== '+asking'),
      /cmdstat_asking:.*rejected_calls=[1-9]/,
    ],
  ])('%s', async (_acl, acl, redirected) => {
    const [from, to] = await startCluster(acl)
    await from.age('mandate')
    const backend = redis({
      database: clientAt(from.url),
      leaseMs: 2000,
      onBackgroundFailure: () => undefined,
    })
    const jobs = createJobs({ name: 'shop', backend, logger: false })
    onTestFinished(() => jobs.close())
    let runs = 0
    jobs.every('sync', 1000, () => void runs++)
    await expect.poll(() => runs, eventually).toBeGreaterThan(0)

    await moveSlot(from, to, () =>
      expect.poll(() => to.operator.info('commandstats'), eventually).toMatch(redirected),
    )
    // One run may have been granted before the move.
    const before = runs + 1
    await expect.poll(() => runs, eventually).toBeGreaterThan(before)
  })
})
