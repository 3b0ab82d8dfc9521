import { createMandate, shutdownSignal } from 'mandate'
import { postgres } from 'mandate/postgres'
import { PgBoss } from 'pg-boss'

const url = process.env.DATABASE_URL ?? 'postgres://app@127.0.0.1/shop'
const boss = new PgBoss({ connectionString: url, schedule: false })
boss.on('error', console.error)
await boss.start()
await boss.createQueue('reports')

// One replica puts each report into the queue.
const backend = postgres({ database: url, prefix: 'ops.mandate' })
const shop = createMandate({ name: 'pg-boss', backend, signal: shutdownSignal() })
shop.cron('reports', '* * * * * *', ({ tick }) => boss.send('reports', { date: tick }))

// Any replica sends it.
await boss.work('reports', async ([{ data }]) => {
  console.log(`${process.pid} sends the report of ${data.date}`)
})

// A last tick may still need the queue.
await shop.closed
await boss.stop()
