import { describe, expect, it } from 'vitest'
import { MandateError } from '../../errors.ts'
import { LEASE_MS, noAnswer, ScriptedStore } from '../../../test/support/scripted-store.ts'

describe('a managed candidacy', () => {
  it('releases a win that arrives after the candidate has left', async () => {
    const store = new ScriptedStore()
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    await store.pass(0)
    expect(store.story).toEqual(['acquire e'])
    store.acquiring.resolve(1n)
    await store.pass(0)
    store.releasing.resolve('released')
    expect(await left).toBe('left')
    expect(store.story).toEqual(['acquire e', 'release e'])
  })

  it('does not wait for the win of a store whose release cancels it', async () => {
    const store = new ScriptedStore({ releaseCancels: true })
    const candidacy = store.enter()
    await store.pass(0)
    const left = candidacy.leave({})
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'release e'])
    store.releasing.resolve('released')
    expect(await left).toBe('left')
    store.acquiring.resolve(1n)
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'release e'])
  })

  it('enters an election again only after the release is complete', async () => {
    const store = new ScriptedStore()
    void (await store.win(1n)).leave({})
    store.enter()
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'won e 1', 'release e'])
    store.releasing.resolve('released')
    await store.pass(0)
    expect(store.story.at(-1)).toBe('acquire e')
  })

  it('still waits for that release if the candidacy in between has left without asking the store', async () => {
    const store = new ScriptedStore()
    void (await store.win(1n)).leave({})
    void store.enter().leave({})
    await store.pass(0)
    store.enter()
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'won e 1', 'release e'])
    store.releasing.resolve('released')
    await store.pass(0)
    expect(store.story.slice(3)).toEqual(['acquire e'])
  })

  it('aborts the signal of its claim when it leaves, and does not report the failure that follows', async () => {
    const store = new ScriptedStore()
    const candidacy = store.enter()
    await store.pass(0)
    const { signal } = store.claim
    const left = candidacy.leave({})
    expect(signal.reason).toMatchObject({ name: 'AbortError' })
    store.acquiring.reject(signal.reason)
    await store.pass(0)
    store.releasing.resolve('absent')
    expect([await left, store.story]).toEqual(['was-not-holder', ['acquire e', 'release e']])
  })

  it('reports a win only after a renewal has proven the lease', async () => {
    const store = new ScriptedStore()
    store.enter()
    await store.pass(LEASE_MS)
    store.acquiring.resolve(1n)
    await store.pass(1)
    expect(store.story).not.toContain('won e 1')
    store.renewing.resolve(LEASE_MS)
    await store.pass(1)
    expect(store.story).toContain('won e 1')
  })

  it('ends once if its session is lost', async () => {
    const store = new ScriptedStore()
    const candidacy = await store.win(1n)
    await store.pass(LEASE_MS / 2)
    store.renewing.resolve(undefined)
    await store.pass(0)
    expect(await candidacy.leave({})).toBe('was-not-holder')
    await store.session.close({})
    expect(store.story.filter((event) => event.startsWith('ended'))).toEqual(['ended e revoked'])
  })

  it('ends once if its session closes before the store is asked', async () => {
    const store = new ScriptedStore()
    store.enter()
    await store.session.close({})
    expect(store.story).toEqual(['ended e resigned', 'close'])
  })

  it('retries a release that failed', async () => {
    const store = new ScriptedStore()
    void (await store.win(1n)).leave({})
    await store.pass(0)
    store.releasing.reject(noAnswer)
    await store.pass(200)
    expect(store.story.slice(2)).toEqual(['release e', `report release of election 'e'`, 'release e'])
  })

  it('backs off while a release keeps failing, and reports that once', async () => {
    let releases = 0
    const store = new ScriptedStore({ release: () => (releases++, Promise.reject(noAnswer)) })
    const candidacy = await store.win(1n)
    expect(candidacy.hasReported).toBe(false)
    void candidacy.leave({})
    await store.pass(3000)
    expect(releases).toBeLessThan(15)
    expect(store.reports).toEqual([
      { during: `release of election 'e'`, activity: 'release', error: noAnswer },
    ])
  })

  it('says since when its campaign has failed, until the store answers', async () => {
    const store = new ScriptedStore()
    const candidacy = store.enter()
    const since = store.clock.wallMs()
    await store.pass(0)
    for (let tries = 0; tries < 2; tries++) {
      store.acquiring.reject(noAnswer)
      await store.pass(400)
    }
    expect(candidacy.failure).toEqual({ error: noAnswer, since })
    store.claim.waiting()
    expect(candidacy.failure).toBeUndefined()
  })

  it('keeps its win if a listener throws, and reports the error', async () => {
    const store = new ScriptedStore()
    const won = (): never => {
      throw new Error('a bug of the listener')
    }
    await store.win(1n, 'e', { won })
    expect(store.story).toEqual(['acquire e', 'report candidacy event'])
  })

  it('retries a campaign that failed, and ends if the store refuses it', async () => {
    const store = new ScriptedStore()
    store.enter()
    await store.pass(0)
    store.acquiring.reject(noAnswer)
    await store.pass(200)
    store.acquiring.reject(new MandateError('INVALID_NAME', 'no such name', { name: 'e', reason: 'x' }))
    await store.pass(5_000)
    const expected = ['acquire e', `report campaign for 'e'`, 'acquire e', 'ended e refused']
    expect(store.story.slice(0, 4)).toEqual(expected)
  })

  it('resolves a leave within a lease, even if the store does not answer', async () => {
    const store = new ScriptedStore()
    const answers: string[] = []
    void (await store.win(1n)).leave({}).then((answer) => answers.push(answer))
    await store.pass(LEASE_MS + 1)
    expect(answers).toEqual(['unknown'])
  })
})
