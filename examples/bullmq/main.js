import { once } from 'node:events'
import { Queue, Worker } from 'bullmq'
import { shutdownSignal } from 'mandate'
import { redis } from 'mandate/redis'
import { createJobs } from 'mandate/jobs'

const url = process.env.REDIS_URL ?? 'redis://127.0.0.1:6379'
const connection = { url }

// One replica puts each report into the queue.
const queue = new Queue('reports', { connection })
const jobs = createJobs({ name: 'bullmq', backend: redis({ database: url }) })
jobs.cron('reports', '* * * * * *', ({ tick }) => queue.add('report', { date: tick }))

// Any replica sends it.
const send = async ({ data }) => console.log(`${process.pid} sends the report of ${data.date}`)
const worker = new Worker('reports', send, { connection })

await once(shutdownSignal(), 'abort')
// A last tick may still need the queue.
await jobs.close()
await Promise.all([worker.close(), queue.close()])
