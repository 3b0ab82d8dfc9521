// How soon scheduled jobs start on PostgreSQL with three replicas, and what they cost while idle.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import pg from 'pg'
import { distribution, now, sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { until } from '../harness/processes.mjs'
import { startProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { withServer } from '../servers/stores.mjs'

const section = openSection('jobs', ['postgres'])
const size = section.quick ? { ticks: 3, jobs: 100, idleMs: 2000 } : { ticks: 12, jobs: 1000, idleMs: 10_000 }
/** Registration is over when no packet has been sent for this long. */
const QUIET_MS = 1500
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
    await until(() => runs.length >= count, `${count} runs`, RUNS_WITHIN_MS)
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

async function measureStarts(contender, url, burstInMs) {
  progress(contender)
  const single = await withReplicas({ contender, url, name: 'single' }, async ({ register, delaysOf }) => {
    register(1, '* * * * * *')
    return distribution((await delaysOf(WARM_UP_TICKS + size.ticks)).slice(WARM_UP_TICKS))
  })
  const burst = await withReplicas({ contender, url, name: 'burst' }, async ({ register, delaysOf }) => {
    register(size.jobs, dailyIn(burstInMs))
    return distribution(await delaysOf(size.jobs))
  })
  return {
    'delay after the tick': contender,
    'one job, median': duration(single.p50),
    'one job, slowest': duration(single.max),
    [`${integer(size.jobs)} jobs, median`]: duration(burst.p50),
    [`${integer(size.jobs)} jobs, last`]: duration(burst.max),
  }
}

/** Counts the packets that three replicas send through a proxy while none of their jobs is due. */
async function measureIdle(server, jobs) {
  const proxy = await startProxy(server)
  const { url } = proxy
  return withReplicas({ contender: 'createJobs', url, name: `idle-${jobs}` }, async ({ register }) => {
    register(jobs, dailyIn(12 * 3_600_000))
    const since = now()
    for (let seen; seen !== proxy.packets; await sleep(QUIET_MS)) seen = proxy.packets
    const registeringMs = now() - since
    proxy.packets = 0
    await sleep(size.idleMs)
    const row = { 'idle jobs': integer(jobs), [`packets sent in ${size.idleMs / 1000} s`]: proxy.packets }
    return { row, registeringMs }
  })
}

await withServer('postgres', async (server) => {
  const client = new pg.Client(server.url)
  await client.connect()
  await client.query('CREATE TABLE ticks (job text, tick bigint, PRIMARY KEY (job, tick))')
  await client.end()
  progress('idle traffic')
  const [none, many] = await Promise.all([0, size.jobs].map((jobs) => measureIdle(server, jobs)))
  // The burst is due when its jobs have been registered.
  const burstInMs = { createJobs: many.registeringMs + 2000, 'one INSERT': 2000 }
  const starts = []
  for (const [contender, ms] of Object.entries(burstInMs))
    starts.push(await attempt(contender, () => measureStarts(contender, server.url, ms)))
  section.publish(table(starts), table([none.row, many.row]))
})
