import { expect, test } from 'vitest'
import { isDue, isSameHost } from './once-per.ts'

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
  ['two default ids of one host', 'web-a1b2c3d4', 'web-99887766', true],
  ['the same explicit id', 'backup-1', 'backup-1', true],
  ['another host', 'web-a1b2c3d4', 'db1-99887766', false],
  ['a host whose name begins alike', 'web-a1b2c3d4', 'web-2-99887766', false],
  ['two explicit ids', 'backup-1', 'backup-2', false],
])('%s: %s and %s being one host is %s', (_, ownId, otherId, expected) => {
  expect(isSameHost(ownId, otherId, 'web')).toBe(expected)
})
