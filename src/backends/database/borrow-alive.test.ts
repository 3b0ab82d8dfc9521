import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { borrowAlive } from './borrow-alive.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Lends one connection for each number, which is the time in ms that its answer takes. */
function poolOf(...answersMs: readonly number[]) {
  const destroyed: number[] = []
  let lent = 0
  const never = new Promise<never>(() => undefined)
  return {
    destroyed,
    borrow: async () => (lent < answersMs.length ? lent++ : never),
    ask: (index: number) =>
      answersMs[index] === Infinity ? never : new Promise((resolve) => setTimeout(resolve, answersMs[index])),
    destroy: (index: number) => void destroyed.push(index),
  }
}

it.each([
  ['a sound pool', [1, 1], 0, []],
  ['dead connections', [Infinity, Infinity, Infinity, 1, 1], 3, [0, 1, 2]],
  ['a slow server', [600, 600, 600, 600], 0, [1, 2]],
])('keeps the first connection that answers, with %s', async (_, answersMs, kept, destroyed) => {
  const pool = poolOf(...answersMs)
  const borrowing = borrowAlive(pool, undefined)
  await vi.advanceTimersByTimeAsync(2000)
  expect(await borrowing).toBe(kept)
  expect(pool.destroyed).toEqual(destroyed)
  expect(vi.getTimerCount()).toBe(0)
})

it.each([
  [0, [0]],
  [1000, [0, 1]],
])('destroys all that it has borrowed when it is aborted after %i ms', async (afterMs, destroyed) => {
  const [pool, attempt] = [poolOf(Infinity, Infinity), new AbortController()]
  const outcome = borrowAlive(pool, attempt.signal).catch((error: unknown) => error)
  if (afterMs > 0) await vi.advanceTimersByTimeAsync(afterMs)
  attempt.abort()
  expect(await outcome).toMatchObject({ code: 'CANCELLED' })
  expect(pool.destroyed).toEqual(destroyed)
})
