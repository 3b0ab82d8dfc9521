/** A store whose writes survive a failover, but whose time comes from several machines. */
import { describe, expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'

const HOUR_MS = 3_600_000

describe('after a change of primary', () => {
  it('a released election is taken at once, by a standby and by a new process', async () => {
    const { clock, server, start, within, lead } = scene({ timeFrom: 'primary' })
    const first = await lead(start('a'))
    const next = start('b').election('job').campaign()
    await clock.advanceAsync(LEASE_MS)
    server.failOver(50)
    const [, second] = await within(50, Promise.all([first.resign(), next]))
    await within(50, second.resign())
    expect((await within(50, start('c').election('job').campaign())).isValid()).toBe(true)
  })

  it("a new process evicts no leader by the new primary's clock", async () => {
    const { clock, server, start, lead } = scene({ timeFrom: 'primary' })
    const a = start('a')
    const first = await lead(a)
    a.cut()
    server.failOver(HOUR_MS)
    const b = start('b')
    b.clock.stepWall(clock.wallMs() - b.clock.wallMs())
    await lead(b)
    expect(first.isValid()).toBe(false)
  })

  it('a dead leader is replaced when its lease expires, once the primary has been the same for a lease', async () => {
    const { clock, server, start, within, lead } = scene({ timeFrom: 'primary' })
    const a = start('a')
    await lead(a)
    const next = start('b').election('job').campaign()
    server.failOver(0)
    await clock.advanceAsync(3.5 * LEASE_MS)
    a.cut()
    expect((await within(LEASE_MS + 50, next)).isValid()).toBe(true)
  })
})

describe('a router that is an hour ahead', () => {
  /** `a` leads through a router with the right time, and `b` uses the other one. */
  async function twoRouters() {
    const stage = scene({ timeFrom: 'routers', hasNotices: false })
    const [a, b] = [stage.start('a'), stage.start('b')]
    b.fate = () => ({ aheadMs: HOUR_MS })
    b.clock.stepWall(HOUR_MS)
    return { ...stage, a, b, leadership: await stage.lead(a) }
  }

  it('evicts only a leader that has stopped renewing', async () => {
    const { clock, within, a, b, leadership } = await twoRouters()
    const next = b.election('job').campaign()
    await clock.advanceAsync(5 * LEASE_MS)
    expect(leadership.isValid()).toBe(true)
    a.cut()
    await within(1.2 * LEASE_MS, next)
    expect(leadership.isValid()).toBe(false)
  })

  it('purges only a session that has stopped renewing', async () => {
    const { clock, server, lead, a, b, leadership } = await twoRouters()
    await lead(b, 'other')
    await clock.advanceAsync(5 * LEASE_MS)
    expect(leadership.isValid()).toBe(true)
    a.cut()
    await clock.advanceAsync(6 * LEASE_MS)
    expect(server.sessions.has('a')).toBe(false)
  })

  it('does not end the lease of a leader that uses both routers', async () => {
    const { clock, a, leadership } = await twoRouters()
    let requests = 0
    a.fate = () => ({ aheadMs: (++requests % 2) * HOUR_MS })
    await clock.advanceAsync(5 * LEASE_MS)
    expect(leadership.isValid()).toBe(true)
  })
})

describe('with a pool of connections', () => {
  it('renewals pass a batch that hangs', async () => {
    const { clock, server, start, lead } = scene({ timeFrom: 'primary' })
    const a = start('a')
    await lead(a)
    await clock.advanceAsync(0.3 * LEASE_MS)
    a.fate = (operation) => (operation === 'bid' ? { requestMs: HOUR_MS } : {})
    void a.election('other').campaign()
    await clock.advanceAsync(10)
    const before = server.sessions.get('a')!
    await clock.advanceAsync(0.36 * LEASE_MS)
    expect(a.requests).toContain('bid')
    expect(server.sessions.get('a')!.expiresAtUs).toBeGreaterThan(before.expiresAtUs)
  })

  it('a win counts only after a renewal', async () => {
    const { clock, start, within, lead } = scene({ timeFrom: 'primary' })
    const a = start('a')
    await within(50, a.backend.share({ candidateId: 'a' }, {}))
    await lead(a, 'other').then((other) => within(50, other.resign()))
    await clock.advanceAsync(0.8 * LEASE_MS)
    const first = await lead(a)
    a.cut()
    await lead(start('b'))
    expect(first.isValid()).toBe(false)
  })
})
