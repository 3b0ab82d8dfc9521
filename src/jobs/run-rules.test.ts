import { describe, expect, test } from 'vitest'
import { mayBegin } from './run-rules.ts'
import { emptyRecord, withEnd, withoutFurtherAttempts, withStart } from './stored-job.ts'

const TICK = 60_000
const running = withStart(emptyRecord('report'), { tick: TICK, replica: 'a', token: '1', startedAt: TICK })
const interrupted = withEnd(running, { outcome: 'interrupted', endedAt: null })

describe('mayBegin', () => {
  test('allows a later tick than the recorded one, but no earlier tick', () => {
    expect(mayBegin(TICK + 1, interrupted, true)).toBe(true)
    expect(mayBegin(TICK - 1, interrupted, true)).toBe(false)
  })

  test('repeats an interrupted tick only with `repeat`, and never after a pause or cancellation', () => {
    expect(mayBegin(TICK, interrupted, true)).toBe(true)
    expect(mayBegin(TICK, interrupted, false)).toBe(false)
    expect(mayBegin(TICK, withoutFurtherAttempts(interrupted, 'tick'), true)).toBe(false)
  })
})
