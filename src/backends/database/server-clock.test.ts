import { describe, expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { ServerClock } from './server-clock.ts'

const WINDOW_MS = 1000

/**
 * Gives a process one answer every 100 ms, each from a server whose clock is this far ahead of its own. Returns how far
 * ahead it then takes the server to be.
 */
function assumedAheadMs(answers: readonly number[]): number {
  const clock = manualClock()
  const serverClock = new ServerClock(clock)
  for (const aheadMs of answers) {
    clock.advance(100)
    serverClock.saw((clock.wallMs() + aheadMs) * 1000)
  }
  return serverClock.earliestUs(WINDOW_MS) / 1000 - clock.wallMs()
}

const times = (count: number, aheadMs: number): number[] => Array.from({ length: count }, () => aheadMs)

describe("the server's clock", () => {
  it.for<[string, number[], number]>([
    ['is believed at once if it is behind', [-500], -500],
    ['is not believed at first if it is ahead, because it may just have jumped', times(10, 500), 0],
    ['is believed when it has been ahead for a whole window', times(11, 500), 500],
    ['is followed at once when it steps back', [...times(11, 500), 200], 200],
    ['is not followed within a window of a forward step', [-500, ...times(10, 300)], -500],
    ['is followed a window after a forward step', [-500, ...times(11, 300)], 300],
    ['is taken at its lowest if it steps back and forth', [0, 400, -300, 400, -100], -300],
  ])('%s', ([, answers, expected]) => {
    expect(assumedAheadMs(answers)).toBe(expected)
  })

  it('counts as the same since it got its name, always if it has none, and never behind routers', () => {
    const clock = manualClock()
    const serverClock = new ServerClock(clock)
    const sameForMs = (['first', 'first', 'second', null, undefined] as const).map((clockId) => {
      serverClock.sawSource(clockId)
      clock.advance(100)
      return clock.monotonicMs() - serverClock.sameSinceMs
    })
    expect(sameForMs).toEqual([100, 200, 100, -Infinity, Infinity])
  })
})
