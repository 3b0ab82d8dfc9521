// Ten thousand customers that are due together: examples/schedules/ as printed, beside two job queues.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import pg from 'pg'
import { withVersion } from '../harness/alternatives.mjs'
import { now, sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { startWorker, until } from '../harness/processes.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { nodeForQueues } from '../jobs/contenders.mjs'
import { stores } from '../servers/stores.mjs'
import { contenders, REPLICAS } from './contenders.mjs'

/** The replicas get this long to load their code and elect a leader. */
const SETTLE_MS = 3000
const PATIENCE_MS = 90_000

const section = openSection('schedules', ['postgres', 'redis'])
const count = section.quick ? 1000 : 10_000
const execPath = nodeForQueues()
const schema = readFileSync(new URL('../../examples/schedules/schema.sql', import.meta.url), 'utf8')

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
      workers.push(
        await startWorker(new URL('replica.mjs', import.meta.url), { name, urls, count }, execPath),
      )
    const [operator, ...replicas] = workers
    await operator.ask('register')
    await client.query('ANALYZE')
    return { scheduler: name, ...(await runAll(operator, replicas, client)) }
  } finally {
    await client?.end()
    await Promise.all(workers.map((worker) => worker.kill()))
    await Promise.all(Object.values(servers).map((server) => server.close()))
  }
}

async function runAll(operator, replicas, client) {
  const askAll = (task) => Promise.all(replicas.map(({ ask }) => ask(task)))
  const cpuMs = async () => (await askAll('usage')).reduce((sum, usage) => sum + usage.cpuMs, 0)
  const countOf = async (what) =>
    Number((await client.query(`SELECT count(${what}) FROM syncs`)).rows[0].count)
  await askAll('prepare')
  await sleep(SETTLE_MS)
  const cpuBeforeMs = await cpuMs()
  const startMs = now()
  await Promise.all([operator.ask('start'), askAll('begin')])
  await until(() => sleep(80).then(async () => (await countOf('*')) >= count), 'all customers', PATIENCE_MS)
  const elapsedMs = now() - startMs
  if ((await countOf('DISTINCT customer')) !== count) throw new Error('a customer was synced twice')
  const peaks = (await askAll('peak')).toSorted((a, b) => b - a)
  return {
    'until all have run': duration(elapsedMs),
    'CPU of all replicas': duration((await cpuMs()) - cpuBeforeMs),
    'peak memory of each replica': `${peaks.map((bytes) => integer(bytes / 2 ** 20)).join(', ')} MiB`,
  }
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
const node = execFileSync(execPath, ['--version'], { encoding: 'utf8' }).trim().slice(1)
section.publish(table(rows), `${versions.join(', ')}. The replicas ran on Node ${node}.`)
