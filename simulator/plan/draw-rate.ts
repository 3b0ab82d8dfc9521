import type { Timing } from '../../src/lease/timing.ts'
import type { Stream } from './random-streams.ts'

/** Within the permitted drift, and often at its limits. */
export function drawRate({ maxClockDrift }: Timing, chance: Stream): number {
  const part = chance.pick([-1, 1, chance.between(-1, 1)])
  return 1 + 0.999 * part * maxClockDrift
}
