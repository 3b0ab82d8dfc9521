import { createJobs } from 'mandate/jobs'
import { backend } from '../backend.js'

export function startJobs() {
  // A development server loads this file again after each change.
  if (globalThis.jobs !== undefined) return
  globalThis.jobs = createJobs({ name: 'nextjs', backend })

  globalThis.jobs.cron('report', '*/5 * * * * *', ({ tick }) => {
    console.log(`${process.pid} sends the report of ${tick.toISOString()}`)
  })
}
