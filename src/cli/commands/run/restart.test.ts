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
  const pauses = Array.from({ length: 9 }, () => pause.after(5, 0))
  expect(pauses).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000])
  expect(pause.after(9_999, 0)).toBe(10_000)
  expect(pause.after(10_000, 0)).toBe(100)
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

test.each([
  ['another quick failure', 5, 1, true],
  ['a success', 5, 0, false],
  ['a failure after a long run', 10_000, 1, false],
])(
  'seven quick failures mean that the command keeps failing. Then comes %s',
  (_, ranMs, code, stillFails) => {
    const pause = new RestartPause()
    const verdicts = Array.from({ length: 7 }, () => pause.after(5, 1) > 0 && pause.keepsFailing)
    expect(verdicts.indexOf(true)).toBe(6)
    pause.after(ranMs, code)
    expect(pause.keepsFailing).toBe(stillFails)
  },
)
