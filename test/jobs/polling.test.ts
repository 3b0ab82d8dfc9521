/** Jobs on a database that sends no notifications, such as PostgreSQL behind PgBouncer. */
import { expect, onTestFinished, test } from 'vitest'
import { createJobs } from '../../src/jobs/index.ts'
import { pause } from '../../src/waiting/pause.ts'
import { scene } from '../support/database/scene.ts'

test.each([
  { replicas: 2, everyS: 1, workMs: 700, leaseMs: 10_000 },
  { replicas: 3, everyS: 5, workMs: 4000, leaseMs: 60_000 },
])(
  '$replicas replicas run every tick of a job that takes $workMs ms and is due every $everyS s',
  async ({ replicas, everyS, workMs, leaseMs }) => {
    const { clock, start, within } = scene({ hasNotifications: false })
    const ticks: number[] = []
    const processes = Array.from({ length: replicas }, (_, index) => start(`r${index}`, leaseMs))
    for (const process of processes) {
      const jobs = createJobs({ name: 'jobs', backend: process.backend, timezone: 'UTC' })
      onTestFinished(() => within(leaseMs, jobs.close()))
      jobs.cron('sync', `*/${everyS} * * * * *`, ({ tick, signal }) => {
        ticks.push(tick.getTime())
        return pause(process.clock, workMs, signal)
      })
    }
    await clock.advanceAsync(20.5 * everyS * 1000)
    expect(ticks).toEqual(Array.from({ length: 20 }, (_, index) => ticks[0]! + index * everyS * 1000))
    expect(processes.flatMap(({ reports }) => reports)).toEqual([])
  },
)

test('a replica that is asked to resign leaves the waiting tick to a standby', async () => {
  const { clock, server, start, within } = scene({ hasNotifications: false })
  const runners: string[] = []
  for (const process of [start('a', 10_000), start('b', 10_000)]) {
    const jobs = createJobs({ name: 'jobs', backend: process.backend, timezone: 'UTC' })
    onTestFinished(() => within(20_000, jobs.close()))
    jobs.cron('sync', '* * * * * *', ({ signal }) => {
      runners.push(process.id)
      return pause(process.clock, 10_000, signal)
    })
  }
  await clock.advanceAsync(2000)
  const { name: election, token } = server.read('jobs.job.sync')
  await within(5000, start('operator').backend.requestHandover!({ election, token, to: null }, {}))
  await clock.advanceAsync(1500)
  expect(runners.toSorted()).toEqual(['a', 'b'])
})
