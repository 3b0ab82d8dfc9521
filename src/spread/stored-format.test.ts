/** Replicas of different releases share a spread. If one of these values changes, two of them can lead the same key. */
import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { spreadElectionName, spreadOfElection } from '../contract/spread-names.ts'
import { KEYS_MAX } from './key-set.ts'
import { decodePlan, encodePlan, MEMBER, SEAT_COUNT } from './plan.ts'
import { decodeSeat, encodeSeat } from './seat-report.ts'
import { SLOT_COUNT, slotOf } from './slots.ts'

const perSlot = (value: number): number[] => Array.from({ length: SLOT_COUNT }, () => value)

describe('the stored format of a spread', () => {
  it('has 256 slots and a fixed hash', () => {
    const keys = ['acme', 'shard-0', 'shard-256', '42', '12345678901234567890', 'Zürich', '🦊']
    const many = Uint8Array.from({ length: 5000 }, (_, n) => slotOf((n * 7919).toString(36)))
    expect(SLOT_COUNT).toBe(256)
    expect(keys.map(slotOf)).toEqual([230, 33, 12, 162, 19, 225, 201])
    expect(createHash('sha256').update(many).digest('hex').slice(0, 16)).toBe('225b8481a2594663')
  })

  it('gives 256 numbered shards a slot each', () => {
    expect(new Set(Array.from({ length: 256 }, (_, n) => slotOf(`shard-${n}`))).size).toBe(256)
  })

  it('names its elections after the spread', () => {
    expect(spreadElectionName('tenants', 'slot.7')).toBe('tenants.spread.slot.7')
    expect(spreadOfElection('eu.tenants.spread.seat.0')).toBe('eu.tenants')
    expect(spreadOfElection('tenants.slot.7')).toBeUndefined()
  })

  it('writes seats and plans as metadata', () => {
    expect(MEMBER).toEqual({ role: 'member' })
    const metadata = encodePlan({ seats: [0, 2], owners: [2, 0], weights: [5, 6] })
    expect(metadata).toEqual({ seats: '0,2', owners: '2,0', weights: '5,6' })
  })

  it("writes a replica's report beside its role, and reads a 0.3.0 seat as having no report", () => {
    const examples = [{ key: 'acme', error: 'revoked' }]
    const report = { isRunning: true, chronicKeys: 7, examples, aside: 'away' } as const
    const metadata = {
      role: 'member',
      running: 'true',
      failing: '7',
      aside: 'away',
      key0: 'acme',
      error0: 'revoked',
    }
    expect(encodeSeat(report)).toEqual(metadata)
    expect(decodeSeat(metadata)).toEqual(report)
    expect(decodeSeat(MEMBER)).toEqual({ isRunning: false, chronicKeys: 0, examples: [], aside: null })
  })

  it.each(['語', '\0', 'x🦊'])('fits a report with long texts of %j into the metadata', (text) => {
    const examples = Array.from({ length: 9 }, () => ({ key: text.repeat(1024), error: text.repeat(9999) }))
    const json = JSON.stringify(
      encodeSeat({ isRunning: true, chronicKeys: KEYS_MAX, examples, aside: 'retrying' }),
    )
    expect(Buffer.byteLength(json)).toBeLessThan(4096)
    expect(json).not.toContain('\\u')
  })

  it('fits the largest plan into the 4096 bytes that backends keep', () => {
    const seats = Array.from({ length: SEAT_COUNT }, (_, seat) => seat)
    const plan = {
      seats,
      owners: perSlot(SEAT_COUNT - 1),
      weights: perSlot(KEYS_MAX),
      isAnyRunning: true,
    } as const
    expect(JSON.stringify(encodePlan(plan)).length).toBeLessThan(4096)
    expect(decodePlan(encodePlan(plan))).toEqual(plan)
  })

  it.each([{ seats: '' }, { seats: '256' }, { seats: '-1' }, { owners: '0,0' }, { weights: 'many' }])(
    'ignores a plan with %o',
    (damage) => {
      const metadata = encodePlan({ seats: [0], owners: perSlot(0), weights: perSlot(1) })
      expect(decodePlan(Object.assign({}, metadata, damage))).toBeUndefined()
    },
  )
})
