import { describe, expect, it } from 'vitest'
import { manualClock } from '../../testing/manual-clock.ts'
import type { SessionRow } from './election-table.ts'
import { Leases } from './leases.ts'
import { ServerClock } from './server-clock.ts'

const LEASE_MS = 1000
const HOUR_MS = 3_600_000

/** A process that watches the sessions of a server with the right time. */
function watcher() {
  const clock = manualClock()
  const serverClock = new ServerClock(clock)
  serverClock.saw(clock.wallMs() * 1000)
  const expiringIn = (ms: number, id = 'leader'): SessionRow => ({
    id,
    leaseMs: LEASE_MS,
    expiresAtUs: (clock.wallMs() + ms) * 1000,
  })
  return { clock, leases: new Leases(clock, serverClock), expiringIn }
}

describe("another process's session", () => {
  it("ends at its expiry by the server's clock, even if it is read for the first time", () => {
    const { leases, expiringIn } = watcher()
    expect(leases.leftMs(expiringIn(300))).toBe(300)
  })

  it('ends when its row has been unchanged for a lease, however late its expiry is', () => {
    const { clock, leases, expiringIn } = watcher()
    const row = expiringIn(HOUR_MS)
    leases.saw(row)
    clock.advance(600)
    leases.saw(row)
    expect(leases.leftMs(row)).toBe(400)
  })

  it('gets a whole lease for an expiry that has not been watched', () => {
    const { clock, leases, expiringIn } = watcher()
    leases.saw(expiringIn(HOUR_MS))
    clock.advance(600)
    expect(leases.leftMs(expiringIn(HOUR_MS))).toBe(LEASE_MS)
  })

  it('is remembered for twice the TTL of a standby, and then forgotten as new sessions appear', () => {
    const { clock, leases, expiringIn } = watcher()
    const row = expiringIn(LEASE_MS)
    leases.saw(row)
    clock.advance(6 * LEASE_MS)
    leases.saw(expiringIn(LEASE_MS, 'second'))
    expect(leases.newest('leader')).toEqual(row)
    clock.advance(1)
    leases.saw(expiringIn(LEASE_MS, 'third'))
    expect(leases.newest('leader')).toBeUndefined()
  })
})
