import { expect, it } from 'vitest'
import { follow, newFollower } from './following.ts'
import type { ReadOutcome } from './machine-types.ts'
import type { LeaseRecord } from './record.ts'

const settings = { leaseMs: 500, pollMs: 100, maxClockDrift: 0.01, tickMs: 1 }

const led: LeaseRecord = {
  holder: 'a',
  incarnation: 'a1',
  leaseMs: 1_000,
  transitions: 1,
  exclusivity: 'time',
  metadata: { v: '1' },
}
const free: LeaseRecord = { ...led, holder: '', incarnation: '', metadata: {} }
const a1 = { is: 'led', id: 'a', token: 1n, metadata: { v: '1' } }

function follower() {
  let state = newFollower<number>(settings)
  const feed = (nowMs: number, outcome: ReadOutcome<number>) => {
    const step = follow(state, outcome, settings, nowMs)
    state = step.state
    return step
  }
  return {
    fails: (nowMs: number) => feed(nowMs, { is: 'failed', error: 'down' }),
    reads: (nowMs: number, record: LeaseRecord | null, version: number, token: bigint) =>
      feed(nowMs, { is: 'read', record, version, token }),
  }
}

it('reports the current state, and every change once', () => {
  const f = follower()
  expect(f.reads(0, null, 0, 0n).report).toEqual({ is: 'vacant' })
  expect(f.reads(1, null, 0, 0n).report).toBeNull()
  expect(f.reads(2, led, 1, 1n).report).toEqual(a1)
  // A renewal is not reported, but a change of metadata is.
  expect(f.reads(3, led, 2, 1n).report).toBeNull()
  expect(f.reads(4, { ...led, metadata: { v: '2' } }, 3, 1n).report).toEqual({ ...a1, metadata: { v: '2' } })
  expect(f.reads(5, free, 4, 1n).report).toEqual({ is: 'vacant' })
  expect(f.reads(6, { ...led, holder: 'b' }, 5, 5n).report).toEqual({ ...a1, id: 'b', token: 5n })
})

it('never reports an older token, nor an older vacancy', () => {
  const f = follower()
  f.reads(0, led, 5, 5n)
  expect(f.reads(1, { ...led, holder: 'old' }, 2, 2n).report).toBeNull()
  expect(f.reads(2, free, 3, 2n).report).toBeNull()
  expect(f.reads(3, led, 5, 5n).report).toBeNull()
})

it('reports unknown after the store was restored from a backup, and then its current state', () => {
  const f = follower()
  f.reads(0, led, 5, 5n)
  const restored = { ...led, holder: 'b' }
  expect(f.reads(1_010, restored, 2, 2n)).toMatchObject({ report: null, nextRead: { minMs: 1, maxMs: 1 } })
  expect(f.reads(1_011, restored, 2, 2n).report).toMatchObject({ is: 'unknown' })
  expect(f.reads(1_012, restored, 2, 2n).report).toEqual({ ...a1, id: 'b', token: 2n })
})

it('reports a vacancy after the lease in the record, and the same leader again at its second renewal', () => {
  const f = follower()
  f.reads(0, led, 1, 1n)
  expect(f.reads(1_010, led, 1, 1n).report).toBeNull()
  expect(f.reads(1_011, led, 1, 1n).report).toEqual({ is: 'vacant' })
  // The store may have applied this one after the leader gave up.
  expect(f.reads(1_020, led, 2, 1n).report).toBeNull()
  expect(f.reads(1_030, led, 2, 1n).report).toBeNull()
  expect(f.reads(1_040, led, 3, 1n).report).toEqual(a1)
})

it('waits for the lease of a leader whose record was deleted', () => {
  const f = follower()
  f.reads(0, led, 1, 1n)
  expect(f.reads(100, null, 0, 0n).report).toBeNull()
  expect(f.reads(1_110, null, 0, 0n).report).toBeNull()
  expect(f.reads(1_111, null, 0, 0n).report).toEqual({ is: 'vacant' })
})

it('reports unknown once, and the state again when the store answers', () => {
  const f = follower()
  f.reads(0, led, 1, 1n)
  expect(f.fails(1).report).toEqual({ is: 'unknown', cause: 'down' })
  expect(f.fails(2).report).toBeNull()
  expect(f.reads(3, led, 1, 1n).report).toEqual(a1)
})

it('reads again when a lease may have expired, or at its poll interval', () => {
  const f = follower()
  expect(f.reads(0, led, 1, 1n).nextRead).toEqual({ minMs: 80, maxMs: 120 })
  expect(f.reads(1_000, led, 1, 1n).nextRead).toEqual({ minMs: 11, maxMs: 11 })
})
