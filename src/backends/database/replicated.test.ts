/** A store whose writes survive a failover, but whose time comes from several machines. */
import { describe, expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { createElection } from '../../election/election.ts'
import { MandateError } from '../../errors.ts'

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

describe('a lone leader whose session expires during a failover', () => {
  /** Its backend is idle by the end of the outage, so the next campaign starts another driver. */
  async function afterOutage(lastRenewal: 'answered' | 'unanswered') {
    const { clock, server, start, within, lead } = scene({ timeFrom: 'primary' })
    const a = start('a')
    const election = a.election('job')
    const first = await within(50, election.campaign())
    await clock.advanceAsync(2.1 * LEASE_MS)
    if (lastRenewal === 'answered') a.cut()
    else void a.next('sync').then(() => a.cut())
    await within(2 * LEASE_MS, first.lost)
    void election.close()
    await clock.advanceAsync(3 * LEASE_MS)
    server.failOver(0)
    a.heal()
    a.reports.length = 0
    const backAtMs = clock.trueMs()
    await lead(a)
    return { waitedMs: clock.trueMs() - backAtMs, reports: a.reports }
  }

  it('leads again at once', async () => {
    const { waitedMs, reports } = await afterOutage('answered')
    expect(waitedMs).toBeLessThan(50)
    expect(reports).toEqual([])
  })

  it('waits for a lease if it has not seen its last expiry, and blames no other process', async () => {
    const { waitedMs, reports } = await afterOutage('unanswered')
    expect(waitedMs).toBeGreaterThanOrEqual(LEASE_MS)
    expect(reports).toEqual([])
  })
})

it("a second id on a backend keeps the first one's session after a lost reply to its bid", async () => {
  const { clock, server, start, within } = scene({ timeFrom: 'primary' })
  let isFailing = false
  const process = start('a', LEASE_MS, (table) => ({
    sync: (request, call) =>
      isFailing && request.session?.candidateId === 'a'
        ? Promise.reject(new MandateError('BACKEND_UNAVAILABLE', 'the connection broke', {}))
        : table.sync(request, call),
  }))
  const { backend } = process
  await within(50, backend.share({ candidateId: 'a' }, {}))
  const { id } = server.sessions.get('a')!
  // This renewal is a standby's, so it lasts for three leases.
  await within(2 * LEASE_MS, process.next('sync'))
  await clock.advanceAsync(0.4 * LEASE_MS)
  void process.next('bid', { losesReply: true }).then(() => (isFailing = true))
  const first = process.election('job').campaign()
  await clock.advanceAsync(20)
  expect(server.read('job').session).toBe(id)
  void createElection({ name: 'job', backend, candidate: { id: 'b' }, logger: false }).campaign()
  await clock.advanceAsync(0.7 * LEASE_MS)
  expect(server.sessions.get('a')?.id).toBe(id)
  isFailing = false
  expect((await within(LEASE_MS, first)).isValid()).toBe(true)
})

describe('a router that is an hour ahead', () => {
  /** `a` leads through a router with the right time, and `b` uses the other one. */
  async function twoRouters() {
    const stage = scene({ timeFrom: 'routers', hasNotifications: false })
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
