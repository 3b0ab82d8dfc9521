import { describe, expect, test } from 'vitest'
import type { MandateOptions } from '../../src/app/index.ts'
import { dismissSpread } from '../../src/cli/commands/spread.ts'
import { statusText } from '../../src/cli/reporting/status-text.ts'
import { paletteFor } from '../../src/cli/terminal/colour.ts'
import type { Backend } from '../../src/contract/backend.ts'
import { dashboardPage } from '../../src/dashboard/page/page.ts'
import type { Findings } from '../../src/diagnosis/findings.ts'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import { MandateError } from '../../src/errors.ts'
import { createSpread } from '../../src/spread/index.ts'
import { HOUR_MS, MINUTE_MS } from '../jobs/replicas.ts'
import { testFleet } from './fleet.ts'

const LEASE_MS = 10_000
const LOOP_IS_DOWN = "Loop 'relay' of 'shop' is not run by any replica"
const SPREAD_IS_DOWN = "Spread 'tenants' of 'shop' has no plan, so its replicas may all be down"

function setUp(onDatabase: boolean) {
  const fleet = testFleet({ onDatabase, leaseMs: LEASE_MS })
  const operator = fleet.connect('operator')
  const read = (name?: string) => fleet.settle(new StoreReader(operator).read({ name }), 100)
  return {
    fleet,
    operator,
    read,
    /** Starts a replica with a loop and a spread. */
    async start(id: string, options: Partial<MandateOptions> = {}) {
      const backend = options.backend ?? fleet.connect(id)
      const shop = fleet.application(id, { backend, ...options })
      shop.loop('relay', fleet.holding('relay'))
      shop.spread('tenants', ['acme'], (key, leadership) => fleet.holding(key)(leadership))
      await fleet.settle(shop.ready, 3000)
      return {
        shop,
        close: () => fleet.settle(shop.close(), 1000),
        kill: () => fleet.store.faults.crash(backend),
      }
    },
    /** Fails unless a reading of the whole database finds the same problems as one by name. */
    async problems(name = 'shop'): Promise<string[]> {
      const descriptions = ({ problems }: Findings) => problems.map(({ description }) => description)
      const found = descriptions(await read(name))
      if (onDatabase) expect(descriptions(await read())).toEqual(found)
      return found
    },
  }
}

function pageOf(findings: Findings): string {
  const overview = { ...findings, at: findings.readAt, staleMs: undefined, leaderships: [] }
  return dashboardPage(overview, { query: new URLSearchParams(), heading: '' }).body
}

describe.each([false, true])('with onDatabase: %s', (onDatabase) => {
  test('a loop and a spread are problems as soon as their lease has expired, until a replica starts', async () => {
    const { fleet, start, problems, read } = setUp(onDatabase)
    const replica = await start('a')
    expect(await problems()).toEqual([])
    replica.kill()
    await fleet.pass(LEASE_MS + 1000)
    expect(await problems()).toEqual([LOOP_IS_DOWN, SPREAD_IS_DOWN])
    expect((await read('shop')).problems).toMatchObject([
      {
        kind: 'loop',
        headline: 'relay has no leader',
        alternative: { command: 'mandate job forget shop relay' },
      },
      {
        kind: 'spread',
        command: 'mandate status shop --check',
        alternative: { command: 'mandate job forget shop tenants' },
      },
    ])
    await start('b')
    expect(await problems()).toEqual([])
  })

  test('after a clean stop they are excused for two minutes, and are then problems until they are forgotten', async () => {
    const { fleet, start, problems, read } = setUp(onDatabase)
    await (await start('a')).close()
    await fleet.pass(2 * MINUTE_MS - 3000)
    expect(await problems()).toEqual([])
    expect(pageOf(await read('shop'))).toContain('<title>All fine: 1 loop (1 stopped), 1 spread (1 stopped)<')
    await fleet.pass(3000)
    const stopped = / of 'shop' was stopped 2 min ago, and the application has not started it since$/
    expect(await problems()).toEqual([expect.stringMatching(stopped), expect.stringMatching(stopped)])
    await fleet.pass(24 * HOUR_MS)
    expect(await problems()).toHaveLength(2)
    const next = fleet.application('b')
    await fleet.settle(Promise.all([next.forget('relay'), next.forget('tenants')]), 1000)
    expect(await problems()).toEqual([])
  })

  test("a deploy does not excuse the successor's crash", async () => {
    const { fleet, start, problems } = setUp(onDatabase)
    const [old, next] = [await start('a'), await start('b')]
    await old.close()
    expect(await problems()).toEqual([])
    next.kill()
    await fleet.pass(LEASE_MS + 1000)
    expect(await problems()).toEqual([LOOP_IS_DOWN, SPREAD_IS_DOWN])
  })

  test('what is forgotten during the deploy that removes it stays forgotten when the old replica stops', async () => {
    const { fleet, start, problems } = setUp(onDatabase)
    const old = await start('a')
    const next = fleet.application('b')
    await fleet.settle(Promise.all([next.forget('relay'), next.forget('tenants')]), 1000)
    await old.close()
    await fleet.pass(3 * MINUTE_MS)
    expect(await problems()).toEqual([])
  })

  test('a loop that returns now and then is no problem between two runs', async () => {
    const { fleet, problems } = setUp(onDatabase)
    const relay = fleet
      .application('a')
      .loop('relay', () => new Promise<void>((done) => fleet.clock.setTimer(15_000, done)))
    await fleet.pass(14_000)
    const states = new Set<boolean>()
    for (let reading = 0; reading < 20; reading++) {
      expect(await problems()).toEqual([])
      states.add(relay.isLeader)
    }
    expect(states).toEqual(new Set([true, false]))
  })

  test('failing work is reported under the name that the user has given', async () => {
    const { fleet, problems } = setUp(onDatabase)
    const shop = fleet.application('a')
    shop.loop('Mail Relay', () => Promise.reject(new Error('no broker')), { exactName: 'outbox' })
    await fleet.pass(MINUTE_MS)
    expect(await problems()).toEqual([
      expect.stringMatching(/^Loop 'Mail Relay' of 'shop' has had failing work on a .*no broker$/),
    ])
  })

  test('an application that only takes locks has no problem, from its first status on', async () => {
    const { fleet, problems } = setUp(onDatabase)
    // The first call loads code, which takes real time.
    await import('../../src/dashboard/index.ts')
    const shop = fleet.application('a')
    let status: unknown
    void shop.status().then((result) => (status = result))
    await expect.poll(() => fleet.pass(10).then(() => status)).toMatchObject({ ok: true, problems: [] })
    await fleet.settle(
      shop.lock('token', () => undefined),
      1000,
    )
    await fleet.settle(shop.close(), 1000)
    await fleet.pass(24 * HOUR_MS)
    expect(await problems()).toEqual([])
  })

  test('a plain spread that has stopped stays a problem after its rows are swept, until it is dismissed', async () => {
    const { fleet, operator, problems } = setUp(onDatabase)
    const spread = createSpread({ name: 'shards', backend: fleet.connect('a') })
    spread.setKeys(['north'])
    void spread.lead((_, { lost }) => lost)
    await fleet.pass(3000)
    await fleet.settle(spread.close(), 1000)
    const down = ["Spread 'shards' has no plan, so its replicas may all be down"]
    expect(await problems('shards')).toEqual(down)
    // Only a process that uses the store sweeps it.
    fleet.application('b').loop('relay', fleet.holding('relay'))
    await fleet.pass(2 * HOUR_MS)
    const listed = (await fleet.settle(Promise.resolve(operator.listElections?.()), 100))?.elections ?? []
    expect(listed.filter(({ name }) => name.startsWith('shards'))).toEqual([])
    expect(await problems('shards')).toEqual(down)
    expect(await fleet.settle(dismissSpread(operator, 'shards'), 1000)).toBe('dismissed')
    expect(await problems('shards')).toEqual([])
  })
})

