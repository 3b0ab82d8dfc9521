import { expect, it } from 'vitest'
import { foldRecords } from './recovery.ts'

it('the newest record of term and vote applies, even if only the vote changed', () => {
  const { hardState } = foldRecords([
    { type: 'hard-state', term: 1, votedFor: null },
    { type: 'hard-state', term: 1, votedFor: 'b' },
  ])
  expect(hardState).toEqual({ term: 1, votedFor: 'b' })
})

it('a voter recovers what it withdrew', () => {
  const withdrawal = { session: 's', epoch: 4 }
  expect(foldRecords([{ type: 'withdrawal', ...withdrawal }]).withdrawals).toEqual([withdrawal])
})
