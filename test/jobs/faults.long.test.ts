import { expect, test } from 'vitest'
import { playFleet } from './faulty-fleet.ts'

const TICKS_PER_SEED = 1000
/** `JOB_SEEDS=100` plays 100,000 ticks. */
const SEEDS = Number(process.env['JOB_SEEDS'] ?? 4)

test.each(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'under faults no tick begins twice, and each one runs or is reported (seed %i)',
  async (seed) => {
    const { counts, violations } = await playFleet(seed, TICKS_PER_SEED)
    expect(violations).toEqual([])
    expect(counts.ticks).toBe(TICKS_PER_SEED)
    // Reporting every tick as missed would satisfy the rule too, and so would faults that never hit.
    expect(counts.completed).toBeGreaterThan(0.7 * TICKS_PER_SEED)
    expect(counts.interrupted).toBeGreaterThan(0)
    expect(counts.missed).toBeGreaterThan(0)
  },
)
