import { expect, it } from 'vitest'
import { MandateError } from '../../errors.ts'
import { manualClock } from '../../testing/manual-clock.ts'
import { pause } from '../../waiting/pause.ts'
import { retryAfterStall } from './retry-after-stall.ts'

const timeout = new MandateError('TIMEOUT', 'no answer', { afterMs: 5000 })
const refusal = new MandateError('UNAUTHORIZED', 'wrong password', { reason: 'wrong password' })

it.each([
  ['a time-out without a stall', 1, timeout, 0],
  ['a time-out during a stall', 2, timeout, 6000],
  ['a time-out after a stall', 2, timeout, 3000],
  ['a refusal after a stall', 1, refusal, 6000],
])('%s takes %i attempts', async (_, expected, error, stallMs) => {
  const clock = manualClock()
  let attempts = 0
  const outcome = retryAfterStall(clock, async () => {
    attempts++
    await pause(clock, 5000)
    throw error
  }).catch((thrown: unknown) => thrown)
  await clock.advanceAsync(700)
  await clock.stallAsync(stallMs)
  await clock.advanceAsync(20_000)
  expect([await outcome, attempts, clock.pendingTimers()]).toEqual([error, expected, 0])
})
