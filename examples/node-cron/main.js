import { once } from 'node:events'
import { shutdownSignal } from 'mandate'
import { createJobs } from 'mandate/jobs'
import cron from 'node-cron'
import { backend } from '../backend.js'

const jobs = createJobs({ name: 'node-cron', backend })
cron.setRunCoordinator(jobs)

const sendReport = ({ date }) => console.log(`${process.pid} sends the report of ${date.toISOString()}`)
cron.schedule('* * * * * *', sendReport, { name: 'report', distributed: true })

await once(shutdownSignal(), 'abort')
await cron.shutdown()
await jobs.close()
