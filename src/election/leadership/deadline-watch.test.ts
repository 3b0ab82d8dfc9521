import { describe, expect, it } from 'vitest'
import { DeadlineWatch } from './deadline-watch.ts'
import type { Deadline } from './deadline-watch.ts'
import { manualClock } from '../../testing/manual-clock.ts'

function scene() {
  const clock = manualClock()
  let armed = 0
  const watch = new DeadlineWatch({
    ...clock,
    setTimer: (delayMs, fire) => {
      armed++
      return clock.setTimer(delayMs, fire)
    },
  })
  const expired: string[] = []
  const deadline = (name: string, atMs: number, checkEveryMs = Number.POSITIVE_INFINITY) => {
    const entry: Deadline & { atMs: number } = {
      atMs: clock.monotonicMs() + atMs,
      checkEveryMs,
      remainingMs: () => Math.max(0, entry.atMs - clock.monotonicMs()),
      expire: () => {
        expired.push(`${name} at ${clock.trueMs()}`)
        watch.remove(entry)
      },
    }
    watch.add(entry)
    return entry
  }
  return { clock, watch, expired, deadline, armed: () => armed }
}

describe('DeadlineWatch', () => {
  it('needs one timer for thousands of deadlines, and none after the last', () => {
    const { clock, watch, deadline } = scene()
    const all = Array.from({ length: 5000 }, (_, index) => deadline(`${index}`, 1000))
    expect(clock.pendingTimers()).toBe(1)
    for (const each of all) watch.remove(each)
    expect(clock.pendingTimers()).toBe(0)
  })

  it('does not change its timer at a renewal', () => {
    const { clock, deadline, expired, armed } = scene()
    const entry = deadline('a', 1000)
    for (let passed = 0; passed < 900; passed += 100) {
      clock.advance(100)
      entry.atMs = clock.monotonicMs() + 1000
    }
    expect(armed()).toBe(1)
    clock.advance(100)
    expect(armed()).toBe(2)
    clock.advance(900)
    expect(expired).toEqual(['a at 1900'])
    expect(clock.pendingTimers()).toBe(0)
  })

  it('fires for the earliest deadline, and then for the others', () => {
    const { clock, deadline, expired } = scene()
    deadline('late', 1000)
    deadline('early', 200)
    deadline('between', 500)
    clock.advance(2000)
    expect(expired).toEqual(['early at 200', 'between at 500', 'late at 1000'])
  })

  it('still fires for a deadline after another one was removed', () => {
    const { clock, watch, deadline, expired } = scene()
    deadline('kept', 1000)
    watch.remove(deadline('removed', 500))
    clock.advance(2000)
    expect(expired).toEqual(['kept at 1000'])
  })

  it('sets no timer while it has no deadline', () => {
    const { clock, watch } = scene()
    watch.checkSoon()
    expect(clock.pendingTimers()).toBe(0)
  })

  it('checks at intervals, because timers do not run while the machine is suspended', () => {
    const { clock, deadline, expired } = scene()
    const entry = deadline('a', 1000, 125)
    clock.advance(300)
    entry.atMs = clock.monotonicMs()
    clock.advance(100)
    expect(expired).toEqual(['a at 375'])
  })

  it('waits for whole milliseconds, so that it does not spin', () => {
    const { clock, deadline, armed, expired } = scene()
    deadline('a', 0.0000001)
    clock.advance(1)
    expect(expired).toEqual(['a at 1'])
    expect(armed()).toBe(1)
  })

  it('checkSoon() checks at once', () => {
    const { clock, watch, deadline, expired } = scene()
    const entry = deadline('a', 1000)
    entry.atMs = clock.monotonicMs()
    watch.checkSoon()
    expect(expired).toEqual([])
    clock.advance(0)
    expect(expired).toEqual(['a at 0'])
  })
})