test('a spread that only an earlier release has run is not expected, since it may have been retired long ago', async () => {
  const { fleet, operator, read } = setUp(true)
  const change = { from: null, to: 'restarted', token: 1n }
  await fleet.settle(operator.memo!.write('shards.spread.plan', change, new AbortController()), 100)
  expect(await read()).toMatchObject({ spreads: [], problems: [] })
})

test('the stored name of a loop, which an alert gives, leads to the same cause', async () => {
  const { fleet, start, read } = setUp(false)
  ;(await start('a')).kill()
  await fleet.pass(LEASE_MS + 1000)
  expect((await read('shop.loop.relay')).problems).toMatchObject([
    { description: "Election 'shop.loop.relay' is not run by any replica" },
  ])
})

test('status and the page list loops apart from elections, under their given names', async () => {
  const { start, read } = setUp(true)
  await start('a')
  const findings = await read('shop')
  const backend = {
    type: 'postgres',
    guarantee: 'linearizable',
    tokenSource: '',
    reachable: true,
    problem: null,
  } as const
  const text = statusText({ ...findings, backend }, paletteFor(1, { NO_COLOR: '1' }))
  expect(text).toMatch(/^LOOP +STATE +LEADER .*ELECTION\nrelay +led +a .* fine +shop\.loop\.relay$/m)
  expect(text).not.toMatch(/^ELECTION/m)
  const page = pageOf(findings)
  expect(page).toContain('<title>All fine: 1 loop, 1 spread<')
  expect(page).toMatch(/Loops.*>relay<.*/s)
  expect(page).not.toContain('Elections')
})

describe('a store that does not take the mark', () => {
  function withMarks(backend: Backend, write: () => Promise<never>): Backend {
    const memo = backend.memo!
    const original = memo.write.bind(memo)
    memo.write = (election, ...rest) => (election === 'shop.jobs' ? original(election, ...rest) : write())
    return backend
  }

  test('by refusing it costs only the two minutes', async () => {
    const { fleet, start, problems } = setUp(false)
    const refusal = new MandateError('FORBIDDEN', 'no memos', { reason: 'no memos' })
    const replica = await start('a', {
      backend: withMarks(fleet.connect('a'), () => Promise.reject(refusal)),
    })
    expect([await problems(), fleet.failures]).toEqual([[], []])
    await replica.close()
    expect(await problems()).toEqual([LOOP_IS_DOWN, SPREAD_IS_DOWN])
  })

  test.each([undefined, 0, 500])(
    'by hanging delays a handover by at most a second, within drainMs: %s',
    async (drainMs) => {
      const { fleet } = setUp(false)
      const old = fleet.application('a', {
        backend: withMarks(fleet.connect('a'), () => new Promise(() => undefined)),
      })
      old.loop('relay', fleet.holding('relay'), { drainMs })
      await fleet.pass(1000)
      fleet.application('b').loop('relay', fleet.holding('relay'))
      await fleet.pass(1000)
      await fleet.settle(old.close(), 1100)
      expect([fleet.log, fleet.failures]).toEqual([['a begins relay', 'a ends relay', 'b begins relay'], []])
    },
  )
})
