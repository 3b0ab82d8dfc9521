import { once } from 'node:events'
import { shutdownSignal } from 'mandate'
import { postgres } from 'mandate/postgres'
import { createSchedule } from 'mandate/schedule'
import cron from 'node-cron'
import PgBoss from 'pg-boss'

const url = process.env.DATABASE_URL ?? 'postgres://app@127.0.0.1/shop'
const boss = new PgBoss({ connectionString: url, schedule: false })
boss.on('error', console.error)
await boss.start()
await boss.createQueue('reports')

// One replica puts each report into the queue.
const jobs = createSchedule({ name: 'pg-boss', backend: postgres({ database: url }) })
cron.setRunCoordinator(jobs)
const enqueue = ({ date }) => boss.send('reports', { date })
cron.schedule('* * * * * *', enqueue, { name: 'reports', distributed: true })

// Any replica sends it.
await boss.work('reports', async ([{ data }]) => {
  console.log(`${process.pid} sends the report of ${data.date}`)
})

await once(shutdownSignal(), 'abort')
await cron.shutdown()
// A last tick may still need the queue.
await jobs.close()
await boss.stop()
