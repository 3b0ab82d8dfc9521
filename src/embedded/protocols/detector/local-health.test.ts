import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { LocalHealth } from './local-health.ts'

describe('local health', () => {
  it('adds nothing while timers are on time', () => {
    const health = new LocalHealth(500)
    for (let now = 0; now < 1000; now += 10) health.late(5, now)
    expect(health.marginMs(1000)).toBe(0)
    expect(health.graceMs(5)).toBe(0)
  })

  it('adds the longest recent lag, which fades with its half-life', () => {
    const health = new LocalHealth(500)
    health.late(200, 0)
    health.late(50, 100)
    expect(health.marginMs(0)).toBe(200)
    expect(health.marginMs(2000)).toBeCloseTo(100, 6)
    expect(health.marginMs(20_000)).toBe(0)
  })

  it('never exceeds its maximum', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(1e6), fc.nat(1e4))), (lags) => {
        const health = new LocalHealth(500)
        let now = 0
        for (const [lateMs, passed] of lags) {
          health.late(lateMs, (now += passed))
          expect(health.marginMs(now)).toBeLessThanOrEqual(500)
          expect(health.marginMs(now)).toBeGreaterThanOrEqual(lateMs > 5 ? Math.min(lateMs, 500) : 0)
          expect(health.graceMs(lateMs)).toBeLessThanOrEqual(Math.min(lateMs, 500))
        }
      }),
    )
  })

  it('keeps a longer lag when a shorter one follows', () => {
    const health = new LocalHealth(500)
    health.late(400, 0)
    const before = health.marginMs(500)
    health.late(before / 2, 500)
    expect(health.marginMs(500)).toBeCloseTo(before, 6)
  })

  it('reports whether it was late since an instant', () => {
    const health = new LocalHealth(500)
    expect(health.lateSince(-1e9)).toBe(false)
    health.late(100, 50)
    expect(health.lateSince(49)).toBe(true)
    expect(health.lateSince(50)).toBe(false)
  })
})
