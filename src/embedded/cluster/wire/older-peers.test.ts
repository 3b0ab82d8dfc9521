import { expect, it } from 'vitest'
import { AWAITS_EXPIRY } from '../../protocols/registry/registry.ts'
import { isAwaitingExpiry } from './older-peers.ts'

it('keeps the refusal that released peers and their logs identify by its text', () => {
  const released =
    'the election has silent candidates of another exclusivity, and admits this one when their leases are over'
  expect(AWAITS_EXPIRY).toBe(released)
  expect(isAwaitingExpiry(released)).toBe(true)
})
