import { describe, expect, it } from 'vitest'
import { forbidden, LEASE_MS, ScriptedStore } from '../../../test/support/scripted-store.ts'

describe('a session', () => {
  it('waits for a driver that is slow to close, but only until its caller gives up', async () => {
    const store = new ScriptedStore({ close: () => new Promise(() => undefined) })
    const caller = new AbortController()
    let isClosed = false
    void store.session.close(caller).then(() => (isClosed = true))
    await store.pass(2 * LEASE_MS)
    expect(isClosed).toBe(false)
    caller.abort()
    await store.pass(0)
    expect(isClosed).toBe(true)
  })

  it('ends if it is forbidden to release an election, so that another candidate can lead it', async () => {
    const store = new ScriptedStore({ release: forbidden })
    const candidacy = await store.win(1n)
    await store.win(2n, 'other')
    expect(await candidacy.leave({})).toBe('unknown')
    // The work of the other election may still drain.
    await store.pass(LEASE_MS)
    expect(store.story).not.toContain('close')
    await store.pass(10 * LEASE_MS)
    expect(store.story.slice(4)).toEqual([
      `report release of election 'e'`,
      'ended other session-lost',
      'close',
    ])
    store.enter('late')
    await store.pass(0)
    expect(store.story.at(-1)).toBe('ended late session-lost')
  })

  it('gives the leader of another election its lease to stop, even after two forbidden releases', async () => {
    const store = new ScriptedStore({ release: forbidden })
    const leaving = [await store.win(1n), await store.win(2n, 'second')]
    await store.win(3n, 'other')
    await Promise.all(leaving.map((candidacy) => candidacy.leave({})))
    await store.pass(LEASE_MS)
    expect(store.story).not.toContain('close')
    await store.pass(LEASE_MS)
    expect(store.story).toContain('close')
  })

  it('goes on after a forbidden release where each election has its own lease', async () => {
    const store = new ScriptedStore({ release: forbidden, grantedMs: undefined })
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    store.acquiring.resolve(1n)
    expect(await left).toBe('unknown')
    expect(store.session.ended).toBeUndefined()
  })

  it.each([
    ['no other election', false, 0],
    ['only an election whose lease has expired', true, LEASE_MS],
  ])('is closed at once after a forbidden release if it leads %s', async (_, leadsOther, afterMs) => {
    const store = new ScriptedStore({ release: forbidden })
    const candidacy = await store.win(1n)
    if (leadsOther) await store.win(2n, 'other')
    await store.pass(afterMs)
    await candidacy.leave({})
    await store.pass(0)
    expect(store.story.at(-1)).toBe('close')
  })

  it.each([
    ['within its lease', 'revoked', 0],
    ['after its lease', 'session-lost', LEASE_MS],
  ])('that the store ends %s ends its leader as %s', async (_, reason, afterMs) => {
    const store = new ScriptedStore()
    await store.win(1n)
    await store.pass(afterMs)
    store.events.ended()
    expect(store.story.slice(2)).toEqual([`ended e ${reason}`])
  })
})

describe('closing a session', () => {
  it('sends no release if the store frees its elections with it, and leaves no timer', async () => {
    const store = new ScriptedStore({ endsBySilence: true, releaseCancels: true })
    await store.win(1n)
    await store.session.close({})
    expect(store.story.slice(2)).toEqual(['ended e resigned', 'close'])
    expect(store.clock.pendingTimers()).toBe(0)
  })

  it('waits for the releases if the store does not free them', async () => {
    const store = new ScriptedStore({ releasesFirst: true })
    await store.win(1n)
    void store.session.close({})
    await store.pass(100)
    expect(store.story.slice(2)).toEqual(['ended e resigned', 'release e'])
    store.releasing.resolve('released')
    await store.pass(0)
    expect(store.story.at(-1)).toBe('close')
  })

  it('does not wait for a release that hangs once the store has ended the session', async () => {
    const store = new ScriptedStore({ releasesFirst: true })
    void (await store.win(1n)).leave({})
    await store.pass(0)
    store.events.ended()
    void store.session.close({})
    await store.pass(0)
    expect(store.story.at(-1)).toBe('close')
  })

  it('cancels the request after a lease without an answer', async () => {
    let signal: AbortSignal | undefined
    const store = new ScriptedStore({ close: (o) => new Promise(() => (signal = o.signal)) })
    void store.session.close({})
    await store.pass(LEASE_MS + 1)
    expect(signal?.aborted).toBe(true)
  })
})
