import { setTimeout as sleep } from 'node:timers/promises'
import { createElection, shutdownSignal } from 'mandate'
import { postgresGuard } from 'mandate/fencing'
import { createJobs, nextTick } from 'mandate/jobs'
import { postgres } from 'mandate/postgres'
import pg from 'pg'
import { download, store } from './sync.js'

const AT_ONCE = 30 // in total, because only the leader syncs
const DOWNLOAD_MAX_MS = 120_000
const POLL_MS = 1000

const DUE = `SELECT id, cron, timezone, next_run_at FROM customers
  WHERE due_at <= now() AND id <> ALL($1) ORDER BY due_at LIMIT $2`
// These two do not match a row whose schedule was edited during the sync, so the edit wins.
const DONE = `UPDATE customers SET next_run_at = $3, retry_at = NULL, failures = 0, error = NULL
  WHERE id = $1 AND next_run_at = $2`
const FAILED = `UPDATE customers SET failures = failures + 1, error = $3,
  retry_at = now() + interval '5 s' * 2 ^ least(failures, 9) * (1 + random() / 2) WHERE id = $1 AND next_run_at = $2`
const TROUBLED = `SELECT id, coalesce(error, 'late') AS why, count(*) OVER () FROM customers
  WHERE failures >= 2 OR due_at < now() - interval '5 min' ORDER BY next_run_at LIMIT 3`

const prefix = 'ops.mandate'
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const guard = postgresGuard({ elections: prefix, pool })
const backend = postgres({ database: pool, prefix })
const shutdown = shutdownSignal()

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

  // A former leader may still be committing a tick. After the first checked transaction it no longer can.
  await guard.transaction(leadership, () => undefined)
  try {
    while (!signal.aborted) {
      const free = AT_ONCE - places.size
      const { rows } = await pool.query(DUE, [[...running.keys()], free])
      if (leadership.isValid()) rows.forEach(start)
      if (rows.length < free) await sleep(POLL_MS, undefined, { signal })
      else if (places.size === AT_ONCE) await new Promise((resolve) => (onFreePlace = resolve))
    }
  } finally {
    // A deploy aborts only `signal`, so the syncs finish before the next leader starts.
    await Promise.all([...running.values()].map(({ ended }) => ended))
  }
}

async function syncCustomer(customer, leadership, signal, freePlace) {
  const { id, cron, timezone, next_run_at: tick } = customer
  try {
    // Counting from now skips any other ticks that were missed.
    const next = nextTick(cron, { timezone, after: Math.max(tick, Date.now()) })
    const data = await download(customer, tick, signal)
    await guard.transaction(leadership, async (client) => {
      await store(client, customer, tick, data)
      freePlace() // the next customer need not wait for the commit
      await client.query(DONE, [id, tick, next])
    })
  } catch (error) {
    if (leadership.leaseSignal.aborted) return // the next leader runs this tick
    console.error(`customer ${id}:`, error)
    // PostgreSQL cannot store the character 0.
    const why = String(signal.reason ?? error)
      .replaceAll('\0', '')
      .slice(0, 200)
    await guard
      .transaction(leadership, (client) => client.query(FAILED, [id, tick, why]))
      .catch(leadership.fail)
  }
}

// This job fails while any customer keeps failing or is late, so that `mandate status` names them.
const shop = createJobs({ name: 'shop', backend, signal: shutdown })
shop.every('customers', 30_000, async () => {
  const { rows } = await pool.query(TROUBLED)
  const names = rows.map(({ id, why }) => `${id} (${why})`).join(', ')
  if (rows.length > 0) throw new Error(`${rows[0].count} failing or late, such as ${names}`)
})

const election = createElection({ name: 'sync', backend })
await election.lead(syncDueCustomers, { signal: shutdown })
await Promise.all([election.close(), shop.close()])
await pool.end()
