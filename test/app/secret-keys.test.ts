/** The key of a spread may be a URL with a password. Only the user's own functions get to see that password. */
import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import { stuckWorkOf } from '../../src/election/reports/stuck-report.ts'
import { decodeSeat } from '../../src/spread/seat-report.ts'
import { MINUTE_MS } from '../jobs/replicas.ts'
import { testFleet } from './fleet.ts'

const SECRET = 'Xq7vLm29pRt4'
const KEYS = [
  `https://reader:${SECRET}@feeds.example/orders`,
  `https://feeds.example/orders?api_key=${SECRET}`,
  `{"feed":"orders","password":"${SECRET}"}`,
  `postgres://${'u'.repeat(80)}:${SECRET}@db/shop`,
  `https://reader:2024,${SECRET}@feeds.example/orders`,
  `feed:imaps://reader:abcd ${SECRET} efgh@imap.example/inbox`,
]
/** A cut must not leave the beginning of the secret. */
const LEAK = SECRET.slice(0, 5)

function setUp() {
  const fleet = testFleet({ onDatabase: true })
  const logged: unknown[] = []
  const write = (line: unknown): void => void logged.push(line)
  const logger = { info: write, warn: write, child: (fields: object) => (write(fields), logger) }
  const backend = fleet.connect('operator')
  /** The findings include the metadata of every election. */
  const read = async () => {
    const findings = await fleet.settle(new StoreReader(backend).read(), 200)
    expect(inspect([findings, logged], { depth: null, maxArrayLength: null })).not.toContain(LEAK)
    return findings
  }
  return { fleet, backend, read, write, shop: fleet.application('a', { logger }) }
}

test.each(KEYS)('the failing key %s is stored and logged without its secret', async (key) => {
  const { fleet, shop, read, write } = setUp()
  let given: string | undefined
  shop.spread('feeds', [key], (_, leadership) => {
    given = leadership.key
    write([inspect(leadership), JSON.stringify(leadership)])
    void leadership.lost.then(() => write((leadership.signal.reason as Error).message))
    throw new Error(`cannot fetch ${key}`)
  })
  await fleet.pass(MINUTE_MS)
  expect((await read()).problems).toMatchObject([{ description: expect.stringContaining('***') as unknown }])
  expect(given).toBe(key)
})

test.each(KEYS)('the key %s is stuck and then abandoned without its secret', async (key) => {
  const { fleet, backend, shop, read } = setUp()
  let keys = [key]
  shop.spread(
    'feeds',
    () => keys,
    () => new Promise(() => undefined),
  )
  await fleet.pass(10_000)
  keys = []
  await fleet.pass(2 * MINUTE_MS)
  const { election, token } = (await read()).problems[0]!.stuck!
  const request = { election, token: BigInt(token), to: null, force: true }
  await fleet.settle(backend.requestHandover!(request, {}), MINUTE_MS)
  expect((await read()).failures).toMatchObject([{ kind: 'abandoned' }])
})

test.each(KEYS)('the lock %s is held, waited for and stuck without its secret', async (name) => {
  const { fleet, shop, read, write } = setUp()
  const hang = (lock: object): Promise<never> => (write(JSON.stringify(lock)), new Promise(() => undefined))
  const stop = new AbortController()
  void shop.lock(name, hang, { signal: stop.signal })
  await fleet.pass(1000)
  shop.lock(name, hang).catch(write)
  stop.abort()
  await fleet.pass(MINUTE_MS)
  expect((await read()).locks).toMatchObject([{ isStuck: true }])
})

test('keys that differ only in their secrets run and count separately', async () => {
  const { fleet, shop, read } = setUp()
  const keys = [1, 2].map((version) => `https://feeds.example/orders?api_key=${SECRET}${version}`)
  const ran = new Set<string>()
  shop.spread('feeds', keys, (key) => {
    ran.add(key)
    throw new Error('the feed is down')
  })
  await fleet.pass(MINUTE_MS)
  expect([ran, (await read()).spreads[0]?.failingKeys]).toEqual([new Set(keys), 2])
})

test.each(KEYS)('the key %s is redacted when it is read as an earlier release has stored it', (key) => {
  const stored = key.slice(0, 100)
  const stuck = stuckWorkOf({ 'mandate.stuckSince': '1', 'mandate.stuckKey': stored })
  for (const shown of [stuck?.key, decodeSeat({ key0: stored }).examples[0]?.key])
    expect(shown).toMatch(new RegExp(`^(?!.*${LEAK}).*\\*\\*\\*`))
})
