/** A claim that is never evaluated is not checked. So the seeds must evaluate every claim. */
import { expect, test } from 'vitest'
import { invariantsOf } from './invariants/index.ts'
import { runSeed } from './run.ts'
import { protocols } from './sweep/level.ts'

/** These seeds evaluated every claim when they were chosen. If a change affects their runs, the others follow. */
const rich = { raft: [2, 29], paxos: [1, 6], bully: [1, 2] } as const
const others = Array.from({ length: 100 }, (_, index) => index + 1)

test.each(protocols)(
  'a few seeds of %s evaluate every invariant',
  async (protocol) => {
    const untested = new Set(invariantsOf(protocol).map(({ name }) => name))
    for (const seed of [...rich[protocol], ...others]) {
      if (untested.size === 0) break
      const options = { protocol, simulatedMs: 40_000, peers: [3, 5] } as const
      const { checked, violations } = await runSeed(`evaluations ${seed}`, options)
      expect(violations).toEqual([])
      for (const [name, times] of Object.entries(checked)) if (times > 0) untested.delete(name)
    }
    expect([...untested]).toEqual([])
  },
  120_000,
)
