import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { firstToOpen } from './first-to-open.ts'

beforeEach(() => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
})

function race(client = {}) {
  const [outer, lost] = [new AbortController(), vi.fn()]
  const attemptAt = (first: number, attempt: { readonly signal: AbortSignal; lost(): void }) => ({
    first,
    ...attempt,
    connection: { close: vi.fn(async () => undefined) },
    answer: Promise.withResolvers<void>(),
  })
  const attempts: ReturnType<typeof attemptAt>[] = []
  const opening = firstToOpen({ client, sentinels: 3, signal: outer.signal, lost }, async (...args) => {
    const attempt = attemptAt(...args)
    attempts.push(attempt)
    await attempt.answer.promise
    return attempt.connection
  })
  return { outer, lost, attempts, opening }
}

it('tries the next sentinel alongside a silent one, and starts there the next time', async () => {
  const client = {}
  const { attempts, opening, lost } = race(client)
  await vi.advanceTimersByTimeAsync(1000)
  const [silent, second] = attempts
  second?.answer.resolve()
  expect(await opening).toBe(second?.connection)
  silent?.lost()
  silent?.answer.resolve()
  await vi.advanceTimersByTimeAsync(5000)
  expect(attempts.map(({ signal }) => signal.aborted)).toEqual([true, false])
  expect(silent?.connection.close).toHaveBeenCalledOnce()
  expect(lost).not.toHaveBeenCalled()
  second?.lost()
  expect(lost).toHaveBeenCalledOnce()
  expect(race(client).attempts[0]?.first).toBe(1)
})

it('rejects on a refusal, and starts no further attempt', async () => {
  const { attempts, opening } = race()
  attempts[0]?.answer.reject(new Error('WRONGPASS'))
  await expect(opening).rejects.toThrow('WRONGPASS')
  expect(vi.getTimerCount()).toBe(0)
})

it('asks each sentinel once, and ends all attempts with its signal', async () => {
  const { attempts, outer } = race()
  await vi.advanceTimersByTimeAsync(10_000)
  outer.abort()
  expect(attempts.map(({ first, signal }) => `${first} ${signal.aborted}`)).toEqual([
    '0 true',
    '1 true',
    '2 true',
  ])
})

it('asks the next sentinel at once if one names no master, and rejects after the last', async () => {
  const { attempts, opening } = race()
  const outcome = opening.catch(String)
  for (const index of [0, 1, 2]) {
    expect(attempts).toHaveLength(index + 1)
    attempts[index]?.answer.reject(new Error('no valid master node'))
    await vi.advanceTimersByTimeAsync(0)
  }
  expect(await outcome).toContain('no valid master node')
  expect(vi.getTimerCount()).toBe(0)
})
