import { expect, test } from 'vitest'
import { NOT_RENEWED, RestartPause, ShortLeaderships, startsAgain } from './restart.ts'

test.each([
  ['never', 0, false],
  ['never', 1, false],
  ['on-failure', 0, false],
  ['on-failure', 1, true],
  ['on-failure', 137, true],
  ['always', 0, true],
  ['always', 1, true],
] as const)('--restart %s after exit code %i: %s', (policy, code, again) => {
  expect(startsAgain(policy, code)).toBe(again)
})

test('the restart delay doubles up to ten seconds, and resets after a long run', () => {
  const pause = new RestartPause()
  const pauses = Array.from({ length: 9 }, () => pause.after(5))
  expect(pauses).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000])
  expect(pause.after(9_999)).toBe(10_000)
  expect(pause.after(10_000)).toBe(100)
})

test('three short leaderships in a row are reported once', () => {
  const short = new ShortLeaderships()
  const reported = [0, 100, 5000, 0, 0, 0, 0].map(
    (ledMs) => short.ended(NOT_RENEWED, ledMs, 3000) !== undefined,
  )
  expect(reported).toEqual([false, false, false, false, false, true, false])
  expect(short.isLasting).toBe(true)
  short.ended('revoked', 0, 3000)
  expect(short.isLasting).toBe(false)
})

test('only the seventh delay in a row is marked as the peak', () => {
  const pause = new RestartPause()
  const marks = Array.from({ length: 12 }, () => pause.after(0) > 0 && pause.hasJustPeaked)
  expect([marks.indexOf(true), marks.lastIndexOf(true)]).toEqual([6, 6])
})
