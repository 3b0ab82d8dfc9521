import { afterAll, beforeAll, expect, it } from 'vitest'
import { redis } from '../../../src/backends/redis.ts'
import { documentedCode, documentedExample } from '../../conformance/documented-example.ts'
import { printedProgram, sellWithPause } from '../../support/fencing/paused-sale.ts'
import { testRecipes } from '../recipes.ts'
import { RedisServer } from '../redis.ts'
import { testSwitch, type Recipe } from '../switch-recipes.ts'

const { withOldKey } = await documentedExample<{ withOldKey: Recipe<string> }>(
  'guides/replacing',
  '### From a Redis key',
)

const script = documentedCode('guides/fencing', '### Redis', 'lua')

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.close())

testRecipes(redis, () => server.url)

testSwitch({
  backendOf: redis,
  recipe: withOldKey,
  url: () => server.url,
  keyOf: (test) => `lock-${test}`,
  oldLock: async (key) => ({
    tryTake: async () => (await server.operator.set(key, 'old', 'PX', 600_000, 'NX')) === 'OK',
    release: () => server.operator.del(key),
  }),
  steal: async (key) => void (await server.operator.set(key, 'old', 'PX', 600_000)),
})

it.each([
  { former: 9n, newer: 10n },
  { former: 2n ** 60n, newer: 2n ** 60n + 1n },
])(
  'the fencing script lets token $former write twice, and refuses it after $newer',
  async ({ former, newer }) => {
    const write = (token: bigint | undefined) =>
      server.operator.eval(script, 2, `{${former}}:fence`, `{${former}}:invoices`, String(token))
    await expect(write(undefined)).rejects.toThrow('invalid token')
    expect([await write(former), await write(former), await write(newer)]).toEqual([1, 2, 3])
    await expect(write(former)).rejects.toThrow('stale token')
    expect(await write(newer)).toBe(4)
  },
)

it('with the fencing script, a holder that is paused after its read does not sell the seat a second time', async () => {
  const printed = documentedCode('guides/fencing', '### Redis')
  const refusal = await sellWithPause(({ shop, pause }) =>
    printedProgram(printed, { shop, redis: server.operator, script, seat: '17', checkForFraud: pause }),
  )
  expect(await server.operator.get('{17}:sales')).toBe('1')
  expect(refusal).toMatchObject({ message: expect.stringContaining('stale token') })
})
