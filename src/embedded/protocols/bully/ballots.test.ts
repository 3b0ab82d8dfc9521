import { expect, it } from 'vitest'
import { recordFreed } from './ballots.ts'
import type { Election } from './state.ts'

/** The session `leader` has released epoch 100. */
function released(): Election {
  const leader = { epoch: 100, stand: { of: { session: 'leader' } } }
  return { leader, freed: new Map([['leader', 100]]) } as Election
}

it('remembers the newest releases when other peers report many older ones', () => {
  const election = released()
  recordFreed(election, { session: 'attempt', epoch: 101 })
  for (let epoch = 1; epoch < 100; epoch++) recordFreed(election, { session: `old ${epoch}`, epoch })
  expect(election.freed.size).toBe(32)
  expect(['leader', 'attempt', 'old 99'].map((session) => election.freed.get(session))).toEqual([
    100, 101, 99,
  ])
})

it('remembers the release of the last leader over many failed attempts', () => {
  const election = released()
  for (let epoch = 101; epoch < 200; epoch++) recordFreed(election, { session: `attempt ${epoch}`, epoch })
  expect(election.freed.get('leader')).toBe(100)
})
