import { describe, expect, it } from 'vitest'
import { LEASE_MS, noAnswer, ScriptedStore } from '../../../test/support/scripted-store.ts'

describe("an operator's handover request", () => {
  it('has no effect on a later leadership', async () => {
    const store = new ScriptedStore()
    await store.win(7n)
    for (const to of [null, 'b']) expect(await (await store.requestHandover(5n, to)).answer).toBeUndefined()
    expect(store.story).toEqual(['acquire e', 'won e 7'])
  })

  it('is not answered by a session that is not in the election', async () => {
    expect(await (await new ScriptedStore().requestHandover(7n, null)).answer).toBeUndefined()
  })

  it('reaches the leader without querying the store if it names no successor', async () => {
    const store = new ScriptedStore()
    await store.win(7n)
    const { answer } = await store.requestHandover(7n, null)
    expect(store.story.slice(2)).toEqual(['hand over to null'])
    expect(await answer).toBe('told')
  })

  it('reaches the leader if the store cannot list who is waiting', async () => {
    const store = new ScriptedStore({ isWaiting: undefined })
    await store.win(7n)
    await store.requestHandover(7n, 'b')
    expect(store.story.slice(2)).toEqual(['hand over to b'])
  })

  it('is not confirmed for a leader that does not listen to such requests', async () => {
    const store = new ScriptedStore()
    await store.win(7n, 'e', { handoverRequested: undefined })
    expect(await (await store.requestHandover(7n, null)).answer).toBeUndefined()
  })

  it('waits for a win that the operator has seen before the winner', async () => {
    const store = new ScriptedStore({ openingRenews: false })
    await store.win(7n)
    expect(await (await store.requestHandover(7n, null)).answer).toBeUndefined()
    store.renewing.resolve(LEASE_MS)
    await store.pass(0)
    expect(store.story).toEqual(['acquire e', 'won e 7', 'hand over to null'])
  })

  it('is left for the operator to repeat if the store does not say whether the successor waits', async () => {
    const store = new ScriptedStore({ isWaiting: () => Promise.reject(noAnswer) })
    await store.win(7n)
    expect(await (await store.requestHandover(7n, 'b')).answer).toBeUndefined()
    expect(store.story).toEqual(['acquire e', 'won e 7'])
  })

  it('is refused if the successor is not waiting', async () => {
    const store = new ScriptedStore()
    await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'x')
    store.waiting.resolve(false)
    expect(await answer).toBe('no-such-candidate')
  })

  it('refuses duplicates of a refused request, but not a later request', async () => {
    const store = new ScriptedStore()
    await store.win(7n)
    const copies = [await store.requestHandover(7n, 'b'), await store.requestHandover(7n, 'b')]
    store.waiting.resolve(false)
    await store.pass(0)
    const later = await store.requestHandover(7n, 'b')
    store.waiting.resolve(true)
    for (const { answer } of copies) expect(await answer).toBe('no-such-candidate')
    expect(await later.answer).toBe('told')
  })

  it('stays refused when two operators name different targets', async () => {
    const store = new ScriptedStore()
    await store.win(7n)
    await store.requestHandover(7n, 'b')
    await store.requestHandover(7n, 'c')
    const copy = await store.requestHandover(7n, 'b')
    for (const waits of [false, false, true]) {
      store.waiting.resolve(waits)
      await store.pass(0)
    }
    expect(await copy.answer).toBe('no-such-candidate')
  })

  it('has no effect if the leader resigns meanwhile', async () => {
    const store = new ScriptedStore()
    const candidacy = await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'b')
    void candidacy.leave({})
    store.waiting.resolve(true)
    expect(await answer).toBeUndefined()
    expect(store.story.slice(2)).toEqual(['is b waiting?', 'release e'])
  })

  it('does not disturb a transfer to another candidate', async () => {
    const store = new ScriptedStore()
    const candidacy = await store.win(7n)
    const { answer } = await store.requestHandover(7n, 'b')
    const transferred = candidacy.transfer('c', {})
    await store.pass(0)
    store.waiting.resolve(false)
    await store.pass(0)
    store.waiting.resolve(true)
    await store.pass(0)
    // The successor may lead as soon as the store releases the election, so the leader stops first.
    expect(store.story.slice(2)).toEqual([
      'is b waiting?',
      'is c waiting?',
      'ended e transferred',
      'release e to c',
    ])
    store.releasing.resolve('released')
    expect(await answer).toBe('no-such-candidate')
    expect(await transferred).toBe('done')
  })
})

describe('a transfer', () => {
  it.each([
    ['releases the election to the successor', 'released', 'done'],
    ['finds that the successor has left', 'absent', 'refused'],
    ['does not answer', undefined, 'unknown'],
  ] as const)('gives the result of a store that %s', async (_, released, result) => {
    const store = new ScriptedStore({ isWaiting: () => Promise.resolve(true) })
    const transferred = (await store.win(7n)).transfer('b', {})
    await store.pass(0)
    if (released !== undefined) store.releasing.resolve(released)
    await store.pass(LEASE_MS + 1)
    expect(await transferred).toBe(result)
    expect(store.story.slice(2)).toEqual(['ended e transferred', 'release e to b'])
  })

  it.each([
    ['the successor is not waiting', () => Promise.resolve(false)],
    ['the store cannot say whether it is', () => Promise.reject(noAnswer)],
  ])('is refused, and the leadership continues, if %s', async (_, isWaiting) => {
    const store = new ScriptedStore({ isWaiting })
    expect(await (await store.win(7n)).transfer('b', {})).toBe('refused')
    expect(store.story).toEqual(['acquire e', 'won e 7'])
  })

  it('is refused without a request if the candidate does not lead', async () => {
    const store = new ScriptedStore()
    const transferred = store.enter().transfer('b', {})
    await store.pass(0)
    expect(store.story).toEqual(['acquire e'])
    expect(await transferred).toBe('refused')
  })
})
