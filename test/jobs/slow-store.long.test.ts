import { expect, it } from 'vitest'
import { testWorld } from './replicas.ts'

it.each([
  ['in memory', false],
  ['on a database', true],
])(
  'a job keeps running %s although its next tick is due before each answer of the store',
  async (_, onDatabase) => {
    const world = testWorld({ onDatabase })
    const replicas = ['a', 'b', 'c'].map((id) => world.start(id))
    for (const replica of replicas) replica.jobs.cron('poll', '* * * * * *', replica.work())
    await world.pass(15_000)
    for (const { backend } of replicas) world.store.faults.delayReplies(backend, 1100)
    await world.pass(10_000)
    const before = world.runs.length
    await world.pass(40_000)
    expect(world.runs.length).toBeGreaterThan(before + 1)
  },
)
