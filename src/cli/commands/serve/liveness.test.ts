import { expect, test } from 'vitest'
import { Liveness } from './liveness.ts'

const options = { leaseMs: 15_000, toleranceMs: 20_000 }
const facts = { nowMs: 0, leads: false, isNamed: false, failedAtMs: Number.NEGATIVE_INFINITY }
const named = { ...facts, isNamed: true }

// These cases follow the table of client-go's HealthzAdaptor.
test('a waiting candidate is healthy', () => {
  const liveness = new Liveness(options)
  expect(liveness.problem(facts)).toBeUndefined()
  expect(liveness.problem({ ...facts, nowMs: 1e9 })).toBeUndefined()
})

test('a leader is healthy until its lease has been over for longer than the tolerance', () => {
  const liveness = new Liveness(options)
  expect(liveness.problem({ ...named, nowMs: 1000, leads: true })).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 16_000 })).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 36_000 })).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 36_001 })).toContain('whose lease expired 20001 ms ago')
  // Another candidate leads, or the backend does not answer: a restart would not help.
  expect(liveness.problem({ ...facts, nowMs: 40_000 })).toBeUndefined()
})

test('a candidate may wait out the lease of an earlier process with the same id', () => {
  const liveness = new Liveness(options)
  expect(liveness.problem(named)).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 35_000 })).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 35_001 })).toBeDefined()
})

test('a candidate is healthy while the backend fails', () => {
  const liveness = new Liveness(options)
  expect(liveness.problem(named)).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 300_000, failedAtMs: 265_000 })).toBeUndefined()
  expect(liveness.problem({ ...named, nowMs: 300_001, failedAtMs: 265_000 })).toContain('285001 ms ago')
})
