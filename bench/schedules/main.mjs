// Ten thousand customers with 400 schedules that are due together: examples/customer-schedules/ as printed, beside two job queues.
import { readFileSync } from 'node:fs'
import { Redis } from 'ioredis'
import pg from 'pg'
import { withVersion } from '../harness/alternatives.mjs'
import { sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { startWorker, until } from '../harness/processes.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { stores } from '../servers/stores.mjs'
import { contenders, REPLICAS } from './contenders.mjs'

/** The replicas get this long to load their code and elect a leader. */
const SETTLE_MS = 5000
const PATIENCE_MS = 90_000
const CONNECTIONS = `SELECT FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() AND application_name <> 'operator'`

const section = openSection('schedules', ['postgres', 'redis'])
const count = section.quick ? 1000 : 10_000
const schema = readFileSync(new URL('../../examples/customer-schedules/schema.sql', import.meta.url), 'utf8')

async function measure(name) {
  const servers = {}
  const workers = []
  let client
  try {
    for (const store of contenders[name].stores) servers[store] = await stores[store].start()
    const urls = { postgres: servers.postgres.url, redis: servers.redis?.url }
    client = new pg.Client(urls.postgres)
    await client.connect()
    await client.query(schema)
    while (workers.length <= REPLICAS)
      workers.push(await startWorker(new URL('replica.mjs', import.meta.url), { name, urls, count }))
    const [operator, ...replicas] = workers
    await operator.ask('register')
    return { scheduler: name, ...(await runAll(operator, replicas, client, urls.redis)) }
  } finally {
    await client?.end()
    await Promise.all(workers.map((worker) => worker.kill()))
    await Promise.all(Object.values(servers).map((server) => server.close()))
  }
}

async function runAll(operator, replicas, client, redisUrl) {
  const askAll = (task) => Promise.all(replicas.map(({ ask }) => ask(task)))
  const cpuMs = async () => (await askAll('usage')).reduce((sum, usage) => sum + usage.cpuMs, 0)
  const countOf = async (what) =>
    Number((await client.query(`SELECT count(${what}) FROM syncs`)).rows[0].count)
  await askAll('prepare')
  // Like every tick, this one falls on a full second.
  const atMs = Math.ceil((Date.now() + SETTLE_MS) / 1000) * 1000
  await operator.ask('makeDue', { atMs })
  await client.query('ANALYZE')
  await sleep(atMs - 100 - Date.now())
  const cpuBeforeMs = await cpuMs()
  await sleep(atMs - Date.now())
  await askAll('begin')
  let connections = 0
  const haveAllRun = async () => {
    await sleep(80)
    connections = Math.max(connections, (await client.query(CONNECTIONS)).rowCount)
    return (await countOf('*')) >= count
  }
  await until(haveAllRun, 'all customers', PATIENCE_MS)
  const elapsedMs = Date.now() - atMs
  if ((await countOf('DISTINCT customer')) !== count) throw new Error('a customer was synced twice')
  const peaks = (await askAll('peak')).toSorted((a, b) => b - a)
  return {
    'until all have run': duration(elapsedMs),
    connections: integer(connections + (await redisClientsAt(redisUrl))),
    'CPU of all replicas': duration((await cpuMs()) - cpuBeforeMs),
    'peak memory of each replica': `${peaks.map((bytes) => integer(bytes / 2 ** 20)).join(', ')} MiB`,
  }
}

async function redisClientsAt(url) {
  if (url === undefined) return 0
  const redis = new Redis(url)
  const clients = await redis.client('LIST').finally(() => redis.disconnect())
  return clients.trim().split('\n').length - 1
}

const names = Object.keys(contenders).filter((name) =>
  section.stores.includes(contenders[name].stores.at(-1)),
)
const rows = []
for (const name of names) {
  progress(`${integer(count)} customers with ${name}`)
  rows.push(await attempt(name, () => measure(name)))
}
const versions = names.flatMap((name) => contenders[name].library ?? []).map(withVersion)
section.publish(table(rows), `${versions.join(', ')}.`)
