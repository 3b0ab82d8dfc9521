import { expect, test } from 'vitest'
import { isDue, retryVerdict } from './once-per.ts'

test.each([
  ['a host whose clock is behind', 86_400, -5, false],
  ['a host whose clock is ahead', 86_400, 5, false],
  ['the hour that DST repeats', 86_400, 3600, false],
  ['late on the same day', 86_400, 22 * 3600, false],
  ['a day of 23 hours on a slow clock', 86_400, 23 * 3600 - 30, true],
  ['the same minute', 60, 10, false],
  ['the next minute on a slow clock', 60, 50, true],
])('%s: with a period of %i s, being due after %i s is %s', (_, periodS, afterS, expected) => {
  const midnight = Date.UTC(2027, 2, 28)
  expect(isDue(midnight + afterS * 1000, midnight, periodS * 1000)).toBe(expected)
})

test.each([
  ['succeeded', 90, false, 'skip'],
  ['succeeded', 110, true, 'skip'],
  ['running', null, true, 'repeat'],
  ['interrupted', null, false, 'repeat'],
  ['interrupted', 110, true, 'repeat'],
  ['failed', 90, false, 'repeat'],
  ['failed', 110, false, 'fail'],
  // The clock of the host that has failed is behind.
  ['failed', 90, true, 'fail'],
] as const)(
  'after the outcome %s at %s, a retry that began at 100 (having waited: %s) is to %s',
  (outcome, endedAt, hasWaited, verdict) => {
    expect(retryVerdict({ outcome, endedAt }, { atMs: 100, hasWaited })).toBe(verdict)
  },
)
