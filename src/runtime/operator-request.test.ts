import { describe, expect, it } from 'vitest'
import { askHolder } from './operator-request.ts'
import type { ObserveEvents } from '../contract/backend.ts'
import { isMandateError } from '../errors.ts'

const request = { election: 'billing', token: 7n, to: null } as const

/** One observer and one driver that the test controls. */
function scene() {
  const answer = Promise.withResolvers<'told' | 'no-such-candidate'>()
  const seen = { observers: 0, asked: [] as AbortSignal[] }
  let on: ObserveEvents | undefined
  const observer = {
    scope: 'test',
    observe: (_election: string, events: ObserveEvents) => {
      on = events
      seen.observers += 1
      return { close: () => void (seen.observers -= 1) }
    },
  }
  const begin = (signal?: AbortSignal) =>
    askHolder(
      request,
      { signal },
      {
        observer,
        ask: (_request, o) => {
          if (o.signal !== undefined) seen.asked.push(o.signal)
          return answer.promise
        },
      },
    )
  const led = (token: bigint): void => on?.led({ id: 'a', token, metadata: {} })
  return {
    seen,
    answer,
    begin,
    led,
    vacant: () => on?.vacant(),
    unknown: () => on?.unknown(new Error('away')),
  }
}

/** Resolves after all pending microtasks. */
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

describe('an operator’s request', () => {
  it('is not sent before the leadership is known to be current', async () => {
    const { seen, answer, begin, led, unknown } = scene()
    const asking = begin()
    unknown()
    await settled()
    expect(seen.asked).toHaveLength(0)
    led(7n)
    await settled()
    expect(seen.asked).toHaveLength(1)
    answer.resolve('told')
    expect(await asking).toBe('told')
  })

  it.each([
    ['nobody leads', (stage: ReturnType<typeof scene>) => stage.vacant()],
    ['a later leadership is current', (stage: ReturnType<typeof scene>) => stage.led(9n)],
    ['an earlier one is current', (stage: ReturnType<typeof scene>) => stage.led(5n)],
  ])('resolves with "over" without asking the leader if %s', async (_, emit) => {
    const stage = scene()
    const asking = stage.begin()
    emit(stage)
    expect(await asking).toBe('over')
    expect(stage.seen).toEqual({ observers: 0, asked: [] })
  })

  it('stops waiting when the leadership ends, and leaves no observer behind', async () => {
    const { seen, begin, led } = scene()
    const asking = begin()
    led(7n)
    await settled()
    led(8n)
    expect(await asking).toBe('ended')
    expect(seen.observers).toBe(0)
    expect(seen.asked[0]?.aborted).toBe(true)
  })

  it.each([0, 1])('rejects when its signal aborts, or has already aborted (%i)', async (later) => {
    const { seen, begin, led } = scene()
    const stop = new AbortController()
    if (later === 0) stop.abort()
    const refused = expect(begin(stop.signal)).rejects.toSatisfy((error) =>
      isMandateError(error, 'CANCELLED'),
    )
    led(7n)
    await settled()
    stop.abort()
    await refused
    expect(seen.observers).toBe(0)
  })

  it("rejects with the driver's error", async () => {
    const { answer, begin, led } = scene()
    const asking = begin()
    led(7n)
    answer.reject(new Error('the peer stopped'))
    await expect(asking).rejects.toThrow('the peer stopped')
  })
})
