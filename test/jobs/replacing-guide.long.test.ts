/** Runs the recipes for jobs in docs/guides/replacing.md. The others run on real servers, see `testRecipes`. */
import { once } from 'node:events'
import { expect, it, vi } from 'vitest'
import { memory } from '../../src/backends/memory.ts'
import type { Backend } from '../../src/index.ts'
import { createJobs, type Jobs, type JobsOptions } from '../../src/jobs/index.ts'
import { testCluster } from '../../src/testing/index.ts'
import { documentedExample } from '../conformance/documented-example.ts'

const HOUR_MS = 3_600_000

const { startCleanup } = await documentedExample<{
  startCleanup: (backend: Backend, intervalMs: number, cleanUp: (signal: AbortSignal) => unknown) => Jobs
}>('guides/replacing', '## A timer')
const { applySetting } = await documentedExample<{
  applySetting: (jobs: Jobs, expression: string | undefined, prune: () => unknown) => Promise<void>
}>('guides/replacing', '## A job that users switch off')

const { withErrors } = await documentedExample<{
  withErrors: (logger: object) => JobsOptions['logger']
}>('guides/replacing', '## A log of errors')

const newCluster = () => testCluster({ now: new Date('2027-03-01T02:30:00Z'), leaseMs: HOUR_MS })

it('a daily timer runs at once and then daily, although both replicas are replaced every 20 hours', async () => {
  const cluster = newCluster()
  const cleanUp = vi.fn()
  const runsAfterDeploy = []
  for (const release of [1, 2, 3]) {
    const replicas = ['a', 'b'].map((id) =>
      startCleanup(cluster.process(`${id}${release}`).backend, 24 * HOUR_MS, cleanUp),
    )
    await cluster.advance(20 * HOUR_MS)
    await cluster.run(Promise.all(replicas.map((jobs) => jobs.close())))
    runsAfterDeploy.push(cleanUp.mock.calls.length)
  }
  expect(runsAfterDeploy).toEqual([1, 2, 3])
})

it('a timer continues after a run has hung', async () => {
  const cluster = newCluster()
  const cleanUp = vi
    .fn<(signal: AbortSignal) => unknown>()
    .mockImplementationOnce((signal) => once(signal, 'abort'))
  const jobs = startCleanup(cluster.process('a').backend, HOUR_MS, cleanUp)
  await cluster.advance(2 * HOUR_MS)
  expect(cleanUp).toHaveBeenCalledTimes(3)
  await cluster.run(jobs.close())
})

it('a timer repeats a run whose replica has crashed', async () => {
  const cluster = newCluster()
  const cleanUp = vi
    .fn<(signal: AbortSignal) => unknown>()
    .mockImplementationOnce((signal) => once(signal, 'abort'))
  const crashing = cluster.process('a')
  startCleanup(crashing.backend, 24 * HOUR_MS, cleanUp)
  await cluster.advance(1000)
  const jobs = startCleanup(cluster.process('b').backend, 24 * HOUR_MS, cleanUp)
  crashing.crash()
  await cluster.advance(2 * HOUR_MS)
  expect(cleanUp).toHaveBeenCalledTimes(2)
  await cluster.run(jobs.close())
})

it('a failed job reaches the log of errors', async () => {
  const logger = { info: vi.fn(), error: vi.fn() }
  const jobs = createJobs({ name: 'jobs', backend: memory(), logger: withErrors(logger) })
  jobs.every('cleanup', HOUR_MS, () => Promise.reject(new Error('no space')))
  await expect.poll(() => String(logger.error.mock.calls), { timeout: 20_000 }).toMatch(/cleanup.*no space/)
  await jobs.close()
})

it('a job that was switched off for two nights starts with its next tick, and reports no missed one', async () => {
  const cluster = newCluster()
  const processes = ['a', 'b'].map((id) => cluster.process(id))
  const replicas = processes.map(({ backend }) => createJobs({ name: 'jobs', backend, logger: false }))
  const prune = vi.fn()
  const runsWith = async (expression: string | undefined, hours: number): Promise<number> => {
    prune.mockClear()
    await cluster.run(Promise.all(replicas.map((jobs) => applySetting(jobs, expression, prune))))
    await cluster.advance(hours * HOUR_MS)
    return prune.mock.calls.length
  }

  expect(await runsWith('0 3 * * *', 1)).toBe(1)
  expect(await runsWith(undefined, 48)).toBe(0)
  expect(await runsWith('0 3 * * *', 23)).toBe(0)
  expect(await runsWith('0 3 * * *', 1)).toBe(1)
  expect(processes.flatMap(({ failures }) => failures)).toEqual([])
  await cluster.run(Promise.all(replicas.map((jobs) => jobs.close())))
})
