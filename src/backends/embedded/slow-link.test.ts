import { expect, it, vi } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import { reportingSlowLink } from './slow-link.ts'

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
