// How soon scheduled jobs start on PostgreSQL with three replicas, and what they cost while idle (`npm run bench:jobs`).
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import pg from 'pg'
import { startServer } from '../comparison/servers.mjs'
import {
  distribution,
  heading,
  load,
  machine,
  markdownTable,
  provenance,
  readOptions,
  repeatable,
  round,
  sleep,
} from '../harness/figures.mjs'

const usage = `npm run --silent bench:jobs -- [options]
  --quick      a tenth of the jobs and fewer ticks: shows that it works, not what it costs
  --only NAME  createJobs or 'one INSERT'
  --json       one object on stdout instead of the table`

const off = { type: 'boolean', default: false }
const values = readOptions({ quick: off, json: off, help: off, only: { type: 'string' } }, usage)
const size = values.quick
  ? { ticks: 3, jobs: 100, settleMs: 3000, idleMs: 2000 }
  : { ticks: 12, jobs: 1000, settleMs: 8000, idleMs: 10_000 }
const WARM_UP_TICKS = 2
const RUNS_WITHIN_MS = 60_000

/** Gives `use` a function that registers jobs on three replicas, and one that waits for their runs. */
async function withReplicas(settings, use) {
  const replicas = [1, 2, 3].map(() =>
    fork(new URL('replica.mjs', import.meta.url), [JSON.stringify(settings)]),
  )
  const runs = []
  const register = (count, expression) => {
    const jobs = Array.from({ length: count }, (_, index) => `${settings.name}-${index}`)
    for (const replica of replicas) replica.send({ jobs, expression })
  }
  const delaysOf = async (count) => {
    const endMs = Date.now() + RUNS_WITHIN_MS
    while (runs.length < count && Date.now() < endMs) await sleep(100)
    if (runs.length < count) throw new Error(`only ${runs.length} of ${count} runs started`)
    if (new Set(runs.map(({ job, tick }) => `${job} ${tick}`)).size < runs.length)
      throw new Error('a tick ran twice')
    return runs.map(({ lateMs }) => lateMs)
  }
  try {
    await Promise.all(replicas.map((replica) => once(replica, 'message')))
    for (const replica of replicas) replica.on('message', (run) => runs.push(run))
    return await use({ register, delaysOf })
  } finally {
    for (const replica of replicas) replica.kill('SIGKILL')
  }
}

function dailyIn(ms) {
  const due = new Date(Date.now() + ms)
  return `${due.getSeconds()} ${due.getMinutes()} ${due.getHours()} * * *`
}

async function measureStarts(contender, url) {
  const single = await withReplicas({ contender, url, name: 'single' }, async ({ register, delaysOf }) => {
    register(1, '* * * * * *')
    return distribution((await delaysOf(WARM_UP_TICKS + size.ticks)).slice(WARM_UP_TICKS))
  })
  const burst = await withReplicas({ contender, url, name: 'burst' }, async ({ register, delaysOf }) => {
    register(size.jobs, dailyIn(size.settleMs))
    return distribution(await delaysOf(size.jobs))
  })
  return { contender, single, burst }
}

/** Counts the packets that three replicas send through a proxy while none of their jobs is due. */
async function measureIdle(server, jobs) {
  let packets = 0
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: server.port, host: '127.0.0.1', noDelay: true })
    client.on('data', () => packets++).on('error', () => upstream.destroy())
    upstream.on('error', () => client.destroy())
    client.pipe(upstream).pipe(client)
  })
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
  const url = server.url.replace(String(server.port), String(proxy.address().port))
  return withReplicas({ contender: 'createJobs', url, name: `idle-${jobs}` }, async ({ register }) => {
    register(jobs, dailyIn(12 * 3_600_000))
    await sleep(size.settleMs)
    packets = 0
    await sleep(size.idleMs)
    return { jobs, packets }
  })
}

function print({ starts, idle, loads }) {
  const head = ['delay after the tick, in ms', 'one job, p50', 'max', `${size.jobs} jobs, p50`, 'last start']
  const rows = starts.map(({ contender, single, burst }) => [
    contender,
    ...[single.p50, single.max, burst.p50, burst.max].map((ms) => round(ms, 0)),
  ])
  console.log(`${markdownTable(head, rows)}\n`)
  for (const { jobs, packets } of idle)
    console.log(`With ${jobs} idle jobs, three replicas sent ${packets} packets in ${size.idleMs / 1000} s.`)
  console.log(`\n${provenance(repeatable('bench:jobs'), machine(), loads, new Date().toISOString())}`)
}

const server = await startServer.postgres()
try {
  const loadBefore = load()
  const client = new pg.Client(server.url)
  await client.connect()
  await client.query('CREATE TABLE ticks (job text, tick bigint, PRIMARY KEY (job, tick))')
  await client.end()
  const starts = []
  for (const contender of values.only === undefined ? ['createJobs', 'one INSERT'] : [values.only])
    starts.push(await measureStarts(contender, server.url))
  const idle = await Promise.all([0, size.jobs].map((jobs) => measureIdle(server, jobs)))
  const result = { ...heading('bench:jobs'), size, starts, idle, loads: [loadBefore, load()] }
  if (values.json) console.log(JSON.stringify(result))
  else print(result)
} finally {
  await server.close()
}
