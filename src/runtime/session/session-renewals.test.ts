import { describe, expect, it } from 'vitest'
import { LEASE_MS, noAnswer, ScriptedStore } from '../../../test/support/scripted-store.ts'

describe('a session that the runtime renews', () => {
  it('sends a renewal after each third of the lease, and at once for a win that needs one', async () => {
    const sentMs: number[] = []
    const renew = (): Promise<number> => new Promise(() => sentMs.push(store.clock.trueMs()))
    const store: ScriptedStore = new ScriptedStore({ grantedMs: 900, openingRenews: false, renew })
    await store.pass(700)
    await store.win(1n)
    expect(sentMs).toEqual([300, 600, 700])
  })

  it('ignores the answer to a renewal that arrives after the answer to a later one', async () => {
    const store = new ScriptedStore()
    let renewals = 0
    store.session.onRenewed?.(() => (renewals += 1))
    await store.pass(LEASE_MS / 3 + 1)
    const early = store.renewing
    await store.pass(LEASE_MS / 3 + 1)
    store.renewing.resolve(LEASE_MS)
    await store.pass(0)
    early.resolve(LEASE_MS)
    await store.pass(0)
    expect(renewals).toBe(1)
  })

  it('reports a renewal to a leader, unless the whole session has an onRenewed listener', async () => {
    const store = new ScriptedStore({ renew: () => Promise.resolve(LEASE_MS) })
    const heard: string[] = []
    await store.win(1n, 'e', { renewed: () => void heard.push('leader') })
    store.enter('other', { renewed: () => void heard.push('standby') })
    await store.pass(LEASE_MS / 2)
    store.session.onRenewed?.(() => void heard.push('session'))
    await store.pass(LEASE_MS / 3)
    expect(heard).toEqual(['leader', 'session'])
  })

  it('reports to its candidates since when renewals have failed, until one succeeds', async () => {
    let isDown = true
    const store = new ScriptedStore({
      grantedMs: 900,
      renew: () => (isDown ? Promise.reject(noAnswer) : Promise.resolve(900)),
    })
    const candidacy = store.enter()
    const since = store.clock.wallMs() + 300
    await store.pass(500)
    expect(candidacy.failure).toEqual({ error: noAnswer, since })
    isDown = false
    await store.pass(100)
    expect(candidacy.failure).toBeUndefined()
  })

  it('cancels a renewal that hangs when it closes', async () => {
    let signal: AbortSignal | undefined
    const store = new ScriptedStore({ renew: (o) => new Promise(() => (signal = o.signal)) })
    await store.pass(LEASE_MS / 2)
    await store.session.close({})
    expect(signal?.aborted).toBe(true)
  })
})

describe('a session that its driver renews', () => {
  it.each([
    ['ends if the store may never report its end', true, ['ended e session-lost', 'close']],
    ['goes on if the store would report its end', false, []],
  ])('counts three leases without a renewal as a failure, and %s', async (_, endsBySilence, end) => {
    const store = new ScriptedStore({ renew: undefined, endsBySilence })
    const candidacy = store.enter()
    await store.pass(2 * LEASE_MS)
    const renewal = store.renewal()
    store.events.renewed(renewal)
    await store.pass(3 * LEASE_MS - 1)
    expect([candidacy.failure, store.story]).toEqual([undefined, ['acquire e']])
    await store.pass(2)
    expect(candidacy.failure).toMatchObject({
      error: { code: 'BACKEND_UNAVAILABLE' },
      since: renewal.sentAt.wallMs,
    })
    expect(store.story.slice(1)).toEqual(end)
  })

  it('keeps a grant while renewals arrive too late, and reports the win with the first one in time', async () => {
    const store = new ScriptedStore({ renew: undefined, openingRenews: false })
    await store.win(1n)
    for (let late = 0; late < 5; late++) {
      const renewal = store.renewal()
      await store.pass(LEASE_MS)
      store.events.renewed(renewal)
    }
    expect(store.story).toEqual(['acquire e'])
    store.events.renewed(store.renewal())
    expect(store.story).toEqual(['acquire e', 'won e 1'])
  })

  it('counts the silence from its opening if it was never renewed', async () => {
    const store = new ScriptedStore({ renew: undefined, openingRenews: false })
    const candidacy = store.enter()
    const since = store.clock.wallMs()
    await store.pass(3 * LEASE_MS + 1)
    expect(candidacy.failure).toMatchObject({ since })
  })
})

describe('a session whose elections each have their own lease', () => {
  const ownLeases = { grantedMs: undefined, renew: undefined }

  it('has no deadline that its leaderships could share, and does not count silence as a failure', async () => {
    const store = new ScriptedStore(ownLeases)
    const candidacy = store.enter()
    await store.pass(4 * LEASE_MS)
    expect([store.session.onRenewed, candidacy.failure]).toEqual([undefined, undefined])
  })

  it("reports a win only with that election's own renewal, and passes on the later ones", async () => {
    const store = new ScriptedStore(ownLeases)
    const heard: unknown[] = []
    await store.win(1n, 'e', { renewed: (renewal) => void heard.push(renewal) })
    expect(store.story).toEqual(['acquire e'])
    store.claim.renewed(store.renewal())
    await store.pass(300)
    store.claim.renewed(store.renewal())
    expect([store.story, heard]).toEqual([['acquire e', 'won e 1'], [store.renewal()]])
  })

  it('does not take a renewal for a win', async () => {
    const store = new ScriptedStore(ownLeases)
    store.enter()
    await store.pass(0)
    store.claim.renewed(store.renewal())
    expect(store.story).toEqual(['acquire e'])
  })
})
