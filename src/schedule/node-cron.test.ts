// oxlint-disable typescript/no-deprecated -- `createSchedule` is still supported
import cron from 'node-cron'
import { expect, it } from 'vitest'
import { memory, memorySpace } from '../backends/memory.ts'
import { createSchedule } from './schedule.ts'

it('coordinates the tasks of node-cron', async () => {
  const space = memorySpace()
  const runs: string[] = []
  const skipped: string[] = []
  const replicas = ['a', 'b', 'c'].map((id) => {
    const schedule = createSchedule({ name: 'jobs', backend: memory({ space, candidateId: id }) })
    const options = { name: 'report', distributed: true, runCoordinator: schedule }
    const task = cron.schedule('* * * * * *', ({ date }) => void runs.push(date.toISOString()), options)
    task.on('execution:skipped', ({ date, reason }) => void skipped.push(`${date.toISOString()} ${reason}`))
    return { schedule, task }
  })
  await expect.poll(() => new Set(runs).size, { timeout: 30_000 }).toBeGreaterThan(2)
  await expect.poll(() => skipped.length, { timeout: 30_000 }).toBeGreaterThan(2)
  for (const { task } of replicas) await task.destroy()
  await Promise.all(replicas.map(({ schedule }) => schedule.close()))
  expect(runs).toEqual([...new Set(runs)])
  expect(skipped.filter((each) => !each.endsWith('not-elected'))).toEqual([])
})
