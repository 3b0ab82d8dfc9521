import { expect, it, vi } from 'vitest'
import { manualClock } from '../../../testing/manual-clock.ts'
import { LateRenewals, reportingSlowLink } from './slow-link.ts'

it.each([
  [[700, 700, 10, 700, 700], 0],
  [[700, 700, 700, 10, 700, 700, 700], 1],
])('reports connections of %j ms %i times', async (durations, times) => {
  const [clock, report] = [manualClock(), vi.fn()]
  const connect = reportingSlowLink(async () => ({}) as never, 100, { clock, report })
  for (const ms of durations) {
    const connecting = connect({ role: 'candidate' } as never)
    clock.advance(ms)
    await connecting
  }
  expect(report).toHaveBeenCalledTimes(times)
})

it.each([
  [1, 0],
  [100, 1],
])('reports late renewals that are %i ms apart %i times', (apartMs, times) => {
  const [clock, report] = [manualClock(), vi.fn()]
  const late = new LateRenewals({ clock, report }, { heartbeatMs: 100, leaseMs: 1000 })
  for (let count = 0; count < 100; count++) {
    clock.advance(apartMs)
    late.record(true)
  }
  expect(report).toHaveBeenCalledTimes(times)
})
