import { expect, test } from 'vitest'
import { isDue } from './once-per.ts'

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
