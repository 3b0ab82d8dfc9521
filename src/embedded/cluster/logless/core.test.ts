import { expect, it } from 'vitest'
import type { ElectionStatus } from '../wire/messages.ts'
import { electionRows, isCut } from './core.ts'

/** The rows of 1,200 elections, of which the first ones are not used any more. */
function rowsBehind(unused: number): readonly ElectionStatus[] {
  return electionRows(Array.from({ length: 1200 }).keys(), (index) => ({
    name: `e${index}`,
    exclusivity: 'time',
    leader: index < unused ? null : { id: 'a', token: 1n, metadata: {} },
    heldMs: null,
    expiresInMs: null,
    waiting: [],
    lastReason: null,
  }))
}

it('lists an election with a leader even after more unused ones than fit into an answer', () => {
  const rows = rowsBehind(1199)
  expect([rows[0]?.name, rows.length, isCut(rows)]).toEqual(['e1199', 1000, false])
})

it('marks the list as incomplete if elections with a leader do not all fit', () => {
  expect(isCut(rowsBehind(0))).toBe(true)
})
