import { expect, it } from 'vitest'
import { messageOf } from '../../../errors.ts'
import { manualClock } from '../../../testing/manual-clock.ts'
import { openStorage } from './open-storage.ts'

it.each([
  [4999, []],
  [60_000, [expect.stringContaining('check the disk')]],
])('a log that takes %i ms to open is reported only if that is 5 s or more', async (ms, expected) => {
  const clock = manualClock()
  const reported: string[] = []
  const opening = openStorage({
    self: 'a',
    clock,
    report: ({ error }) => void reported.push(messageOf(error)),
    storage: {
      open: () => new Promise<never>((resolve) => clock.setTimer(ms, () => resolve('log' as never))),
    },
  })
  clock.advance(ms)
  expect(await opening).toBe('log')
  expect(reported).toEqual(expected)
  expect(clock.pendingTimers()).toBe(0)
})
