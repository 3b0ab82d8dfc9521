import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { withBothNames } from '../../contract/clock-option.ts'
import { LockWait } from './lock-wait.ts'
import { Notices } from './notices.ts'

const leader = { election: 'job', session: 's', seen: 1n }

function pool(max: number) {
  const clock = manualClock()
  const env = { clock: withBothNames(clock), random: seededRandom(1), report: () => undefined }
  const options = {
    env,
    notices: new Notices(env.clock),
    database: { totalCount: 0, options: { max } },
    leaseMs: 1000,
    connectMs: 1000,
    leaders: Infinity,
    open: vi.fn<() => Promise<{ close(): Promise<void> }>>(async () => ({ close: () => Promise.resolve() })),
    wait: () => new Promise<never>(() => undefined),
  }
  return { clock, options }
}

it.each([
  [2, 0],
  [3, 1],
  [10, 4],
])('of a pool of %i, the waits of all backends take %i connections', async (max, expected) => {
  const { clock, options } = pool(max)
  for (let backend = 0; backend < 6; backend++) new LockWait(options).covers(leader)
  await clock.advanceAsync(0)
  expect(options.open).toHaveBeenCalledTimes(expected)
})

it('covers() is false until the wait has had time to reach the server', async () => {
  const { clock, options } = pool(10)
  const wait = new LockWait(options)
  expect(wait.covers(leader)).toBe(false)
  await clock.advanceAsync(1)
  expect(wait.covers({ ...leader, election: 'other' })).toBe(false)
  await clock.advanceAsync(100)
  expect(wait.covers(leader)).toBe(true)
})
