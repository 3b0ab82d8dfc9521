import { once } from 'node:events'
import { shutdownSignal } from 'mandate'
import { createJobs } from 'mandate/jobs'
import { backend } from '../backend.js'

const jobs = createJobs({ name: 'croner', backend })

jobs.cron('report', '* * * * * *', ({ tick, token }) => {
  console.log(`${process.pid} sends the report of ${tick.toISOString()} with token ${token}`)
})

await once(shutdownSignal(), 'abort')
await jobs.close()
