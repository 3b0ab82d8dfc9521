import { expect, test } from 'vitest'
import { isDue, skipOf } from './skip-rule.ts'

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

const plain = { atMs: 100, periodMs: 1000, retryFailed: false, hasWaited: false, isSurplus: false }
const retry = { ...plain, retryFailed: true }
const STARTS = {
  'a plain start': plain,
  'a retry': retry,
  'a retry that has waited': { ...retry, hasWaited: true },
  'a second waiting retry': { ...retry, hasWaited: true, isSurplus: true },
}

test.each([
  ['a plain start', 'running', null, 0],
  ['a plain start', 'succeeded', 90, 0],
  ['a plain start', 'failed', 90, 1],
  ['a plain start', 'interrupted', 90, 1],
  ['a plain start', 'interrupted', null, 1],
  ['a plain start', 'failed', 110, 0],
  ['a plain start', 'interrupted', 110, 1],
  ['a retry', 'succeeded', 90, 0],
  ['a retry', 'interrupted', null, 'a run'],
  ['a retry', 'failed', 90, 'a run'],
  ['a retry', 'failed', 110, 1],
  ['a retry that has waited', 'succeeded', 110, 0],
  ['a retry that has waited', 'running', null, 'a run'],
  ['a retry that has waited', 'interrupted', 110, 'a run'],
  // The clock of the host that has failed is behind.
  ['a retry that has waited', 'failed', 90, 1],
  ['a second waiting retry', 'running', null, 75],
  ['a second waiting retry', 'interrupted', null, 'a run'],
] as const)(
  '%s that began at 100, after the outcome %s at %s, leads to %s',
  (start, outcome, endedAt, expected) => {
    const run = { tick: 50, replica: 'a', outcome, endedAt, error: null }
    expect(skipOf(run, STARTS[start], 200)?.code ?? 'a run').toBe(expected)
  },
)

test.each(Object.entries(STARTS))(
  '%s neither repeats nor passes a run with an unknown outcome',
  (_, start) => {
    const run = { tick: 50, replica: 'a', outcome: 'throttled' as never, endedAt: 110, error: null }
    expect(skipOf(run, start, 200)).toMatchObject({ code: 1, why: expect.stringContaining("'throttled'") })
  },
)
