import { describe, expect, it } from 'vitest'
import { LEASE_MS, scene } from '../../../test/support/database/scene.ts'
import { lockElectionName } from '../../lock-contract/stored-names.ts'
import { MandateError } from '../../errors.ts'
import { isStandby } from './row-names.ts'

/** `a` leads `kept`, waits for `other`, and has just released `job`. */
async function afterRelease() {
  const stage = scene()
  const { clock, server, start, within, lead } = stage
  const searches = { count: 0, failures: 0 }
  const a = start('a', LEASE_MS, (table) => ({
    list: (request, call) => {
      if (request.session === undefined) return table.list(request, call)
      searches.count++
      return searches.failures-- > 0 ? Promise.reject(new Error('no answer')) : table.list(request, call)
    },
  }))
  const [kept, other, released] = [await lead(a, 'kept'), await lead(start('b'), 'other'), await lead(a)]
  const stop = new AbortController()
  a.election('other')
    .campaign({ signal: stop.signal })
    .catch(() => undefined)
  const won = server.rows.get('job')!
  await within(10, released.resign())
  await clock.advanceAsync(10)
  return {
    ...stage,
    a,
    kept,
    other,
    searches,
    stopWaiting: () => stop.abort(),
    loseRelease: () => void server.rows.set('job', won),
    standbys: () => [...server.rows.keys()].filter(isStandby).length,
  }
}

describe('a release that the store has lost', () => {
  it('is repeated with the next renewal after a sign of data loss, and nothing else is touched', async () => {
    const { clock, server, kept, other, searches, loseRelease, standbys } = await afterRelease()
    loseRelease()
    server.promote(0)
    await clock.advanceAsync(0.4 * LEASE_MS)
    expect(server.read('job').session).toBeNull()
    await clock.advanceAsync(2 * LEASE_MS)
    expect([kept.isValid(), other.isValid(), standbys(), searches.count]).toEqual([true, true, 1, 1])
  })

  it('is repeated with the next renewal after a new connection', async () => {
    const { clock, server, a, loseRelease, standbys } = await afterRelease()
    loseRelease()
    a.reconnect()
    await clock.advanceAsync(0.4 * LEASE_MS)
    expect([server.read('job').session, standbys()]).toEqual([null, 1])
  })

  it('is repeated within eleven leases if nothing has revealed the loss, and then the searches end', async () => {
    const { clock, server, searches, loseRelease } = await afterRelease()
    loseRelease()
    await clock.advanceAsync(9 * LEASE_MS)
    expect(searches.count).toBe(0)
    await clock.advanceAsync(2 * LEASE_MS)
    expect(server.read('job').session).toBeNull()
    await clock.advanceAsync(22 * LEASE_MS)
    expect(searches.count).toBeLessThanOrEqual(2)
  })

  it.each(['the search fails', 'the row is locked'])(
    'is repeated soon although %s at first',
    async (fault) => {
      const { clock, server, searches, loseRelease } = await afterRelease()
      loseRelease()
      if (fault === 'the search fails') searches.failures = 2
      else server.locked.add('job')
      server.promote(0)
      await clock.advanceAsync(0.7 * LEASE_MS)
      server.locked.clear()
      await clock.advanceAsync(0.4 * LEASE_MS)
      expect(server.read('job').session).toBeNull()
    },
  )
})

it('the row of a standby that has given up is removed although the first attempt fails', async () => {
  const { clock, a, stopWaiting, standbys } = await afterRelease()
  void a.next('remove', { requestMs: 60_000 })
  stopWaiting()
  await clock.advanceAsync(LEASE_MS)
  expect(standbys()).toBe(0)
})

describe('a call for a lock that gives up in an outage', () => {
  const LOCK = lockElectionName('shop', 'x')

  /** The bid is on its way for `requestMs`, and every release is refused until `outage.isOver`. */
  async function giveUp(requestMs: number) {
    const stage = scene()
    const outage = { isOver: false, refused: 0 }
    const a = stage.start('a', LEASE_MS, (table) => ({
      free: (...request) => {
        if (outage.isOver) return table.free(...request)
        outage.refused += request[1].length
        return Promise.reject(new MandateError('BACKEND_UNAVAILABLE', 'the connection broke', {}))
      },
    }))
    await stage.lead(a, 'kept')
    const stop = new AbortController()
    void a.next('sync', { requestMs }).then(() => stop.abort())
    await stage.within(
      LEASE_MS,
      a
        .election(LOCK)
        .campaign({ signal: stop.signal })
        .catch(() => undefined),
    )
    return { ...stage, a, outage }
  }

  it('is over after one attempt to release, and so keeps nothing in memory', async () => {
    const { within, a, outage } = await giveUp(1)
    const again = await within(LEASE_MS / 4, a.election(LOCK).campaign())
    expect([again.isValid(), outage.refused]).toEqual([true, 1])
  })

  it('frees the lock when the store is back, if its bid has won', async () => {
    const { clock, server, outage } = await giveUp(50)
    await clock.advanceAsync(2 * LEASE_MS)
    expect(server.read(LOCK).holder).toBe('a')
    outage.isOver = true
    await clock.advanceAsync(0.4 * LEASE_MS)
    expect(server.read(LOCK).session).toBeNull()
  })

  it('makes its bid fail, if that arrives only after the store is back', async () => {
    const { clock, server, outage } = await giveUp(3 * LEASE_MS)
    await clock.advanceAsync(LEASE_MS)
    outage.isOver = true
    await clock.advanceAsync(2.1 * LEASE_MS)
    expect(server.read(LOCK)).toMatchObject({ session: null, token: expect.toSatisfy((token) => token > 0n) })
  })
})

it('a session that has released nothing does not search, even after a sign of data loss', async () => {
  const { clock, server, start, lead } = scene()
  const a = start('a')
  await lead(a)
  await clock.advanceAsync(LEASE_MS)
  a.requests.length = 0
  server.promote(0)
  await clock.advanceAsync(LEASE_MS)
  expect(a.requests).not.toContain('list')
})
