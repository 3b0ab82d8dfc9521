// How soon one job and a burst of jobs start on PostgreSQL with three replicas, and what many jobs cost while idle.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import pg from 'pg'
import { distribution, now, sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { until } from '../harness/processes.mjs'
import { startCountingProxy } from '../harness/proxy.mjs'
import { attempt, openSection, progress } from '../harness/section.mjs'
import { withServer } from '../servers/stores.mjs'

const section = openSection('bursts', ['postgres'])
const size = section.quick
  ? { ticks: 3, jobs: 100, bursts: 2, idleMs: 2000 }
  : { ticks: 12, jobs: 1000, bursts: 3, idleMs: 20_000 }
/** Registration is over when only renewals and polls have been sent for this long. */
const QUIET_MS = 4500
const QUIET_REQUESTS = 12
const WARM_UP_TICKS = 2
const RUNS_WITHIN_MS = 60_000
/** After the last start of a burst, the records are written and the standbys take their turns within this time. */
const SETTLE_MS = 2000
const SHARED_JOBS = 12

/** Gives `use` functions that register jobs on three replicas, wait for their runs, and read their total CPU time. */
async function withReplicas(settings, use) {
  const replicas = [1, 2, 3].map(() =>
    fork(new URL('replica.mjs', import.meta.url), [JSON.stringify(settings)]),
  )
  const runs = []
  const readings = []
  const register = (count, expression) => {
    const jobs = Array.from({ length: count }, (_, index) => `${settings.name}-${index}`)
    for (const replica of replicas) replica.send({ jobs, expression })
  }
  const cpuMs = async () => {
    readings.length = 0
    for (const replica of replicas) replica.send('cpu')
    await until(() => readings.length === replicas.length, 'the CPU times', RUNS_WITHIN_MS)
    return readings.reduce((sum, reading) => sum + reading.cpuMs, 0)
  }
  const delaysOf = async (count) => {
    await until(() => runs.length >= count, `${count} runs`, RUNS_WITHIN_MS)
    if (new Set(runs.map(({ job, tick }) => `${job} ${tick}`)).size < runs.length)
      throw new Error('a tick ran twice')
    return runs.map(({ lateMs }) => lateMs)
  }
  try {
    await Promise.all(replicas.map((replica) => once(replica, 'message')))
    for (const replica of replicas)
      replica.on('message', (message) => ('cpuMs' in message ? readings : runs).push(message))
    return await use({ register, delaysOf, cpuMs, runs })
  } finally {
    for (const replica of replicas) replica.kill('SIGKILL')
  }
}

/** An expression that is first due in `inMs`, rounded down to a second, and then at a longer interval. */
function repeating(inMs) {
  const period = [15, 20, 30].find((seconds) => seconds * 1000 > inMs) ?? 60
  const firstAt = Math.floor((Date.now() + inMs) / 1000) * 1000
  const seconds = Array.from({ length: 60 / period }, (_, index) => (firstAt / 1000 + index * period) % 60)
  return { expression: `${seconds.join(',')} * * * * *`, firstAt, periodMs: period * 1000 }
}

/** The delays and the CPU time of each burst. The first one runs code that V8 has not optimized yet. */
function measureBursts(contender, url, firstInMs) {
  return withReplicas({ contender, url, name: 'burst' }, async ({ register, delaysOf, cpuMs }) => {
    const { expression, firstAt, periodMs } = repeating(firstInMs)
    register(size.jobs, expression)
    const bursts = []
    for (let index = 0; index < size.bursts; index++) {
      await sleep(firstAt + index * periodMs - 100 - Date.now())
      const beforeMs = await cpuMs()
      const delays = (await delaysOf((index + 1) * size.jobs)).slice(index * size.jobs)
      await sleep(SETTLE_MS)
      bursts.push({ ...distribution(delays), cpuMs: (await cpuMs()) - beforeMs })
    }
    return bursts
  })
}

/** For each tick, the most runs that one replica has taken. */
function busiestOf(runs) {
  return [...new Set(runs.map(({ tick }) => tick))].map((tick) => {
    const takers = runs.filter((run) => run.tick === tick).map(({ replica }) => replica)
    return Math.max(...takers.map((taker) => takers.filter((each) => each === taker).length))
  })
}

async function measureStarts(contender, url, burstInMs) {
  progress(contender)
  const single = await withReplicas({ contender, url, name: 'single' }, async ({ register, delaysOf }) => {
    register(1, '* * * * * *')
    return distribution((await delaysOf(WARM_UP_TICKS + size.ticks)).slice(WARM_UP_TICKS))
  })
  const bursts = await measureBursts(contender, url, burstInMs)
  const busiest = await withReplicas(
    { contender, url, name: 'shared' },
    async ({ register, delaysOf, runs }) => {
      register(SHARED_JOBS, '* * * * * *')
      await delaysOf((WARM_UP_TICKS + size.ticks) * SHARED_JOBS)
      return distribution(busiestOf(runs).slice(WARM_UP_TICKS, -1))
    },
  )
  const describe = ({ p50, max, cpuMs }) => `${duration(p50)}, last ${duration(max)}, CPU ${duration(cpuMs)}`
  return {
    'median delay': contender,
    'one job': `${duration(single.p50)}, slowest ${duration(single.max)}`,
    [`${integer(size.jobs)} jobs, first tick`]: describe(bursts[0]),
    [`${integer(size.jobs)} jobs, tick ${size.bursts}`]: describe(bursts.at(-1)),
    [`busiest replica's share of ${SHARED_JOBS}`]: `${busiest.p50}, at most ${busiest.max}`,
  }
}

/** Counts the requests that three replicas send through a proxy while none of their jobs is due. */
async function measureIdle(server, jobs) {
  const proxy = await startCountingProxy(server)
  const { url } = proxy
  return withReplicas({ contender: 'createJobs', url, name: `idle-${jobs}` }, async ({ register }) => {
    register(jobs, `0 ${(new Date().getHours() + 12) % 24} * * *`)
    const since = now()
    do {
      proxy.requests = 0
      await sleep(QUIET_MS)
    } while (proxy.requests > QUIET_REQUESTS)
    const registeringMs = now() - since
    proxy.requests = 0
    await sleep(size.idleMs)
    const perMinute = integer((proxy.requests * 60_000) / size.idleMs)
    const row = { 'idle jobs': integer(jobs), 'requests a minute, just after the start': perMinute }
    return { row, registeringMs }
  })
}

async function measureOn(server) {
  const client = new pg.Client(server.url)
  await client.connect()
  await client.query('CREATE TABLE ticks (job text, tick bigint, PRIMARY KEY (job, tick))')
  await client.end()
  progress('idle traffic')
  const [one, many] = await Promise.all([1, size.jobs].map((jobs) => measureIdle(server, jobs)))
  // The burst is due when its jobs have been registered.
  const burstInMs = { createJobs: many.registeringMs + 1000, 'one INSERT': 2000 }
  const starts = []
  for (const [contender, ms] of Object.entries(burstInMs))
    starts.push(await attempt(contender, () => measureStarts(contender, server.url, ms)))
  return [table(starts), table([one.row, many.row])]
}

section.publish(...(await withServer('postgres', measureOn)))
