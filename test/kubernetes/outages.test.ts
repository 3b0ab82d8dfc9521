/** The figures of `config print` hold for an outage that begins with a renewal, which is the worst case. */
import { it } from 'vitest'
import { resolveDurations } from '../../src/backends/kubernetes/duration-options.ts'
import { pause } from '../../src/waiting/pause.ts'
import { durationFigures } from '../../src/lease/durations.ts'
import { quick, steadyStage } from './stage.ts'

/** The figures leave out round trips. */
const ROUND_TRIPS_MS = 300
const durations = resolveDurations(quick)
const figures = durationFigures(durations, { maxClockDrift: 0.001, tickMs: 1 })

it.concurrent.for([
  [{ is: 'refused', status: 503 }, figures.toleratedRefusalMs],
  [{ is: 'hangs' }, figures.toleratedSilenceMs],
] as const)(
  'a leadership survives the tolerated outage: %o',
  async ([fault, ms], { expect, onTestFinished }) => {
    const { api, process, clock } = await steadyStage(onTestFinished)
    const leadership = await process(quick).election('a').campaign()
    await pause(clock, 500)
    let endMs: number | undefined
    api.fault = () => {
      endMs ??= clock.monotonicMs() + ms - ROUND_TRIPS_MS
      return clock.monotonicMs() < endMs ? fault : undefined
    }
    await pause(clock, durations.leaseMs)
    expect(endMs).toBeLessThan(clock.monotonicMs())
    expect(leadership.isValid()).toBe(true)
  },
)
