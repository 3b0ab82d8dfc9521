import { Queue, Worker } from 'bullmq'
import { createMandate, shutdownSignal } from 'mandate'
import { redis } from 'mandate/redis'

const url = process.env.REDIS_URL ?? 'redis://127.0.0.1:6379'
const connection = { url }

// One replica puts each report into the queue.
const queue = new Queue('reports', { connection })
const shop = createMandate({ name: 'bullmq', backend: redis({ database: url }), signal: shutdownSignal() })
shop.cron('reports', '* * * * * *', ({ tick }) => queue.add('report', { date: tick }))

// Any replica sends it.
const send = async ({ data }) => console.log(`${process.pid} sends the report of ${data.date}`)
const worker = new Worker('reports', send, { connection })

// A last tick may still need the queue.
await shop.closed
await Promise.all([worker.close(), queue.close()])
