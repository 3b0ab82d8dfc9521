// Three ways to run a schedule for each customer. All do the work of examples/customer-schedules/sync.js.
import pg from 'pg'
import { download, store } from '../../examples/customer-schedules/sync.js'
import { requireAlternative } from '../harness/alternatives.mjs'
import { sleep } from '../harness/figures.mjs'

export const REPLICAS = 3
/** As in the example, whose leader runs them all. Each replica of a queue gets a third. */
export const AT_ONCE = 30
/** The example's leader has a pool of this size. Each replica of a queue gets a third, and more for the queue itself. */
const CONNECTIONS = 30
const QUEUE = 'customers'
const MINUTE_MS = 60_000

/**
 * `register` stores the schedules, and resolves when they can be made due. `prepare` runs in each replica before the
 * clock starts, and may resolve with a function that the replica calls at the start. A contender that is
 * running by then has `makeDue` instead, which is told when the clock will start. `urls` has the servers of `stores`, and
 * `customersAt(tickMs)` gives the schedules that have this tick.
 */
export const contenders = {
  Mandate: {
    stores: ['postgres'],
    async register({ pool, customersAt }) {
      const { saveSchedule } = await import('../../examples/customer-schedules/save-schedule.js')
      await inBatches(customersAt(Date.now() - MINUTE_MS), (customer) => saveSchedule(pool, customer))
    },
    prepare({ urls }) {
      process.env.DATABASE_URL = urls.postgres
      // The program runs until it is killed.
      void import('../../examples/customer-schedules/main.js')
    },
    makeDue: ({ pool }, atMs) => pool.query('UPDATE customers SET next_run_at = $1', [new Date(atMs)]),
  },
  BullMQ: {
    stores: ['postgres', 'redis'],
    library: 'bullmq',
    async register({ urls, customersAt }) {
      const queue = new (requireAlternative('bullmq').Queue)(QUEUE, { connection: { url: urls.redis } })
      await inBatches(customersAt(Date.now() - MINUTE_MS), ({ id, cron, timezone }) =>
        queue.upsertJobScheduler(id, { pattern: cron, tz: timezone, immediately: true }, { data: { id } }),
      )
      await queue.close()
    },
    async prepare({ urls }) {
      const options = { connection: { url: urls.redis }, concurrency: AT_ONCE / REPLICAS, autorun: false }
      const worker = new (requireAlternative('bullmq').Worker)(QUEUE, syncIn(urls.postgres), options)
      await worker.waitUntilReady()
      return () => void worker.run()
    },
  },
  'pg-boss': {
    stores: ['postgres'],
    library: 'pg-boss',
    async register({ urls, pool, customersAt }) {
      const boss = await newBoss(urls.postgres, { schedule: false, supervise: false }).start()
      await boss.createQueue(QUEUE)
      // Its ticks fall on full minutes, and at its start it runs those of the last 60 s.
      const tickMs = Math.round(Date.now() / MINUTE_MS) * MINUTE_MS
      await inBatches(customersAt(tickMs), ({ id, cron, timezone }) =>
        boss.schedule(QUEUE, cron, { id }, { key: id, tz: timezone }),
      )
      await boss.stop()
      // A schedule has no ticks from before it was stored, and waiting for a later one would take up to a minute.
      await pool.query("UPDATE pgboss.schedule SET sent_on = now() - interval '1 hour'")
      await sleep(Math.max(0, tickMs - Date.now()))
    },
    prepare({ urls }) {
      const [boss, sync] = [newBoss(urls.postgres), syncIn(urls.postgres)]
      const options = { batchSize: AT_ONCE / REPLICAS, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 }
      return async () => {
        await boss.start()
        await boss.work(QUEUE, options, (batch) => Promise.all(batch.map(sync)))
      }
    },
  },
}

function syncIn(connectionString) {
  const pool = new pg.Pool({ connectionString, max: CONNECTIONS / REPLICAS })
  return async ({ data: customer }) => {
    const tick = new Date()
    await store(pool, customer, tick, await download(customer, tick))
  }
}

function newBoss(connectionString, options) {
  const { PgBoss } = requireAlternative('pg-boss')
  return new PgBoss({ connectionString, ...options }).on('error', console.error)
}

async function inBatches(customers, save) {
  for (let at = 0; at < customers.length; at += 100)
    await Promise.all(customers.slice(at, at + 100).map(save))
}
