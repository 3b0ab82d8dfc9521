import type { LookupOptions } from 'node:dns'
import { isIP, type LookupFunction } from 'node:net'
import { expect, it } from 'vitest'
import { manualClock } from '../testing/manual-clock.ts'
import { seededRandom } from '../testing/seeded-random.ts'
import { inAnyOrder, keepingSlowAnswers } from './store-lookup.ts'

function answerOf(lookup: LookupFunction, options: LookupOptions = {}): Promise<string> {
  return new Promise((resolve) =>
    lookup('db', options, (_error, found) =>
      resolve(typeof found === 'string' ? found : found.map(({ address }) => address).join(' ')),
    ),
  )
}

/** A name server whose lookups take the given times, and return a new address each. */
function nameServer(...takesMs: number[]) {
  const clock = manualClock()
  let asked = 0
  const lookup = keepingSlowAnswers((_host, _options, done) => {
    const address = `10.0.0.${++asked}`
    clock.setTimer(takesMs.shift() ?? 0, () => done(null, address, 4))
  }, clock)
  return { clock, lookup, takesMs }
}

it.each([
  ['a slow answer serves the next attempt', 5000, 14_000, 5000, {}, '10.0.0.1'],
  ['not if the DNS server is fast again', 5000, 0, 10, {}, '10.0.0.2'],
  ['not if it is old, because the store may have moved', 5000, 15_000, 5000, {}, '10.0.0.2'],
  ['not for another family', 5000, 0, 5000, { family: 4 }, '10.0.0.2'],
  ['an answer that came in time is not kept', 900, 0, 900, {}, '10.0.0.2'],
])('%s', async (_, firstMs, pauseMs, secondMs, options, expected) => {
  const { clock, lookup } = nameServer(firstMs, secondMs)
  const first = answerOf(lookup)
  clock.advance(firstMs + pauseMs)
  const second = answerOf(lookup, options)
  clock.advance(secondMs)
  expect([await first, await second]).toEqual(['10.0.0.1', expected])
})

it('concurrent attempts share one lookup, and get no cached answer after a fast one', async () => {
  const { clock, lookup, takesMs } = nameServer(5000, 5000, 10, 10)
  const twoAnswers = (): Promise<string[]> => {
    const answers = Promise.all([answerOf(lookup), answerOf(lookup)])
    clock.advance(5000)
    return answers
  }
  void answerOf(lookup)
  clock.advance(5000)
  expect([await twoAnswers(), takesMs]).toEqual([
    ['10.0.0.1', '10.0.0.1'],
    [10, 10],
  ])
  expect(await twoAnswers()).toEqual(['10.0.0.3', '10.0.0.4'])
})

it('shuffles the addresses of a cluster, keeping the preferred family first', async () => {
  const all = ['10.0.0.1', 'fd00::1', '10.0.0.2'].map((address) => ({ address, family: isIP(address) }))
  const lookup = inAnyOrder((_host, _options, done) => done(null, all), seededRandom(1))
  const orders = await Promise.all(Array.from({ length: 20 }, () => answerOf(lookup, { all: true })))
  expect(new Set(orders)).toEqual(new Set(['10.0.0.1 10.0.0.2 fd00::1', '10.0.0.2 10.0.0.1 fd00::1']))
})
