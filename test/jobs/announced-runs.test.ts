/** The store loses its data in the first second of a run, of which the other replicas have only had a notice. */
import { expect, test } from 'vitest'
import { isMandateError } from '../../src/errors.ts'
import { createJobs, type JobOptions } from '../../src/jobs/index.ts'
import { pause } from '../../src/waiting/pause.ts'
import { scene } from '../support/database/scene.ts'
import { HOUR_MS, MINUTE_MS } from './replicas.ts'

/** Two replicas of an hourly job that takes two seconds, just before a tick. */
async function fleet(options: JobOptions = {}) {
  const { clock, server, start, within } = scene()
  const runs: { id: string; tick: number; attempt: number }[] = []
  const replicas = ['a', 'b'].map((id) => {
    const process = start(id, 10_000)
    const jobs = createJobs({ name: 'shop', backend: process.backend, timezone: 'UTC', ...options })
    jobs.cron('report', '0 * * * *', async ({ tick, attempt }) => {
      runs.push({ id, tick: +tick, attempt })
      await pause(clock, 2000)
    })
    return { id, process, jobs }
  })
  const tick = Math.ceil((clock.wallMs() + MINUTE_MS) / HOUR_MS) * HOUR_MS
  await clock.advanceAsync(tick - clock.wallMs() - 10)
  runs.length = 0

  /** Waits for the start of a run. Its replica is then cut off, and the store restarts empty. */
  async function loseRun() {
    for (const before = runs.length; runs.length === before;) await clock.advanceAsync(50)
    await clock.advanceAsync(200)
    const runner = replicas.find(({ id }) => id === runs.at(-1)!.id)!
    const other = replicas.find((each) => each !== runner)!
    runner.process.cut()
    server.wipe()
    await clock.advanceAsync(MINUTE_MS)
    const reported = other.process.reports.flatMap(({ error }) =>
      isMandateError(error, 'JOB_INTERRUPTED') || isMandateError(error, 'JOB_MISSED') ? [error] : [],
    )
    return { runner, other, reported, record: () => within(1000, other.jobs.last('report')) }
  }
  const close = async (): Promise<void> => {
    for (const { process } of replicas) process.heal()
    await within(MINUTE_MS, Promise.all(replicas.map(({ jobs }) => jobs.close())))
  }
  return { clock, replicas, runs, tick, loseRun, close }
}

test('the tick is reported and recorded as interrupted', async () => {
  const { runs, tick, loseRun, close } = await fleet()
  const { reported, record } = await loseRun()
  expect(reported).toMatchObject([{ code: 'JOB_INTERRUPTED', details: { tick, replica: null } }])
  expect(await record()).toMatchObject({ tick, outcome: 'interrupted', nextTick: tick + HOUR_MS })
  expect(runs).toHaveLength(1)
  await close()
})

test("with 'repeat' the other replica repeats it", async () => {
  const { runs, tick, loseRun, close } = await fleet({ onInterrupted: 'repeat' })
  const { other, record } = await loseRun()
  expect(runs.slice(1)).toEqual([{ id: other.id, tick, attempt: 2 }])
  expect(await record()).toMatchObject({ tick, outcome: 'succeeded' })
  await close()
})

test('a triggered run is repeated too, and the tick before it is not', async () => {
  const { clock, replicas, runs, loseRun, close } = await fleet({ onInterrupted: 'repeat' })
  await clock.advanceAsync(MINUTE_MS)
  void replicas[0]!.jobs.trigger('report')
  const { other } = await loseRun()
  expect(runs.slice(2)).toEqual([{ id: other.id, tick: runs[1]!.tick, attempt: 2 }])
  await close()
})

test('the true outcome replaces the interruption if the replica comes back', async () => {
  const { clock, runs, tick, loseRun, close } = await fleet()
  const { runner, record } = await loseRun()
  runner.process.heal()
  await clock.advanceAsync(MINUTE_MS)
  expect(await record()).toMatchObject({ tick, outcome: 'succeeded', replica: runner.id })
  expect(runs).toHaveLength(1)
  await close()
})
