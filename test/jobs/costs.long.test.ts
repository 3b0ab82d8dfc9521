/** The requests that jobs send, counted on the database driver and a model server. `npm run bench jobs` measures real ones. */
import { expect, onTestFinished, test } from 'vitest'
import { isMandateError } from '../../src/errors.ts'
import { createJobs, type Jobs } from '../../src/jobs/index.ts'
import { pause } from '../../src/waiting/pause.ts'
import type { ModelProcess } from '../support/database/model-process.ts'
import { scene } from '../support/database/scene.ts'

const LEASE_MS = 10_000
const NEVER = '0 0 29 2 *'

/** Settled replicas that all have the job `sync`, and a process without it. */
async function fleet(
  size: number,
  { expression = NEVER, workMs = 0, leaseMs = LEASE_MS, hasNotifications = true } = {},
) {
  const { clock, server, start, within } = scene({ hasNotifications })
  const runs: { readonly process: ModelProcess; readonly atMs: number }[] = []
  const all: { readonly process: ModelProcess; readonly jobs: Jobs }[] = []
  const open = (id: string): (typeof all)[number] => {
    const process = start(id, leaseMs)
    all.push({ process, jobs: createJobs({ name: 'jobs', backend: process.backend, timezone: 'UTC' }) })
    return all.at(-1)!
  }
  onTestFinished(async () => {
    for (const { process } of all) process.heal()
    await within(10 * leaseMs, Promise.all(all.map(({ jobs }) => jobs.close())))
  })
  const operator = open('operator').jobs
  const replicas = Array.from({ length: size }, (_, index) => open(`r${index}`))
  for (const { process, jobs } of replicas)
    jobs.cron('sync', expression, ({ signal }) => {
      runs.push({ process, atMs: clock.trueMs() })
      return pause(process.clock, workMs, signal)
    })
  await clock.advanceAsync(30_000)
  const count = (): number => replicas.reduce((sum, { process }) => sum + process.requests.length, 0)
  /** The requests of all replicas in the next `ms`. */
  const requestsIn = async (ms: number): Promise<number> => {
    const before = count()
    await clock.advanceAsync(ms)
    return count() - before
  }
  /** How long after it was stored a trigger begins. */
  const triggerDelay = async (): Promise<number> => {
    await within(1000, operator.trigger('sync'))
    const [storedAtMs, earlier] = [clock.trueMs(), runs.length]
    await clock.advanceAsync(leaseMs + 1000)
    return (runs[earlier]?.atMs ?? Infinity) - storedAtMs
  }
  const untilTick = (): Promise<void> =>
    clock.advanceAsync(59_900 - (replicas[0]!.process.clock.wallMs() % 60_000))
  return { clock, server, within, operator, replicas, runs, requestsIn, triggerDelay, untilTick }
}

test.each([3, 10, 40])('one tick on %i replicas takes at most 13 requests for each', async (size) => {
  const { runs, requestsIn, untilTick } = await fleet(size, { expression: '* * * * *', workMs: 500 })
  await untilTick()
  runs.length = 0
  expect(await requestsIn(3000)).toBeLessThanOrEqual(13 * size)
  expect(runs).toHaveLength(1)
})

test.each([
  [3, 9],
  [10, 20],
])(
  'a quick job that is due every second takes %i replicas at most %i requests a tick',
  async (size, most) => {
    const { runs, requestsIn } = await fleet(size, { expression: '* * * * * *', workMs: 20 })
    runs.length = 0
    expect((await requestsIn(30_000)) / 30).toBeLessThanOrEqual(most)
    expect(runs).toHaveLength(30)
  },
)

test('a replica begins its own trigger without yielding the controls to others', async () => {
  const { clock, within, replicas, runs } = await fleet(1)
  const askedAtMs = clock.trueMs()
  await within(1000, replicas[0]!.jobs.trigger('sync'))
  await clock.advanceAsync(1000)
  expect(runs[0]!.atMs - askedAtMs).toBeLessThan(50)
})

test('the requests for a triggered run grow no faster than the replicas', async () => {
  const each: number[] = []
  for (const size of [10, 40]) {
    const { within, operator, requestsIn } = await fleet(size, { workMs: 500 })
    await within(1000, operator.trigger('sync'))
    each.push((await requestsIn(3000)) / size)
  }
  expect(each[1]).toBeLessThanOrEqual(1.2 * each[0]!)
})

test('a crashed run is still reported within about a lease, and all standbys then leave', async () => {
  const { clock, replicas, runs, untilTick, requestsIn } = await fleet(10, {
    expression: '* * * * *',
    workMs: 20_000,
  })
  await untilTick()
  await clock.advanceAsync(2000)
  runs.at(-1)!.process.cut()
  await clock.advanceAsync(LEASE_MS + 1000)
  const survivors = replicas.filter(({ process }) => process !== runs.at(-1)!.process)
  const reports = survivors.flatMap(({ process }) => process.reports)
  expect(reports.filter(({ error }) => isMandateError(error, 'JOB_INTERRUPTED'))).toHaveLength(1)
  expect(await requestsIn(LEASE_MS)).toBeLessThanOrEqual(4 * replicas.length)
})

test('with notifications, 3 idle replicas send at most 40 requests a minute and triggers need no poll', async () => {
  const { clock, requestsIn, triggerDelay } = await fleet(3)
  // Each process sweeps the store once soon after its start.
  await clock.advanceAsync(180_000)
  expect(await requestsIn(60_000)).toBeLessThanOrEqual(40)
  expect(await triggerDelay()).toBeLessThan(50)
})

test('without notifications, a trigger waits for at most one poll of 2 s', async () => {
  const { triggerDelay } = await fleet(1, { hasNotifications: false })
  for (let round = 0; round < 3; round++) expect(await triggerDelay()).toBeLessThan(2100)
})

test('a lost notification delays a trigger by at most 10 s', async () => {
  const { server, triggerDelay } = await fleet(1)
  server.listeners.clear()
  expect(await triggerDelay()).toSatisfy((ms: number) => ms > 50 && ms < 10_100)
})
