import { setTimeout as sleep } from 'node:timers/promises'
import { createMandate, shutdownSignal } from 'mandate'
import { nextTick } from 'mandate/jobs'
import { postgres } from 'mandate/postgres'
import pg from 'pg'
import { dueCustomers, endDelays, hasRetriesDue, markDone, markFailed, troubles } from './customers.js'
import { download, store } from './sync.js'

const AT_ONCE = 30 // in total, because only the leader syncs
const READ_AHEAD = 10 * AT_ONCE
const DOWNLOAD_MAX_MS = 120_000
const POLL_MS = 1000

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: AT_ONCE, // so that a sync does not wait for a connection
  // Without these limits, one silent connection would stop the loop while its replica goes on leading.
  connectionTimeoutMillis: 10_000,
  query_timeout: 10_000,
})
const backend = postgres({ database: pool, prefix: 'ops.mandate' })
const shop = createMandate({ name: 'shop', backend, signal: shutdownSignal() })
const { guard } = shop

// Refills each place as soon as it is free, so that a slow customer does not hold up the others.
async function syncDueCustomers(leadership) {
  const { signal, leaseSignal } = leadership
  const running = new Map() // until the tick is committed
  const places = new Set() // until your work has ended
  let onFreePlace
  leaseSignal.addEventListener('abort', () => running.forEach(({ stop }) => stop.abort(leaseSignal.reason)))

  function start(customer) {
    const { id } = customer
    const stop = new AbortController()
    const limit = setTimeout(() => stop.abort(new Error('the download took too long')), DOWNLOAD_MAX_MS)
    const freePlace = () => places.delete(id) && onFreePlace?.()
    const ended = syncCustomer(customer, leadership, stop.signal, freePlace).finally(() => {
      clearTimeout(limit)
      running.delete(id)
      freePlace()
    })
    places.add(id)
    running.set(id, { stop, ended })
  }

  // A former leader may still be committing a tick, but after the first checked transaction it no longer can. This
  // leader may have been deployed to repair the customers that fail, so they are tried again at once.
  await guard.transaction(leadership, (client) => endDelays(client, Date.now()))
  try {
    while (!signal.aborted) {
      const due = await dueCustomers(pool, [...running.keys()], READ_AHEAD)
      const hasMore = due.length === READ_AHEAD
      // Rows that have waited for longer may have been edited, so they are read again.
      const staleAtMs = Date.now() + POLL_MS
      while (due.length > 0 && Date.now() < staleAtMs && leadership.isValid() && !signal.aborted) {
        if (places.size < AT_ONCE) start(due.shift())
        else await new Promise((resolve) => (onFreePlace = resolve))
      }
      // Ticks fall on full seconds.
      if (due.length === 0 && !hasMore) await sleep(POLL_MS - (Date.now() % POLL_MS), undefined, { signal })
    }
  } finally {
    // A deploy aborts only `signal`, so the syncs finish before the next leader starts.
    await Promise.all([...running.values()].map(({ ended }) => ended))
  }
}

async function syncCustomer(customer, leadership, signal, freePlace) {
  const { id, cron, timezone, tick } = customer
  try {
    // Counting from now skips any other ticks that were missed.
    const next = nextTick(cron, { timezone, after: Math.max(tick, Date.now()) })
    const data = await download(customer, tick, signal)
    await guard.transaction(leadership, async (client) => {
      await store(client, customer, tick, data)
      freePlace() // the next customer need not wait for the commit
      await markDone(client, customer, next)
    })
  } catch (error) {
    if (leadership.leaseSignal.aborted) return // the next leader runs this tick
    console.error(`customer ${id}:`, error)
    await guard
      .transaction(leadership, (client) => markFailed(client, customer, signal.reason ?? error))
      .catch(leadership.fail)
  }
}

// This job fails while any customer keeps failing or is late, so that `mandate status` names them.
shop.every('customers', '30s', async ({ attempt }) => {
  if (attempt > 1) await retryCustomers()
  const trouble = await troubles(pool)
  if (trouble !== undefined) throw new Error(trouble)
})

// Serves `mandate job retry shop customers`, and gives the syncs ten seconds, so that the command shows their result.
async function retryCustomers() {
  const nowMs = Date.now()
  await endDelays(pool, nowMs)
  while (Date.now() < nowMs + 10_000 && (await hasRetriesDue(pool, nowMs))) await sleep(POLL_MS)
}

shop.loop('sync', syncDueCustomers)

await shop.closed
await pool.end()
