import { setTimeout as sleep } from 'node:timers/promises'
import { createJobs } from 'mandate/jobs'
import { backend } from '../backend.js'

export async function startJobs() {
  // A development server may load this file again, so the jobs live outside of it.
  const jobs = (globalThis.jobs ??= createJobsUntilShutdown())

  // After a hot reload, this makes room for the new code.
  await jobs.unschedule('report')
  jobs.cron('report', '*/5 * * * * *', async ({ tick }) => {
    console.log(`${process.pid} begins the report of ${tick.toISOString()}`)
    await sleep(2000)
    console.log(`${process.pid} has sent the report of ${tick.toISOString()}`)
  })
}

function createJobsUntilShutdown() {
  const jobs = createJobs({ name: 'nextjs', backend })
  // Start Next.js with NEXT_MANUAL_SIG_HANDLE=true, or it exits before a running job has finished.
  for (const signal of ['SIGTERM', 'SIGINT'])
    process.once(signal, () => void jobs.close().finally(() => process.exit(0)))
  return jobs
}
