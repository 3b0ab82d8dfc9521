import { once } from 'node:events'
import { Cron } from 'croner'
import { shutdownSignal } from 'mandate'
import { createSchedule } from 'mandate/schedule'
import { backend } from '../backend.js'

const jobs = createSchedule({ name: 'croner', backend })

// The moment for which the run was planned. It is the same in all replicas, and the timer fires a little later.
const tickOf = (cron) => cron.previousRuns(1, new Date((Math.floor(Date.now() / 1000) + 1) * 1000))[0]

const report = new Cron('* * * * * *', { catch: (error) => console.error(error) }, (cron) => {
  const tick = tickOf(cron)
  return jobs.run('report', tick, ({ token }) => {
    console.log(`${process.pid} sends the report of ${tick.toISOString()} with token ${token}`)
  })
})

await once(shutdownSignal(), 'abort')
report.stop()
await jobs.close()
