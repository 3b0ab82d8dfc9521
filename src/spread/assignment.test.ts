import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { assignSlots, settledSeats } from './assignment.ts'
import type { Situation } from './assignment.ts'
import { KeySet } from './key-set.ts'
import { SLOT_COUNT } from './slots.ts'

const RUNS = { seed: 1, numRuns: 40 }

const perSlot = (max: number) => fc.array(fc.nat(max), { minLength: SLOT_COUNT, maxLength: SLOT_COUNT })
const situations: fc.Arbitrary<Situation> = fc
  .uniqueArray(fc.nat(60), { minLength: 1, maxLength: 50, size: 'max' })
  .chain((seats) =>
    fc.record({
      seats: fc.constant(seats),
      settled: fc.subarray(seats),
      owners: fc.oneof(fc.constant([]), perSlot(2), perSlot(60)),
      weights: fc.oneof(perSlot(1), perSlot(5), perSlot(400)),
    }),
  )

/** Three to five replicas with hashed keys, after their first plan. */
const services = fc
  .tuple(fc.constantFrom(60, 1000, 10_000), fc.integer({ min: 3, max: 5 }), fc.nat())
  .map(([keys, replicas, salt]) => {
    const { weights } = new KeySet(Array.from({ length: keys }, (_, n) => `${n}@${salt}.example`))
    const seats = Array.from({ length: replicas }, (_, seat) => seat)
    return { keys, weights, seats, owners: assignSlots({ owners: [], weights, seats, settled: [] }) }
  })

function keysWhere(weights: readonly number[], counts: (slot: number) => boolean): number {
  return weights.reduce((sum, weight, slot) => sum + (counts(slot) ? weight : 0), 0)
}

function loadsOf(seats: readonly number[], owners: readonly number[], weights: readonly number[]): number[] {
  return seats.map((seat) => keysWhere(weights, (slot) => owners[slot] === seat))
}

async function forAll<T>(values: fc.Arbitrary<T>, check: (value: T) => void): Promise<void> {
  await fc.assert(fc.property(values, check), RUNS)
}

describe('assignSlots', () => {
  it('gives every slot to a live seat', async () => {
    await forAll(situations, (situation) => {
      const owners = assignSlots(situation)
      expect(owners.filter((seat) => situation.seats.includes(seat))).toHaveLength(SLOT_COUNT)
    })
  })

  it('changes nothing when it is applied to its own result', async () => {
    await forAll(situations, (situation) => {
      const owners = assignSlots(situation)
      expect(assignSlots({ ...situation, owners })).toEqual(owners)
    })
  })

  it('moves the slot of a live replica only between settled seats', async () => {
    await forAll(situations, (situation) => {
      const { seats, settled, owners } = situation
      const involved = assignSlots(situation).flatMap((to, slot) => {
        const from = owners[slot] ?? -1
        return from !== to && seats.includes(from) ? [from, to] : []
      })
      expect(involved.filter((seat) => !settled.includes(seat))).toEqual([])
    })
  })

  it('leaves settled loads within a tenth of the mean of each other, or within one slot', async () => {
    await forAll(situations, (situation) => {
      const { seats, weights } = situation
      const loads = loadsOf(seats, assignSlots({ ...situation, settled: seats }), weights)
      const mean = keysWhere(weights, () => true) / seats.length
      expect(Math.max(...loads) - Math.min(...loads)).toBeLessThanOrEqual(Math.max(mean / 10, ...weights))
    })
  })

  it('gives a new replica its share, and moves nothing between the others', async () => {
    await forAll(services, ({ keys, weights, seats, owners }) => {
      const grown = [...seats, 9]
      const next = assignSlots({ owners, weights, seats: grown, settled: grown })
      const mean = keys / grown.length
      expect(Math.max(...loadsOf(grown, next, weights))).toBeLessThanOrEqual(Math.max(mean + 1, mean * 1.1))
      expect(keysWhere(weights, (slot) => next[slot] !== owners[slot] && next[slot] !== 9)).toBe(0)
    })
  })

  it('moves each key about once in a deploy that starts the new replica first', async () => {
    await forAll(services, ({ keys, weights, seats, owners: first }) => {
      let owners = first
      let moves = 0
      for (const replaced of seats) {
        const live = seats.map((seat) => (seat <= replaced ? seat + 10 : seat))
        const next = assignSlots({ owners, weights, seats: live, settled: [] })
        moves += keysWhere(weights, (slot) => next[slot] !== owners[slot])
        owners = next
      }
      expect(moves / keys).toBeLessThan(1.02)
    })
  })
})

describe('settledSeats', () => {
  const settledOf = (...agesMs: number[]): number[] => settledSeats(new Map(agesMs.entries()), 100)

  it('waits until the newest replica has been there for settleMs', () => {
    expect(settledOf(200, 150, 99)).toEqual([])
    expect(settledOf(201, 151, 100)).toEqual([0, 1, 2])
  })

  it('does not let a replica that keeps restarting hold up the others', () => {
    expect(settledOf(900, 300, 5)).toEqual([0, 1])
  })
})
