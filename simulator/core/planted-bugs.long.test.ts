import { expect, it } from 'vitest'
import { cloneRoot } from '../mutants/mutant.ts'
import { Program } from '../mutants/program.ts'

const seeds = { world: 'raft-cores', firstSeed: 1 } as const
const root = cloneRoot()
const LIMIT_MS = 100_000

it.each([
  ['vote-not-written', /durable-before-told|one-vote-per-term/],
  ['vote-counted-twice', /elected-by-majority/],
  ['log-check-by-term', /leader-completeness|committed-is-durable|state-machine-safety|nothing-fails/],
  ['leader-counts-what-is-not-durable', /committed-is-durable/],
  ['append-without-consistency-check', /log-matching/],
  ['step-down-clears-vote', /one-vote-per-term/],
  ['expired-by-one-withdrawal', /expire-needs-majority/],
  ['keepalive-acknowledged-after-withdrawal', /no-support-after-withdrawal/],
])('seeds of the Raft core see the planted bug %s', async (name, invariant) => {
  const program = new Program(root, undefined, name)
  const { sight } = await program.play({ ...seeds, seeds: 200 }, LIMIT_MS)
  expect(sight?.invariant).toMatch(invariant)
})

it('seeds of the Raft core see nothing without a planted bug', async () => {
  expect(await new Program(root).play({ ...seeds, seeds: 20 }, LIMIT_MS)).toEqual({ tried: 20, sight: null })
})
