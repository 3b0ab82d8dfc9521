import { expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../test/support/database/scene.ts'
import { createMandate } from '../app/index.ts'
import { pause } from '../waiting/pause.ts'

it('a turn does not begin anew for ever, because a waiter may have failed to join the line', async () => {
  const { clock, start, within } = scene()
  const process = start('a')
  const shop = createMandate({ name: 'shop', backend: process.backend, logger: false })
  await within(3 * LEASE_MS, shop.acquireLock('warm'))
  process.requests.length = 0

  // The store shows no waiter during these 3.5 s, so each raise lets the turn begin anew.
  const calls = Array.from({ length: 35 }, () => shop.lock('x', () => pause(clock, 100)))
  await within(5000, Promise.all(calls))
  const releases = process.requests.filter((request) => request === 'free')
  expect(releases.length).toBeGreaterThanOrEqual(4)
})
