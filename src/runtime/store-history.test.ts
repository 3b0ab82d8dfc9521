import { expect, it } from 'vitest'
import { seededRandom } from '../testing/seeded-random.ts'
import { MandateError } from '../errors.ts'
import { scopeMark, StoreHistory, wentBack } from './store-history.ts'

/** A store that keeps one mark. */
function markStore() {
  const state = { value: undefined as string | undefined, version: 0n }
  return {
    state,
    store: {
      read: () =>
        Promise.resolve(
          state.value === undefined ? undefined : { value: state.value, version: state.version },
        ),
      replace: (version: bigint | undefined, value: string) => {
        if (version === (state.value === undefined ? undefined : state.version))
          Object.assign(state, { value, version: (version ?? 0n) + 1n })
        return Promise.resolve()
      },
    },
  }
}

it('a store that was never rolled back has no marker, so its scope does not change', async () => {
  const { state, store } = markStore()
  const history = new StoreHistory()
  expect(history.wentBack(7n, 0n)).toBe(false)
  expect(await scopeMark(history, store, seededRandom(1))).toBeUndefined()
  expect(state.value).toBeUndefined()
})

it('all processes agree on one marker after a rollback', async () => {
  const { store } = markStore()
  const [first, second] = [new StoreHistory(), new StoreHistory()]
  for (const history of [first, second]) {
    history.saw(62n)
    expect(history.wentBack(2n, 62n)).toBe(true)
    // A response that was in flight reveals the same rollback.
    expect(history.wentBack(3n, 62n)).toBe(false)
  }
  const mark = await scopeMark(first, store, seededRandom(1))
  expect(mark).toMatch(/^[0-9a-f]{16}$/)
  expect(await scopeMark(second, store, seededRandom(2))).toBe(mark)
  expect(await scopeMark(new StoreHistory(), store, seededRandom(3))).toBe(mark)
  expect(first.wentBack(1n, 3n)).toBe(true)
  expect(await scopeMark(first, store, seededRandom(4))).not.toBe(mark)
})

it('a store that loses its marker, or returns to an older one, gets a new marker', async () => {
  const { state, store } = markStore()
  const history = new StoreHistory()
  const random = seededRandom(1)
  const goBack = (to: string | undefined): Promise<string | undefined> => {
    history.saw(62n)
    history.wentBack(2n, 62n)
    state.value = to
    return scopeMark(history, store, random)
  }
  const first = await goBack(undefined)
  expect(new Set([undefined, first, await goBack(undefined), await goBack(first)]).size).toBe(4)
})

it('adds the current tokenBase to the one that it advises', () => {
  expect(wentBack('the revision', 32n, 1n, 1000n).message).toContain('tokenBase to at least 1032')
})

it('a user who may not read the marker works without it', async () => {
  const forbidden = (): Promise<never> =>
    Promise.reject(new MandateError('FORBIDDEN', 'denied', { reason: 'x' }))
  const store = { read: forbidden, replace: forbidden }
  expect(await scopeMark(new StoreHistory(), store, seededRandom(1))).toBeUndefined()
})
