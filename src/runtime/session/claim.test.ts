import { describe, expect, it } from 'vitest'
import { forbidden, LEASE_MS, noAnswer, ScriptedStore } from '../../../test/support/scripted-store.ts'

describe('a driver that reports a loss', () => {
  it.each([
    ['revoked', undefined, 0],
    ['expired', undefined, LEASE_MS],
    ['superseded', 'superseded', LEASE_MS],
  ] as const)(
    'ends the leadership at once as %s, and releases what is left',
    async (reason, given, afterMs) => {
      const store = new ScriptedStore()
      await store.win(1n)
      await store.pass(afterMs)
      store.claim.lost(given)
      expect(store.story.slice(2)).toEqual([`ended e ${reason}`])
      await store.pass(0)
      expect(store.story.slice(3)).toEqual(['release e'])
    },
  )

  it('voids a win that it returns in the same turn, and the campaign continues', async () => {
    const store = new ScriptedStore()
    store.enter()
    await store.pass(0)
    store.acquiring.resolve(1n)
    store.claim.lost()
    await store.pass(0)
    store.acquiring.resolve(2n)
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'acquire e', 'won e 2'])
  })

  it('does not revive a candidacy that has left', async () => {
    const store = new ScriptedStore()
    void (await store.win(1n)).leave({})
    store.claim.lost()
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'won e 1', 'release e'])
  })
})

describe('a driver that has to wait', () => {
  it('reports the wait to a candidate once, and never to a leader', async () => {
    const store = new ScriptedStore()
    store.enter('standby')
    await store.pass(0)
    store.claim.waiting()
    store.claim.waiting()
    await store.win(1n)
    store.claim.waiting()
    expect(store.story).toEqual(['acquire standby', 'waiting standby', 'acquire e', 'won e 1'])
  })

  it('reports to the candidate that its rival is alive, but not after the win', async () => {
    const store = new ScriptedStore()
    const rivals: string[] = []
    store.enter('e', { rivalIsAlive: ({ id }) => void rivals.push(id) })
    await store.pass(0)
    store.claim.rivalIsAlive?.({ id: 'before', token: 1n, metadata: {} })
    store.acquiring.resolve(2n)
    await store.pass(0)
    store.claim.rivalIsAlive?.({ id: 'after', token: 1n, metadata: {} })
    expect(rivals).toEqual(['before'])
  })
})

it("an advisory driver's new rank goes into a win that is not reported yet, and to the leader afterwards", async () => {
  const store = new ScriptedStore({ openingRenews: false })
  const ranks: bigint[] = []
  await store.win(1n, 'e', { rankChanged: (order) => void ranks.push(order) })
  store.claim.rankChanged(2n)
  await store.pass(0)
  store.renewing.resolve(LEASE_MS)
  await store.pass(0)
  store.claim.rankChanged(3n)
  expect([store.story, ranks]).toEqual([['acquire e', 'won e 2'], [3n]])
})

describe('an update of the metadata', () => {
  it("is not sent by a candidate that does not lead, which would overwrite the leader's", async () => {
    const store = new ScriptedStore({ updateMetadata: () => Promise.resolve(true) })
    expect(await store.enter().proclaim({}, {})).toBe('was-not-holder')
  })

  it('has an unknown result if the store does not answer, and rejects if it refuses', async () => {
    const silent = await new ScriptedStore({ updateMetadata: () => Promise.reject(noAnswer) }).win(1n)
    expect(await silent.proclaim({}, {})).toBe('unknown')
    const refused = await new ScriptedStore({ updateMetadata: forbidden }).win(1n)
    await expect(refused.proclaim({}, {})).rejects.toMatchObject({ code: 'FORBIDDEN' })
  })

  it('is answered before the release is sent, so that it cannot write the record back', async () => {
    const updating = Promise.withResolvers<boolean>()
    const store = new ScriptedStore({ updateMetadata: () => updating.promise })
    const candidacy = await store.win(1n)
    void candidacy.proclaim({}, {})
    await store.pass(0)
    void candidacy.leave({})
    await store.pass(100)
    expect(store.story).not.toContain('release e')
    updating.resolve(true)
    await store.pass(0)
    expect(store.story).toContain('release e')
  })
})
