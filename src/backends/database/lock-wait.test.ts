import { expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { seededRandom } from '../../testing/seeded-random.ts'
import { withBothNames } from '../clock-option.ts'
import { LockWait } from './lock-wait.ts'
import { Notices } from './notices.ts'

it.each([
  [2, 0],
  [3, 1],
  [10, 4],
])('of a pool of %i, the waits of all backends take %i connections', async (max, expected) => {
  const clock = withBothNames(manualClock())
  const options = {
    ...{ env: { clock, random: seededRandom(1), report: () => undefined }, notices: new Notices(clock) },
    ...{ database: { totalCount: 0, options: { max } }, leaseMs: 1000, connectMs: 1000, leaders: Infinity },
    open: () => Promise.resolve({ close: () => Promise.resolve() }),
    wait: () => Promise.resolve([]),
  }
  const waits = Array.from({ length: 6 }, () => new LockWait(options))
  expect(waits.filter((wait) => wait.covers({ election: 'job', session: 's', seen: 1n }))).toHaveLength(
    expected,
  )
  await Promise.all(waits.map((wait) => wait.close()))
})
