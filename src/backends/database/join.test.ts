import { describe, expect, it } from 'vitest'
import type { Adapter, ModelProcess } from '../../../test/support/database/model-process.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'

const open = ({ id, backend }: ModelProcess) => backend.share({ candidateId: id }, {})
const reportThat = (text: string) => ({
  activity: 'open-session',
  error: { message: expect.stringContaining(text) },
})
const idInUse = reportThat('another process')
const unavailable = { code: 'BACKEND_UNAVAILABLE' }

describe('a process whose id has a session', () => {
  it("is refused within that session's lease if it is being renewed, whatever its own lease is", async () => {
    const { start, within, lead } = scene()
    const leadership = await lead(start('a'))
    const twin = start('a', 60_000)
    await expect(within(1.1 * LEASE_MS, open(twin))).rejects.toMatchObject({ code: 'DUPLICATE_ID' })
    expect(leadership.isValid()).toBe(true)
  })

  it('waits for the session of a dead process to expire, and says so once', async () => {
    const { clock, start, within, lead } = scene()
    const dead = start('a')
    const leadership = await lead(dead)
    dead.cut()
    await clock.advanceAsync(100)
    const a = start('a')
    await within(LEASE_MS, open(a))
    expect(leadership.isValid()).toBe(false)
    expect(a.reports).toMatchObject([idInUse])
  })

  it.each([
    [0.5, []],
    [2.5, [reportThat('its previous session')]],
  ])('that it failed to close reports only a long wait (%f leases)', async (leases, reports) => {
    const { clock, start, within } = scene()
    const a = start('a', LEASE_MS, (table) => ({
      leave: (session, call) =>
        session.expiresAtUs ? table.leave(session, call) : Promise.reject(new Error()),
    }))
    await within(50, a.backend.share({ candidateId: 'keeps the connection' }, {}))
    await within(50, (await within(50, open(a))).leave({}))
    await clock.advanceAsync((3 - leases) * LEASE_MS)
    a.reports.length = 0
    await within(3 * LEASE_MS, open(a))
    expect(a.reports).toMatchObject(reports)
  })
})

describe('the row of an attempt whose answer was lost', () => {
  it.each([1.9, 2.9])('does not let the session expire if it is %f leases old', async (leases) => {
    const { clock, server, start, within } = scene()
    const a = start('a')
    void a.next('join', { losesReply: true })
    await expect(within(50, open(a))).rejects.toMatchObject(unavailable)
    await clock.advanceAsync(leases * LEASE_MS)
    const share = await within(50, open(a))
    await clock.advanceAsync(LEASE_MS / 2)
    expect(share.hasEnded).toBe(false)
    expect(server.sessions.get('a')!.expiresAtUs).toBeGreaterThan(server.nowUs + LEASE_MS * 1000)
  })
})

describe('opening a session', () => {
  it.for<[string, Adapter]>([
    [
      'its row keeps disappearing',
      (table) => ({ join: (row, o) => table.join({ ...row, candidateId: '' }, o) }),
    ],
    ['its row keeps expiring', (table) => ({ join: (row, o) => table.join({ ...row, forMs: 0 }, o) })],
  ])('fails after three attempts if %s', async ([, adapt]) => {
    const { start, within } = scene()
    const a = start('a', LEASE_MS, adapt)
    await expect(within(50, open(a))).rejects.toMatchObject(unavailable)
    expect(a.requests.filter((each) => each === 'join')).toHaveLength(3)
  })

  it('fails as in an outage if the store is dropped meanwhile, and succeeds the next time', async () => {
    const { server, start, within } = scene()
    const a = start('a')
    void a.next('sync').then(() => server.wipe())
    await expect(within(50, open(a))).rejects.toMatchObject(unavailable)
    await within(50, open(a))
  })
})
