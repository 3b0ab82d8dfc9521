// What one tick costs and how late it begins, on more and more replicas, beside Graphile Worker.
import { versionOf } from '../harness/alternatives.mjs'
import { sleep } from '../harness/figures.mjs'
import { duration, integer, table } from '../harness/page.mjs'
import { startWorker } from '../harness/processes.mjs'
import { startCountingProxy } from '../harness/proxy.mjs'
import { openSection, progress } from '../harness/section.mjs'
import { withServer } from '../servers/stores.mjs'

const MANDATE = 'Mandate on PostgreSQL'
const GRAPHILE = 'Graphile Worker'
const JOB = 'invoices'
const MINUTE_MS = 60_000
/** Each of the six fleets has its tick in a slot of its own. */
const SLOT_MS = 10_000
/** Graphile Worker polls every 2 s, so two windows of this length hold equally many polls. */
const WINDOW_MS = 4000
const LEAD_MS = 200
/** Mandate's replicas learn of each other with their first renewal. */
const SETTLE_MS = 11_000

const section = openSection('ticks', ['postgres'])
const [sizes, ticks] = section.quick ? [[3, 30], 1] : [[3, 30, 300], 2]
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length
const sleepUntil = (wallMs) => sleep(Math.max(0, wallMs - Date.now()))

async function startFleet(server, { name, replicas }, slot) {
  const { default: pg } = await import('pg')
  const client = new pg.Client(server.url)
  await client.connect()
  try {
    await client.query(`CREATE DATABASE fleet_${slot}`)
  } finally {
    await client.end()
  }
  const proxy = await startCountingProxy(
    { ...server, url: server.url.replace(/postgres$/, `fleet_${slot}`) },
    JOB,
  )
  const settings = { name, url: proxy.url, job: JOB, behindMs: slot * SLOT_MS }
  const worker = await startWorker(new URL('fleet-process.mjs', import.meta.url), settings)
  for (let index = 0; index < replicas; index++) await worker.ask('start', { id: `replica-${index}` })
  return { ...settings, ...worker, replicas, proxy }
}

/** Watches a fleet for a minute for each tick. */
async function measure({ name, replicas, behindMs, proxy, ask }, fromMs) {
  // All of Mandate's statements for a tick name the job, and its renewals are too uneven to be subtracted.
  const count = () => (name === MANDATE ? proxy.naming : proxy.requests)
  const countUntil = async (wallMs) => {
    const before = count()
    await sleepUntil(wallMs)
    return count() - before
  }
  await sleepUntil(fromMs)
  await ask('runs')
  const requests = proxy.requests
  const firstTick = Math.ceil((fromMs - behindMs) / MINUTE_MS) * MINUTE_MS + behindMs
  const costs = []
  for (let tick = firstTick; costs.length < ticks; tick += MINUTE_MS) {
    await sleepUntil(tick - LEAD_MS - WINDOW_MS)
    const idle = await countUntil(tick - LEAD_MS)
    costs.push((await countUntil(tick - LEAD_MS + WINDOW_MS)) - idle)
  }
  await sleepUntil(fromMs + ticks * MINUTE_MS)
  const idleRequests = (proxy.requests - requests) / ticks - mean(costs)
  const latenessMs = await ask('runs')
  if (latenessMs.length !== ticks) throw new Error(`${name} had ${latenessMs.length} runs for ${ticks} ticks`)
  return {
    scheduler: name === MANDATE ? 'Mandate' : name,
    replicas,
    'statements for a tick': integer(mean(costs)),
    'lateness of a tick': duration(mean(latenessMs)),
    'idle requests a minute': integer(idleRequests),
  }
}

async function compare(server) {
  const wanted = [MANDATE, GRAPHILE].flatMap((name) => sizes.map((replicas) => ({ name, replicas })))
  progress(`starting ${sizes.join(', ')} replicas of each`)
  const fleets = await Promise.all(wanted.map((fleet, slot) => startFleet(server, fleet, slot)))
  try {
    const fromMs = Math.ceil((Date.now() + SETTLE_MS) / SLOT_MS - 0.5) * SLOT_MS + SLOT_MS / 2
    progress(`counting requests for ${ticks * 60} s`)
    return await Promise.all(fleets.map((fleet) => measure(fleet, fromMs)))
  } finally {
    await Promise.all(fleets.map(({ kill }) => kill()))
  }
}

const rows = await withServer('postgres', compare, { connections: 1500 })
section.publish(table(rows), `${GRAPHILE} ${versionOf('graphile-worker')}.`)
