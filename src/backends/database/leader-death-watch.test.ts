import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { LeaderDeathWatch } from './leader-death-watch.ts'
import { Notifier } from './notifier.ts'

const leader = { election: 'job', session: 's', token: 1n }

function setUp() {
  const clock = manualClock()
  const env = { clock, random: seededRandom(1), report: () => undefined }
  const options = {
    env,
    notifier: new Notifier(env.clock),
    suspect: () => undefined,
    leaseMs: 1000,
    connectMs: 1000,
    leaders: 2,
    open: vi.fn<() => Promise<{ close(): Promise<void> }>>(async () => ({ close: () => Promise.resolve() })),
    wait: () => new Promise<never>(() => undefined),
  }
  return { clock, options }
}

it('opens one connection for each leader, up to its limit', async () => {
  const { clock, options } = setUp()
  const wait = new LeaderDeathWatch(options)
  for (const session of ['a', 'a', 'b', 'c']) wait.tryWatch({ ...leader, session })
  await clock.advanceAsync(0)
  expect(options.open).toHaveBeenCalledTimes(2)
})

it('does not count as watching until the wait has had time to reach the server', async () => {
  const { clock, options } = setUp()
  const wait = new LeaderDeathWatch(options)
  expect(wait.tryWatch(leader)).toBe(false)
  await clock.advanceAsync(1)
  expect(wait.tryWatch({ ...leader, election: 'other' })).toBe(false)
  await clock.advanceAsync(100)
  expect(wait.tryWatch(leader)).toBe(true)
})

it('keeps a connection for the next wait, and closes it if none follows', async () => {
  const { clock, options } = setUp()
  const close = vi.fn<() => Promise<void>>(async () => undefined)
  options.open.mockResolvedValue({ close })
  const watch = new LeaderDeathWatch({ ...options, keepMs: 250, wait: async () => [] })
  for (const session of ['a', 'b', 'c']) {
    watch.tryWatch({ ...leader, session })
    await clock.advanceAsync(200)
  }
  expect([options.open.mock.calls.length, close.mock.calls.length]).toEqual([1, 0])
  await clock.advanceAsync(100)
  expect(close).toHaveBeenCalledOnce()
})
