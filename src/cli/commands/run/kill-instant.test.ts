import { expect, test } from 'vitest'
import { KillInstant } from './kill-instant.ts'

const at = (ms: number) => ({ monotonicNs: BigInt(ms) * 1_000_000n, bootMs: 5000 + ms })
const reported = (instant: KillInstant, ms: number) => Number(instant.at(at(ms)).monotonicNs) / 1e6

test('the kill is a margin before the end of the lease, and moves with each renewal', () => {
  const instant = new KillInstant(200)
  instant.renew(at(0), 3000)
  expect(reported(instant, 0)).toBe(2800)
  instant.renew(at(100), 3000)
  expect(reported(instant, 100)).toBe(2900)
  expect(instant.at(at(100)).bootMs).toBe(7900)
})

test('a lost leadership keeps the deadline from its last renewal', () => {
  const instant = new KillInstant(200)
  instant.renew(at(0), 3000)
  instant.renew(at(500), 0)
  expect(reported(instant, 500)).toBe(2800)
})

test('a grace period ends on time, but never after the lease', () => {
  const instant = new KillInstant(200)
  instant.renew(at(0), 3000)
  instant.grant(at(100), 1000)
  expect(reported(instant, 100)).toBe(1100)
  instant.renew(at(200), 500)
  expect(reported(instant, 200)).toBe(500)
})

test('renewals do not extend a grace period, and a second one can only shorten it', () => {
  const instant = new KillInstant(200)
  instant.renew(at(0), 3000)
  instant.grant(at(0), 1000)
  instant.renew(at(900), 3000)
  instant.grant(at(900), 1000)
  expect(reported(instant, 900)).toBe(1000)
  instant.grant(at(900), 0)
  expect(reported(instant, 900)).toBe(900)
})

test('the deadline is now if the lease has never been read', () => {
  const instant = new KillInstant(200)
  instant.renew(at(0), 0)
  expect(reported(instant, 7)).toBe(7)
})
