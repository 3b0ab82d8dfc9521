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

it('lists a led election behind more finished ones than fit an answer', () => {
  const rows = rowsBehind(1199)
  expect([rows[0]?.name, rows.length, isCut(rows)]).toEqual(['e1199', 1000, false])
})

it('marks a list without room for all led elections', () => {
  expect(isCut(rowsBehind(0))).toBe(true)
})
