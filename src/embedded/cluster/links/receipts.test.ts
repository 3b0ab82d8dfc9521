import { expect, it } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { Receipts } from './receipts.ts'

it('answer incoming frames once a second on a busy lane, without a timer that fires', () => {
  const clock = manualClock()
  const sent: number[] = []
  let timersFired = 0
  const receipts = new Receipts(
    {
      ...clock,
      setTimer: (delayMs, fire) =>
        clock.setTimer(delayMs, () => {
          timersFired++
          fire()
        }),
    },
    () => void sent.push(clock.trueMs()),
  )
  for (let beat = 0; beat < 50; beat++) {
    // Several frames arrive in one read.
    receipts.received()
    receipts.received()
    clock.advance(100)
  }
  expect(sent).toEqual([0, 1000, 2000, 3000, 4000])
  expect(timersFired).toBe(0)
})

it('are also sent for the last frames before a pause', () => {
  const clock = manualClock()
  const sent: number[] = []
  const receipts = new Receipts(clock, () => void sent.push(clock.trueMs()))
  receipts.received()
  clock.advance(10)
  receipts.received()
  clock.advance(10_000)
  expect(sent).toEqual([0, 1510])
  expect(clock.pendingTimers()).toBe(0)
  receipts.received()
  receipts.received()
  receipts.stop()
  expect(clock.pendingTimers()).toBe(0)
})
