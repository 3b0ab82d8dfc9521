/** When a session is renewed, for how long, and when a renewal counts. */
import { describe, expect, it } from 'vitest'
import { recording } from '../../../test/support/database/model-process.ts'
import type { ServerKind } from '../../../test/support/database/model-server.ts'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { MandateError } from '../../errors.ts'
import type { SyncRequest } from './election-table.ts'

type Role = 'an idle process' | 'a standby' | 'a leader'

/** `a` has just taken this role in the election `job`. `syncs` collects its further requests. */
async function inRole(role: Role, kind: ServerKind = {}, leaseMs = LEASE_MS) {
  const stage = scene(kind)
  const { clock, server, start, within, lead } = stage
  const syncs: SyncRequest[] = []
  const a = start('a', leaseMs, recording(syncs))
  const share = await within(50, a.backend.share({ candidateId: 'a' }, {}))
  if (role === 'a standby') await within(2 * leaseMs, start('b', leaseMs).election('job').campaign())
  if (role === 'a standby') void a.election('job').campaign()
  const leadership = role === 'a leader' ? await lead(a) : undefined
  await clock.advanceAsync(20)
  syncs.length = 0
  const ttlMs = (): number => (server.sessions.get('a')!.expiresAtUs - server.nowUs) / 1000
  return { ...stage, a, syncs, share, leadership: leadership!, ttlMs }
}

const renewalsIn = (syncs: readonly SyncRequest[]) => syncs.flatMap(({ renewal }) => renewal ?? [])
const polling = { hasNotifications: false }
const anonymous = { hasIdentity: false }

describe('in three leases', () => {
  it.for<[Role, string, number, number, ServerKind, number]>([
    ['a leader', 'with notices', 9, 9, {}, 30_000],
    ['a leader', 'that polls for operators every 5 s', 18, 18, polling, 30_000],
    ['a standby', 'with notices', 4, 4, {}, LEASE_MS],
    ['a standby', 'that polls', 29, 5, polling, LEASE_MS],
    ['an idle process', 'with notices', 3, 3, {}, 30_000],
    ['an idle process', 'without notices', 3, 3, polling, 30_000],
    ['a leader', 'on a server without an identity', 36, 36, anonymous, LEASE_MS],
    ['an idle process', 'on a server without an identity', 30, 30, anonymous, LEASE_MS],
    ['an idle process', 'with a lease of 20 s on such a server', 60, 60, anonymous, 20_000],
  ])('%s %s sends about %i requests, of which %i renew', async ([role, , all, renewing, kind, leaseMs]) => {
    const { clock, syncs } = await inRole(role, kind, leaseMs)
    await clock.advanceAsync(3 * leaseMs)
    const renewals = renewalsIn(syncs)
    expect(syncs.length).toSatisfy((count: number) => Math.abs(count - all) <= 1)
    expect(renewals.length).toSatisfy((count: number) => Math.abs(count - renewing) <= 1)
    const ttlMs = role === 'a leader' ? leaseMs : 3 * leaseMs
    expect(new Set(renewals.map(({ forMs }) => forMs))).toEqual(new Set([ttlMs]))
    if (role === 'a leader') expect(syncs.filter(({ isStandby }) => isStandby)).toEqual([])
  })
})

