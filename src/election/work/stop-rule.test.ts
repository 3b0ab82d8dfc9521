import { expect, it } from 'vitest'
import { moreUrgent, stopTimes } from './stop-rule.ts'

const never = Infinity

it.each([
  ['planned', undefined, 10, never],
  ['planned', 3, never, 3],
  ['planned', 10, never, 10],
  ['planned', 60, 10, 60],
  ['unplanned', undefined, never, 10],
  ['unplanned', 0, never, 0],
  ['unplanned', 60, 10, 60],
  ['forced', undefined, never, 10],
  ['forced', 3, never, 3],
  ['forced', 60, never, 10],
  ['forced', never, never, 10],
] as const)(
  'with a lease of 10, a stop that is %s and has drainMs %s is stuck after %d and ends after %d',
  (kind, drainMs, stuckAfterMs, limitMs) => {
    expect(stopTimes(kind, { leaseMs: 10, drainMs })).toEqual({ stuckAfterMs, limitMs })
  },
)

it.each([
  ['planned', 'unplanned', 'unplanned'],
  ['unplanned', 'planned', 'unplanned'],
  ['unplanned', 'forced', 'forced'],
  ['forced', 'unplanned', 'forced'],
] as const)('a stop that is %s and then %s counts as %s', (first, second, kind) => {
  expect(moreUrgent(first, second)).toBe(kind)
})
