/** Work that the status has shown as stuck stays a problem until it ends, whatever becomes of its lease. */
import { describe, expect, test } from 'vitest'
import type { Mandate } from '../../src/app/index.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import { createElection } from '../../src/index.ts'
import { MINUTE_MS } from '../jobs/replicas.ts'
import { testFleet } from './fleet.ts'

const LEASE_MS = 10_000

interface Held {
  readonly electionName: string
  readonly token: bigint
}
type Work = (held: Held) => unknown
type Start = (shop: Mandate, work: Work, backend: Backend) => unknown

const KINDS: readonly (readonly [string, Start])[] = [
  ['a loop', (shop, work) => shop.loop('relay', work)],
  ['a job', (shop, work) => shop.every('report', MINUTE_MS, work)],
  ['a key', (shop, work) => shop.spread('tenants', ['acme'], (_, leadership) => work(leadership))],
  ['a lock', (shop, work) => shop.lock('import', work)],
  ['tryLead()', (_, work, backend) => createElection({ name: 'billing', backend }).tryLead(work)],
]

/** The first call of the work ignores its signal until `finish()`. Later calls end with their leadership. */
async function deafWork(start: Start) {
  const fleet = testFleet({ onDatabase: true, leaseMs: LEASE_MS })
  const [backend, operator] = [fleet.connect('a'), fleet.connect('operator')]
  const { promise: finished, resolve: finish } = Promise.withResolvers<void>()
  let first: Held | undefined
  const work: Work = (held) => {
    if (first !== undefined) return 'tick' in held ? undefined : Reflect.get(held, 'lost')
    first = { electionName: held.electionName, token: held.token }
    return finished
  }
  const shop = fleet.application('a', { backend })
  Promise.resolve(start(shop, work, backend)).catch(() => undefined)
  while (first === undefined) await fleet.pass(1000)
  const reading = () => new StoreReader(operator).read()
  const read = () => fleet.settle(reading(), 200)
  return {
    fleet,
    backend,
    finish,
    reading,
    read,
    failures: async () => (await read()).failures.map(({ kind }) => kind),
    resign({ force = false, held = first! } = {}): void {
      const request = { election: held.electionName, token: held.token, to: null, force }
      operator.requestHandover!(request, {}).catch(() => undefined)
    },
    async outage(): Promise<void> {
      fleet.store.faults.disconnect(backend)
      await fleet.pass(2 * LEASE_MS)
      fleet.store.faults.reconnect(backend)
      await fleet.pass(3 * LEASE_MS)
    },
  }
}

describe.each(KINDS)('the work of %s', (_, start) => {
  test('stays a problem after an outage if it was stuck, until it ends', async () => {
    const { fleet, resign, outage, failures, finish } = await deafWork(start)
    resign()
    await fleet.pass(LEASE_MS + 1000)
    expect(await failures()).toEqual(['stuck'])
    await outage()
    expect(await failures()).toEqual(['abandoned'])
    finish()
    await fleet.pass(3000)
    expect(await failures()).toEqual([])
  })

  test('is a problem at every moment of a forced handover', async () => {
    const { fleet, backend, resign, reading } = await deafWork(start)
    fleet.store.faults.delayReplies(backend, 30)
    resign()
    await fleet.pass(LEASE_MS + 1000)
    resign({ force: true })
    const nextVerdict = async (): Promise<string> => {
      for (;;) {
        const kinds = (await reading()).failures.map(({ kind }) => kind)
        if (!kinds.includes('stuck')) return kinds.join()
      }
    }
    expect(await fleet.settle(nextVerdict(), 900)).toBe('abandoned')
  })

  test('is no problem if only an outage has stopped it', async () => {
    const { outage, failures } = await deafWork(start)
    await outage()
    expect(await failures()).toEqual([])
  })
})

describe('the work of a list', () => {
  const NAMES = ['account:1', 'account:2', 'account:3']
  const list =
    (timeoutMs?: number): Start =>
    (shop, work) =>
      shop.lock(NAMES, ({ locks }) => work(locks[1]!), { timeoutMs })

  test('is stuck on all its names, of which a forced handover frees only one', async () => {
    const { fleet, resign, read, finish } = await deafWork(list())
    resign()
    await fleet.pass(1000)
    expect((await read()).locks.map(({ askedToStopAt }) => askedToStopAt)).not.toContain(null)
    await fleet.pass(LEASE_MS)
    expect((await read()).locks.map(({ isStuck }) => isStuck)).toEqual([true, true, true])

    resign({ force: true })
    await fleet.pass(MINUTE_MS)
    const { locks, problems } = await read()
    expect(locks.map(({ lock }) => lock).sort()).toEqual(['account:1', 'account:3'])
    expect(problems.map(({ headline }) => headline).sort()).toEqual([
      'account:1 has work that does not stop',
      'account:2 has old work that still runs',
      'account:3 has work that does not stop',
    ])
    finish()
    await fleet.pass(1000)
    expect(await read()).toMatchObject({ locks: [], problems: [] })
  })

  test('is no problem if it was abandoned at its timeout', async () => {
    const { fleet, read } = await deafWork(list(5000))
    await fleet.pass(MINUTE_MS)
    expect(await read()).toMatchObject({ locks: [], problems: [] })
  })

  test('keeps its other names for a lease after its timeout, although it was stuck before', async () => {
    const { fleet, resign, read } = await deafWork(list(3 * LEASE_MS))
    resign()
    await fleet.pass(3.5 * LEASE_MS)
    expect((await read()).locks).toHaveLength(3)
    await fleet.pass(LEASE_MS)
    expect((await read()).locks).toEqual([])
  })
})
