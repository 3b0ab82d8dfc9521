import { expect, test } from 'vitest'
import { playFleet } from './faulty-fleet.ts'

const TICKS_PER_SEED = 1000
/** `JOB_SEEDS=100` plays 100,000 ticks. */
const SEEDS = Number(process.env['JOB_SEEDS'] ?? 4)
const FIRST_SEED = Number(process.env['JOB_FIRST_SEED'] ?? 1)

const seeds = Array.from({ length: SEEDS }, (_, index) => FIRST_SEED + index)
let interruptions = 0

test.each(seeds.map((seed) => [seed, seed % 2 === 0 ? 'a database' : 'memory'] as const))(
  'under faults no attempt begins twice, no tick is lost in silence, and retries happen (seed %i, on %s)',
  async (seed, store) => {
    const { counts, violations } = await playFleet(seed, TICKS_PER_SEED, { onDatabase: store !== 'memory' })
    expect(violations).toEqual([])
    expect(counts.ticks).toBe(TICKS_PER_SEED)
    // Reporting every tick as missed would satisfy the rule too, and so would faults that never hit.
    expect(counts.ran).toBeGreaterThan(0.6 * TICKS_PER_SEED)
    const { interrupted, ...others } = counts
    expect(Object.entries(others).filter(([, count]) => count === 0)).toEqual([])
    interruptions += interrupted
  },
)

// Runs are short and begin together, so the few kills of a single seed may miss them all.
test.runIf(SEEDS >= 4)('the seeds together have interrupted some runs', () => {
  expect(interruptions).toBeGreaterThan(0)
})
