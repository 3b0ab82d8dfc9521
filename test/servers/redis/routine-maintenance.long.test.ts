import { fileURLToPath } from 'node:url'
import { Redis } from 'ioredis'
import { onTestFinished } from 'vitest'
import { crash, restarts, testMaintenance, type Server } from '../../support/maintenance/play.ts'
import { RedisServer } from '../redis.ts'

const module = fileURLToPath(new URL('./fixtures/sentinel-backend.mjs', import.meta.url))
const DEFAULT_TIMING = ['--repl-diskless-sync-delay', '5']

async function kept(starting: Promise<RedisServer>): Promise<RedisServer> {
  const server = await starting
  onTestFinished(() => server.close())
  return server
}

/** It serves once its `INFO` shows that it has found the others. */
function serverOf(name: string, { process, operator }: RedisServer, rejoined: RegExp): Server {
  return {
    name,
    process,
    serving: () => process.until('back', async () => rejoined.test(await operator.info())),
  }
}

testMaintenance('Redis with Sentinel', async () => {
  const master = await kept(RedisServer.start(DEFAULT_TIMING))
  const replicas = await Promise.all(
    [1, 2].map(() => kept(RedisServer.replicaOf(master.address, DEFAULT_TIMING))),
  )
  const sentinels = await Promise.all([1, 2, 3].map(() => kept(RedisServer.start(['--sentinel']))))
  for (const { operator } of sentinels)
    await operator.call('SENTINEL', 'MONITOR', 'shop', ...master.address.split(':'), 2)
  const servers = [
    ...sentinels.map((each) => serverOf('a sentinel', each, /slaves=2,sentinels=3/)),
    ...replicas.map((each) => serverOf('a replica', each, /master_link_status:up/)),
    serverOf('the master', master, /slave1:.*state=online/),
  ]
  await Promise.all(servers.map((server) => server.serving()))

  const nodes = sentinels.map(({ address }) => ({ host: '127.0.0.1', port: Number(address.split(':')[1]) }))
  const options = { sentinels: nodes, name: 'shop' }
  const client = new Redis({ ...options, enableOfflineQueue: false, retryStrategy: () => 100 })
  client.on('error', () => undefined)
  onTestFinished(() => client.disconnect())
  const backend = { module, options }
  // Replication is asynchronous, so the next master may lack the latest writes.
  const failover = { ...crash(() => Promise.resolve(master)), losesData: true }
  return {
    backend,
    run: { backend, lease: '10s' },
    // Two thirds of the lease. `run` also needs 1.2 s to stop its command.
    toleratedMs: { backend: 6600, run: 5400 },
    steps: [...restarts(servers), failover],
    write: () => client.set('probe', ''),
  }
})
