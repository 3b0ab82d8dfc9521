/** More jobs than their list can hold. */
import { expect, it, onTestFinished } from 'vitest'
import { createJobs } from '../../src/jobs/index.ts'
import { parseList } from '../../src/jobs/store/job-list.ts'
import { testWorld, type World } from './replicas.ts'

/** The list escapes these characters, so about a hundred of the names fill it. */
const names = Array.from({ length: 110 }, (_, n) => `${'é'.repeat(95)}-${n}`)

async function replica(world: World, id: string, jobs: readonly string[]) {
  const backend = world.backend(id)
  const shop = createJobs({ name: 'shop', backend, timezone: 'UTC', logger: false })
  onTestFinished(() => world.settle(backend.close()))
  for (const job of jobs) shop.cron(job, '0 0 1 7 *', () => undefined)
  await world.pass(5000)
  const list = async () =>
    parseList(await world.settle(backend.memo!.read('shop.jobs', new AbortController())), 0)
  return { shop, list }
}

it('a full list says that jobs are missing, until all of them have found room', async () => {
  const world = testWorld()
  const { shop, list } = await replica(world, 'a', names)
  const forget = async (job: string): Promise<void> => {
    await world.settle(shop.unschedule(job))
    await world.settle(shop.forget(job))
  }
  expect(await world.settle(shop.metrics())).toContain('mandate_job_list_full{name="shop"} 1')
  let left = names.length
  for (let now = await list(); now.jobs.size < left; now = await list()) {
    expect(names).toContain(now.omitted)
    expect(now.jobs).not.toContain(now.omitted)
    await forget(left-- % 2 === 0 ? now.omitted! : [...now.jobs][0]!)
  }
  expect(left).toBeLessThan(names.length - 2)
  expect((await list()).omitted).toBeUndefined()
})

it("another process's change keeps the mark, although it makes room for one job", async () => {
  const world = testWorld()
  const { shop } = await replica(world, 'a', names)
  await world.settle(shop.close())
  const { shop: other, list } = await replica(world, 'b', [])
  const { jobs, omitted } = await list()
  await world.settle(other.forget([...jobs][0]!))
  expect(names).toContain(omitted)
  expect((await list()).omitted).toBe(omitted)
})
