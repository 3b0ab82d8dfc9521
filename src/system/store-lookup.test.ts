import type { LookupOptions } from 'node:dns'
import { isIP, type LookupFunction } from 'node:net'
import { expect, it } from 'vitest'
import { seededRandom } from '../testing/seeded-random.ts'
import { inAnyOrder, keepingSlowAnswers } from './store-lookup.ts'

function answerOf(lookup: LookupFunction, options: LookupOptions = {}): Promise<string> {
  return new Promise((resolve) =>
    lookup('db', options, (_error, found) =>
      resolve(typeof found === 'string' ? found : found.map(({ address }) => address).join(' ')),
    ),
  )
}

it.each([
  ['a slow answer serves the next attempt', 5000, 14_000, {}, '10.0.0.1'],
  ['an old answer does not, because the store may have moved', 5000, 15_000, {}, '10.0.0.2'],
  ['a fast answer is not kept', 900, 0, {}, '10.0.0.2'],
  ['another family is asked for', 5000, 0, { family: 4 }, '10.0.0.2'],
])('%s', async (_, takesMs, laterMs, options, second) => {
  let [nowMs, asked] = [0, 0]
  const lookup = keepingSlowAnswers(
    (_host, _options, done) => {
      nowMs += takesMs
      done(null, `10.0.0.${++asked}`, 4)
    },
    () => nowMs,
  )
  expect(await answerOf(lookup)).toBe('10.0.0.1')
  nowMs += laterMs
  expect(await answerOf(lookup, options)).toBe(second)
})

it('begins with any server of a cluster, in the preferred family', async () => {
  const all = ['10.0.0.1', 'fd00::1', '10.0.0.2'].map((address) => ({ address, family: isIP(address) }))
  const lookup = inAnyOrder((_host, _options, done) => done(null, all), seededRandom(1))
  const orders = await Promise.all(Array.from({ length: 20 }, () => answerOf(lookup, { all: true })))
  expect(new Set(orders)).toEqual(new Set(['10.0.0.1 10.0.0.2 fd00::1', '10.0.0.2 10.0.0.1 fd00::1']))
})