describe('a read', () => {
  it.each(['a leader', 'an idle process'] as const)(
    'by %s tells the table whether it leads',
    async (role) => {
      const { within, a, syncs } = await inRole(role)
      await within(50, a.election('other').campaign())
      expect(syncs).toMatchObject([
        { isStandby: role !== 'a leader', renewal: undefined },
        { isStandby: false, renewal: { forMs: LEASE_MS } },
      ])
    },
  )

  it('is a single request, also for a table that takes its bids separately', async () => {
    const { clock, a } = await inRole('a standby', { ...polling, timeFrom: 'primary' })
    a.requests.length = 0
    await clock.advanceAsync(0.1 * LEASE_MS)
    expect(a.requests).toEqual(['sync'])
  })

  it('renews the session if the last renewal got no answer', async () => {
    const { clock, within, a, syncs } = await inRole('a leader')
    await within(LEASE_MS, a.next('sync', { losesReply: true }))
    await clock.advanceAsync(5)
    syncs.length = 0
    await within(20, a.election('other').campaign())
    expect(syncs[0]?.renewal).toMatchObject({ bids: [] })
  })

  it('whose answer is lost is no sign of data loss on a server without an identity', async () => {
    const { clock, within, a } = await inRole('an idle process', anonymous)
    await clock.advanceAsync(LEASE_MS)
    void a.next('sync', { losesReply: true })
    expect((await within(LEASE_MS / 2, a.election('job').campaign())).isValid()).toBe(true)
  })
})

describe('a renewal', () => {
  it('is repeated if an unanswered one has changed the expiry, so the row outlasts the leadership', async () => {
    const { clock, within, a, leadership, ttlMs } = await inRole('a leader')
    await within(LEASE_MS, a.next('sync', { losesReply: true, replyMs: 150 }))
    await clock.advanceAsync(250)
    expect(leadership.remainingMs()).toBeGreaterThan(0.9 * LEASE_MS)
    expect(leadership.remainingMs()).toBeLessThan(ttlMs())
  })

  it('that the store keeps refusing fails after three attempts, and the leadership expires', async () => {
    const { clock, start, within, lead } = scene()
    let isRefusing = false
    const a = start('a', LEASE_MS, (table) => ({
      sync: (request, call) => table.sync(isRefusing ? { ...request, renewal: undefined } : request, call),
    }))
    const leadership = await lead(a)
    isRefusing = true
    a.requests.length = 0
    await within(LEASE_MS, a.next('sync'))
    await clock.advanceAsync(20)
    expect(a.requests).toEqual(['sync', 'sync', 'sync'])
    await within(LEASE_MS, leadership.lost)
  })

  it('does not count after a failover until the elections have been read again', async () => {
    const { server, start, within, lead } = scene()
    const broken = new MandateError('BACKEND_UNAVAILABLE', 'the connection broke', {})
    const a = start('a', LEASE_MS, (table) => ({
      sync: (request, call) => (request.session ? table.sync(request, call) : Promise.reject(broken)),
    }))
    const leadership = await lead(a)
    server.promote(0)
    expect(await within(LEASE_MS, leadership.lost)).toBe('expired')
  })

  it('goes ahead of a long queue of other requests', async () => {
    const { within, a, leadership } = await inRole('a leader')
    a.fate = () => ({ replyMs: 100 })
    await within(5 * LEASE_MS, Promise.all(Array.from({ length: 15 }, () => a.backend.listElections!())))
    expect(leadership.isValid()).toBe(true)
  })

  it('comes with a win, even if the bid shares its batch with a read', async () => {
    const { clock, server, start, within, lead } = scene({ timeFrom: 'primary' })
    const [a, b] = [start('a'), start('b')]
    const [first, other] = [await lead(a), await lead(a, 'other')]
    const next = b.election('job').campaign()
    void b.election('other').campaign()
    await clock.advanceAsync(50)
    void b.next('sync', { replyMs: 30 })
    void b.election('third').current()
    await clock.advanceAsync(5)
    await within(50, Promise.all([first.resign(), other.proclaim({}), next]))
    expect(server.sessions.get('b')!.expiresAtUs).toBeLessThanOrEqual(server.nowUs + LEASE_MS * 1000)
  })

  it('rereads the elections in turn, so that a deleted row is noticed among many', async () => {
    const { server, start, within, leadMany } = scene()
    const last = (await leadMany(start('a'), 51)).at(-1)!
    server.rows.delete(last.electionName)
    expect(await within(LEASE_MS, last.lost)).toBe('revoked')
  })

  it.each([
    ['follows', 'a leader', 1],
    ['does not follow', 'an idle process', 0],
  ] as const)('%s a new connection of %s', async (_, role, count) => {
    const { clock, a, syncs } = await inRole(role)
    a.reconnect()
    await clock.advanceAsync(20)
    expect(renewalsIn(syncs)).toHaveLength(count)
  })
})

