// oxlint-disable typescript/no-deprecated -- old names are tested
import { expect, it } from 'vitest'
import type { Clock } from '../index.ts'
import { manualClock } from '../testing/manual-clock.ts'
import { withBothNames } from './clock-option.ts'

it('accepts a clock with the method names of the first release, and offers both', () => {
  const { upper, lower, elapsedMs, wallMs, setTimer, afterPoll } = manualClock()
  const older: Clock = { upper, lower, elapsedMs, wallMs, setTimer, afterPoll }
  const clock = withBothNames(older)
  expect(clock.monotonicMs()).toBe(lower())
  expect(clock.lower()).toBe(lower())
  expect(clock.holderInstant()).toEqual(upper())
  expect(clock.upper()).toEqual(upper())
})
