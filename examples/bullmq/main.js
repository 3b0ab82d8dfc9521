import { once } from 'node:events'
import { Queue, Worker } from 'bullmq'
import { shutdownSignal } from 'mandate'
import { redis } from 'mandate/redis'
import { createSchedule } from 'mandate/schedule'
import cron from 'node-cron'

const url = process.env.REDIS_URL ?? 'redis://127.0.0.1:6379'
const connection = { url }

// One replica puts each report into the queue.
const queue = new Queue('reports', { connection })
const jobs = createSchedule({ name: 'bullmq', backend: redis({ database: url }) })
cron.setRunCoordinator(jobs)
const enqueue = ({ date }) => queue.add('report', { date })
cron.schedule('* * * * * *', enqueue, { name: 'reports', distributed: true })

// Any replica sends it.
const send = async ({ data }) => console.log(`${process.pid} sends the report of ${data.date}`)
const worker = new Worker('reports', send, { connection })

await once(shutdownSignal(), 'abort')
await cron.shutdown()
// A last tick may still need the queue.
await jobs.close()
await Promise.all([worker.close(), queue.close()])