describe('a session', () => {
  it.each([1, 2])('notices a restore of an expiry that it replaced after %i leases', async (leases) => {
    const { clock, server, start, lead, a, ttlMs } = await inRole('an idle process')
    const b = start('b')
    await lead(b, 'other')
    const backupMs = clock.trueMs()
    // The renewal arrives 1 ms later. A bid right after it would write an expiry that is no later than the old one.
    await a.clock.stallAsync(ttlMs() - (3 - leases) * LEASE_MS - 1)
    await clock.advanceAsync(0.9 * LEASE_MS)
    const forgotten = await lead(b)
    b.cut()
    server.restore(clock.trueMs() - backupMs)
    await lead(a)
    expect(forgotten.isValid()).toBe(false)
  })

  it('waits for the longest lease if its row vanishes right after a late renewal', async () => {
    const { server, start, within, lead, a, leadership } = await inRole('a leader')
    const slow = start('slow', 5 * LEASE_MS)
    const forgotten = await lead(slow, 'other')
    slow.cut()
    void a.next('sync', { losesReply: true })
    void a.next('sync', {}, { skip: 2 }).then(() => server.sessions.clear())
    await within(LEASE_MS, leadership.lost)
    await lead(a, 'other')
    expect(forgotten.isValid()).toBe(false)
  })

  it('is renewed soon if a read finds an older expiry', async () => {
    const { clock, server, syncs } = await inRole('a standby', polling)
    const row = server.sessions.get('a')!
    server.sessions.set('a', { ...row, expiresAtUs: row.expiresAtUs - 2 * LEASE_MS * 1000 })
    await clock.advanceAsync(0.35 * LEASE_MS)
    expect(renewalsIn(syncs)).toHaveLength(1)
  })

  it('that has found the store missing waits, even if it comes back with the same marker', async () => {
    const { server, start, within, lead, a, leadership } = await inRole('a leader')
    const b = start('b')
    const forgotten = await lead(b, 'other')
    b.cut()
    server.store.delete('scope')
    await within(LEASE_MS / 2, leadership.lost)
    server.store.set('scope', 'model')
    server.sessions.clear()
    await lead(a, 'other')
    expect(forgotten.isValid()).toBe(false)
  })

  it('ends when the store is dropped, and a new one leads a lease later', async () => {
    const { clock, server, within, a, leadership } = await inRole('a leader')
    server.wipe()
    expect(await within(LEASE_MS / 2, leadership.lost)).toBe('revoked')
    const election = a.election('job')
    const campaign = election.campaign()
    await clock.advanceAsync(LEASE_MS)
    expect(election.isLeader).toBe(false)
    await within(LEASE_MS, campaign)
  })

  it('does not take its own end for a loss of data, even if a renewal is still queued', async () => {
    const { clock, within, a, share } = await inRole('a leader')
    await within(50, a.backend.share({ candidateId: 'keeps the connection' }, {}))
    void a.next('sync', { replyMs: 50 })
    a.reconnect()
    a.reconnect()
    await within(100, share.session.close({}))
    await clock.advanceAsync(20)
    expect((await within(50, a.election('other').campaign())).isValid()).toBe(true)
  })

  it('leaves no timer when it is closed during a renewal', async () => {
    const { clock, within, a, share } = await inRole('an idle process', anonymous)
    await within(LEASE_MS, a.next('sync', { replyMs: 30 }))
    await within(100, share.leave({}))
    await clock.advanceAsync(10)
    expect(a.clock.pendingTimers()).toBe(0)
  })
})
