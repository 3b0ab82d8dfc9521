/** Work that has stopped, or that should have, is a problem for as long as a replica knows of it. */
import { describe, expect, test } from 'vitest'
import type { Mandate } from '../../src/app/index.ts'
import { workMetrics } from '../../src/cli/commands/serve/observer-metrics.ts'
import { createDashboard, readStatus } from '../../src/dashboard/index.ts'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import type { Leadership } from '../../src/index.ts'
import { prometheusText } from '../../src/observability/prometheus-text.ts'
import { MINUTE_MS } from '../jobs/replicas.ts'
import { testFleet } from './fleet.ts'

const LEASE_MS = 10_000
const never = () => new Promise<void>(() => undefined)

function setUp(onDatabase = true) {
  const fleet = testFleet({ onDatabase, leaseMs: LEASE_MS })
  const backend = fleet.connect('operator')
  const read = (name?: string) => fleet.settle(new StoreReader(backend).read({ name }), 200)
  const log: string[] = []
  const logger = { info: (line: string) => log.push(line), warn: (line: string) => log.push(line) }
  /** A new dashboard has no earlier reading, which it would keep for seconds of real time. */
  const ask = async (request: Request): Promise<string> => {
    const answering = createDashboard({ backend, name: 'shop', logger }).fetch(request, {
      user: 'ada',
      may: 'operate',
    })
    const text = await (await fleet.settle(answering, 600)).text()
    return text.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)))
  }
  const page = (query = '') => ask(new Request(`http://localhost/?${query}`))
  return {
    fleet,
    read,
    page,
    log,
    /** Resolves with the notice. */
    async press(label: string, oldPage?: string): Promise<string> {
      const html = oldPage ?? (await page())
      const [, query] = new RegExp(`data-key="([^"]*)" aria-label="${label}"`).exec(html) ?? []
      expect(query, `the button ${label}`).toBeDefined()
      const headers = { 'x-requested-with': 'test' }
      return ask(new Request(`http://localhost/?${query}`, { method: 'POST', headers }))
    },
    /** Fails unless a reading of the whole database finds the same problems as one by name. */
    async problems(): Promise<string[]> {
      const headlines = async (name?: string) =>
        (await read(name)).problems.map(({ kind, headline }) => `${kind}: ${headline}`)
      const found = await headlines('shop')
      if (onDatabase) expect(await headlines()).toEqual(found)
      return found
    },
  }
}

describe.each([false, true])('the loader of a spread, with onDatabase: %s', (onDatabase) => {
  const CANNOT_LOAD = ['spread: tenants cannot load its keys']
  const working = () => ['acme']
  const failing = () => Promise.reject(new Error('no column "active" at postgres://app:hunter2@db/shop'))

  function withLoader(first: () => string[] | Promise<string[]>) {
    const world = setUp(onDatabase)
    const loader = { load: first }
    const shop = world.fleet.application('a')
    shop.spread(
      'tenants',
      () => loader.load(),
      (key, leadership) => world.fleet.holding(key)(leadership),
    )
    return { ...world, loader, shop }
  }

  test('is a problem while it keeps failing, although the keys keep running', async () => {
    const { fleet, loader, problems, read } = withLoader(working)
    await fleet.pass(5000)
    loader.load = failing
    await fleet.pass(MINUTE_MS)
    expect(await problems()).toEqual(CANNOT_LOAD)
    const {
      problems: [problem],
      spreads,
    } = await read('shop')
    expect(problem?.description).toMatch(/^Spread 'tenants' of 'shop' cannot load its keys on a: no column/)
    expect(problem?.description).not.toContain('hunter2')
    expect(spreads[0]?.health).toMatchObject({ state: 'failing', cause: 'failing-loader' })
    loader.load = working
    await fleet.pass(MINUTE_MS)
    expect([await problems(), fleet.log]).toEqual([[], ['a begins acme']])
  })

  test('has a row with its error, and the rows of the replicas are not green', async () => {
    const { fleet, loader, page } = withLoader(working)
    await fleet.pass(5000)
    loader.load = failing
    await fleet.pass(MINUTE_MS)
    expect(await page()).toMatch(/badge bad">loader fails<.*no column.*badge quiet">running</)
  })

  test('names every replica on which it fails, also those that have never had keys', async () => {
    const { fleet, read, shop } = withLoader(failing)
    for (const id of ['c', 'b']) fleet.application(id).spread('tenants', failing, (_, { lost }) => lost)
    await fleet.pass(MINUTE_MS)
    const sentences = async () => (await read('shop')).problems.map(({ description }) => description)
    expect(await sentences()).toEqual([
      expect.stringContaining('cannot load its keys on a, b and c: no column'),
    ])
    await fleet.settle(shop.close(), 1000)
    await fleet.pass(5000)
    expect(await sentences()).toEqual([expect.stringContaining('cannot load its keys on b and c: no column')])
  })

  test('is no problem if it fails twice in a row', async () => {
    const { fleet, loader, problems } = withLoader(working)
    await fleet.pass(5000)
    let calls = 0
    loader.load = () => (++calls % 3 === 0 ? working() : failing())
    while (calls < 6) {
      await fleet.pass(500)
      expect(await problems()).toEqual([])
    }
  })

  test('is a problem while a call hangs', async () => {
    const { fleet, loader, problems } = withLoader(working)
    await fleet.pass(5000)
    const hanging = Promise.withResolvers<string[]>()
    loader.load = () => hanging.promise
    await fleet.pass(2 * MINUTE_MS)
    expect(await problems()).toEqual(CANNOT_LOAD)
    hanging.resolve(['acme'])
    await fleet.pass(1000)
    expect(await problems()).toEqual([])
  })

  test('is a problem soon after its replica has recovered from a failing health check', async () => {
    const { fleet, problems, read } = setUp(onDatabase)
    let [isHealthy, load] = [true, working as () => string[] | Promise<string[]>]
    const shop = fleet.application('a', { candidate: { health: () => isHealthy } })
    shop.spread(
      'tenants',
      () => load(),
      (_, { lost }) => lost,
    )
    await fleet.pass(10_000)
    isHealthy = false
    await fleet.pass(MINUTE_MS)
    load = failing
    await fleet.pass(MINUTE_MS)
    expect((await read('shop')).spreads[0]?.health.cause).toBe('unhealthy')
    isHealthy = true
    await fleet.pass(20_000)
    expect(await problems()).toEqual(CANNOT_LOAD)
  })

  test('explains a spread that has never started, and its report goes with its replica', async () => {
    const { fleet, shop, problems, read } = withLoader(failing)
    await fleet.pass(MINUTE_MS)
    expect(await problems()).toEqual(CANNOT_LOAD)
    expect((await read('shop')).spreads[0]?.health.state).toBe('overdue')
    fleet.application('b').spread('tenants', working, (_, { lost }) => lost)
    await fleet.pass(5000)
    expect(await problems()).toEqual(CANNOT_LOAD)
    await fleet.settle(shop.close(), 1000)
    expect(await problems()).toEqual([])
  })
})

describe('a held lock', () => {
  test('is in status() with its waiters, and its row says when it was asked to stop', async () => {
    const { fleet, press, page, log } = setUp()
    const shop = fleet.application('a')
    void shop.lock('refresh:acme', never)
    await fleet.pass(1000)
    fleet
      .application('b')
      .lock('refresh:acme', never, { waitMs: MINUTE_MS })
      .catch(() => undefined)
    await fleet.pass(1000)
    const locks = async () =>
      (await fleet.settle(readStatus({ backend: fleet.connect('cli'), name: 'shop' }), 200)).locks
    const held = { name: 'shop', lock: 'refresh:acme', holder: 'a', waiting: ['b'], isStuck: false }
    expect(await locks()).toMatchObject([{ ...held, askedToStopAt: null }])

    const askedAt = fleet.clock.wallMs()
    expect(await press('Take away: refresh:acme')).toBe(
      "The holder of 'refresh:acme' was asked to release it.",
    )
    expect(log).toEqual([expect.stringContaining("'ada' asked to take away lock 'refresh:acme' of 'shop'")])
    expect(await locks()).toMatchObject([{ ...held, askedToStopAt: expect.closeTo(askedAt, -4) as unknown }])
    expect(await page()).toMatch(/>stopping<.*asked to stop <time/)
    expect(await page()).not.toContain('Take away')
  })

  test('is not called by its hash when an old page tries to take it away after its release', async () => {
    const { fleet, press, page } = setUp()
    const finish = Promise.withResolvers<void>()
    void fleet.application('a').lock('refresh:acme', () => finish.promise)
    await fleet.pass(1000)
    const oldPage = await page()
    finish.resolve()
    await fleet.pass(1000)
    expect(await press('Take away: refresh:acme', oldPage)).toBe(
      'Nothing was changed for that lock, because that leadership has ended.',
    )
  })

  test('with an exactName is listed as a lock, and not as an election', async () => {
    const { fleet, read } = setUp()
    void fleet.application('a').lock('import', never, { exactName: 'importer' })
    await fleet.pass(1000)
    const locks = [{ name: 'shop', lock: 'import', election: 'importer' }]
    for (const name of ['shop', undefined]) expect(await read(name)).toMatchObject({ locks, elections: [] })
  })

  test('is still listed if the store has too many rows to read them all for one application', async () => {
    const { fleet } = setUp()
    void fleet.application('a').lock('import', never)
    await fleet.pass(1000)
    const backend = fleet.connect('cli')
    const list = backend.listElections!.bind(backend)
    backend.listElections = (options) => list({ ...options, rowsMax: options?.rowsMax && 0 })
    expect((await fleet.settle(backend.listElections({ rowsMax: 1 }), 200)).hasMore).toBe(true)
    const { locks } = await fleet.settle(readStatus({ backend, name: 'shop' }), 200)
    expect(locks).toMatchObject([{ lock: 'import' }])
  })
})

describe('work that ignores its signal', () => {
  interface Kind {
    start(shop: Mandate, work: () => Promise<void>): unknown
    readonly kind: string
    readonly name: string
    readonly stop: string
  }
  const KINDS: readonly Kind[] = [
    { kind: 'loop', name: 'relay', stop: 'Resign', start: (shop, work) => shop.loop('relay', work) },
    {
      kind: 'lock',
      name: 'refresh:acme',
      stop: 'Take away',
      start: (shop, work) => shop.lock('refresh:acme', work).catch(() => undefined),
    },
    {
      kind: 'lock',
      name: 'import',
      stop: 'Take away',
      start: (shop, work) => shop.lock('import', work, { exactName: 'importer' }).catch(() => undefined),
    },
  ]

  async function forcedOut({ start, kind, name, stop }: Kind) {
    const world = setUp()
    const { fleet, press, problems } = world
    const [shop, finish] = [fleet.application('a'), Promise.withResolvers<void>()]
    start(shop, () => finish.promise)
    await fleet.pass(1000)
    await press(`${stop}: ${name}`)
    await fleet.pass(LEASE_MS)
    expect(await problems()).toEqual([`${kind}: ${name} has work that does not stop`])
    expect(await press(`Force handover: ${name}`)).toContain(`of '${name}' was asked`)
    await fleet.pass(10 * MINUTE_MS)
    return { ...world, shop, finish }
  }

  test.each(KINDS)(
    'of the $kind $name stays a problem after a forced handover, until it ends',
    async (each) => {
      const { kind, name } = each
      const { fleet, problems, read, log, finish } = await forcedOut(each)
      expect(log.at(-1)).toContain(
        `'ada' asked to force a handover of ${kind} '${name}' of 'shop' (election '`,
      )
      expect(await problems()).toEqual([`${kind}: ${name} has old work that still runs`])
      expect(prometheusText(workMetrics(await read()))).toMatch(/_work_stuck\{.*remedy="kill a"\} 1/)
      finish.resolve()
      await fleet.pass(100)
      expect((await problems()).filter((problem) => problem.includes('old work'))).toEqual([])
    },
  )

  test('of a loop is named in its row, and in the question that could start it a second time there', async () => {
    const { page } = await forcedOut(KINDS[0]!)
    expect(await page()).toMatch(/earlier work still runs on a.*data-question="[^"]*would run it twice/)
  })

  test('of a loop does not hide in its row that the successor keeps failing', async () => {
    let calls = 0
    const { page } = await forcedOut({
      ...KINDS[0]!,
      start: (shop, work) =>
        shop.loop('relay', () => (calls++ === 0 ? work() : Promise.reject(new Error('no table')))),
    })
    expect(await page()).toMatch(/no table.*badge bad">failing<.*earlier work still runs on a/)
  })

  test("of a cancelled run is named in the job's row and on its page, although later runs succeed", async () => {
    const { fleet, press, page } = setUp()
    let calls = 0
    fleet
      .application('a')
      .every('sync', MINUTE_MS, () => (calls++ === 0 ? new Promise(() => undefined) : undefined))
    await fleet.pass(5000)
    expect(await page()).toContain('it may go on beside the next run')
    await press('Cancel run: sync')
    await fleet.pass(3 * MINUTE_MS)
    expect(await page()).toMatch(/earlier work still runs on a.*>succeeded</)
    expect(await page('name=shop&job=sync')).toContain('Kill the process of a, because SIGTERM')
  })

  test('of a key stays a problem after a forced handover, and does not hold up close()', async () => {
    const { fleet, problems, press, read } = setUp()
    const shop = fleet.application('a')
    shop.spread('tenants', ['acme'], () => new Promise(() => undefined))
    await fleet.pass(5000)
    fleet.application('b').spread('tenants', ['acme'], (_, { lost }) => lost)
    const { contents } = await read()
    const slot = contents.elections.find(({ name, leader }) => name.includes('.slot.') && leader?.id === 'a')!
    const request = { election: slot.name, token: BigInt(slot.leader!.token), to: null }
    await fleet.settle(fleet.connect('cli').requestHandover!(request, {}), LEASE_MS + 1000)
    expect(await problems()).toEqual(['spread: acme of tenants does not stop'])
    await press('Force handover: tenants')
    await fleet.pass(MINUTE_MS)
    expect(await problems()).toEqual(['spread: tenants has old work that still runs'])
    expect((await read('shop')).problems[0]?.description).toContain(
      "the work of key 'acme' that still runs on a",
    )
  })

  test('is no longer reported by a replica that has closed, which may therefore exit', async () => {
    const { fleet, problems } = setUp()
    const shop = fleet.application('a')
    const relay = shop.loop('relay', () => new Promise(() => undefined))
    await fleet.pass(1000)
    fleet.application('b').loop('relay', fleet.holding('relay'))
    await fleet.pass(1000)
    const request = { election: relay.name, token: relay.leadership!.token, to: null, force: true }
    await fleet.settle(fleet.connect('cli').requestHandover!(request, {}), 2 * LEASE_MS)
    expect(await problems()).toEqual(['loop: relay has old work that still runs'])
    await fleet.settle(shop.close(), 1000)
    expect(await problems()).toEqual([])
  })
})

describe.each([false, true])('work that does not stop, with onDatabase: %s', (onDatabase) => {
  function stuckKey() {
    const world = setUp(onDatabase)
    const [shop, finish] = [world.fleet.application('a'), Promise.withResolvers<void>()]
    const tenants = shop.spread('tenants', ['acme', 'globex'], (key, { lost }) =>
      key === 'acme' ? finish.promise : lost,
    )
    return { ...world, shop, tenants, finish }
  }

  test('of a key that was removed is a problem until it ends', async () => {
    const { fleet, problems, tenants, finish } = stuckKey()
    await fleet.pass(10_000)
    tenants.setKeys(['globex'])
    await fleet.pass(LEASE_MS + 1000)
    expect(await problems()).toEqual(['spread: acme of tenants does not stop'])
    finish.resolve()
    await fleet.pass(100)
    expect(await problems()).toEqual([])
  })

  test('of a key is a problem while its only replica shuts down, and has no plan', async () => {
    const { fleet, problems, shop, finish } = stuckKey()
    await fleet.pass(10_000)
    const closing = shop.close()
    await fleet.pass(LEASE_MS + 1000)
    expect(await problems()).toEqual(['spread: acme of tenants does not stop'])
    finish.resolve()
    await fleet.settle(closing, 200)
  })
})

describe('the abandoned run of a job', () => {
  const OLD_WORK = ['job: report has old work that still runs']

  async function abandoned(by: 'cancel' | 'force' | 'timeout') {
    const world = setUp()
    const { fleet } = world
    const [shop, finish] = [fleet.application('a'), Promise.withResolvers<void>()]
    const held = Promise.withResolvers<{ election: string; token: bigint }>()
    let runs = 0
    const work = ({ electionName: election, token }: Leadership): unknown =>
      runs++ === 0 && (held.resolve({ election, token }), finish.promise)
    shop.every('report', MINUTE_MS, work, by === 'timeout' ? { timeoutMs: 5000 } : {})
    await fleet.pass(MINUTE_MS + 1000)
    if (by === 'cancel') await fleet.settle(shop.cancel('report'), 1000)
    if (by === 'force') {
      const request = { ...(await held.promise), to: null, force: true }
      await fleet.settle(fleet.connect('cli').requestHandover!(request, {}), 1000)
    }
    await fleet.pass(3 * MINUTE_MS)
    expect(runs).toBeGreaterThan(1)
    return { ...world, shop, finish }
  }

  test.each(['cancel', 'force'] as const)(
    'stays a problem after %s and later successes, until it ends',
    async (by) => {
      const { fleet, problems, read, finish } = await abandoned(by)
      expect(await problems()).toEqual(OLD_WORK)
      expect(prometheusText(workMetrics(await read()))).toMatch(
        /_work_stuck\{election="shop.job.report".*"kill a"/,
      )
      finish.resolve()
      await fleet.pass(100)
      expect(await problems()).toEqual([])
    },
  )

  test('does not delay close(), which ends its report', async () => {
    const { fleet, problems, shop } = await abandoned('cancel')
    await fleet.settle(shop.close(), 200)
    expect(await problems()).toEqual([])
  })

  test('is left to the record after a timeout, because its promise may just never settle', async () => {
    expect(await (await abandoned('timeout')).problems()).toEqual([])
  })
})

describe('old work that still runs', () => {
  const broken = () => Promise.reject(new Error('no table'))

  test.each(['its own replica', 'another replica'])(
    'does not hide a successor that fails on %s',
    async (where) => {
      const { fleet, problems, read } = setUp()
      let [runs, isHealthy] = [0, true]
      const shop = fleet.application('a', { candidate: { health: () => isHealthy } })
      const relay = shop.loop('relay', () => (runs++ === 0 ? never() : broken()))
      await fleet.pass(5000)
      if (where === 'another replica') fleet.application('b').loop('relay', broken)
      const request = { election: relay.name, token: relay.leadership!.token, to: null, force: true }
      await fleet.settle(fleet.connect('cli').requestHandover!(request, {}), 1000)
      isHealthy = where === 'its own replica'
      await fleet.pass(2 * MINUTE_MS)
      expect(await problems()).toEqual([
        'loop: relay keeps failing',
        'loop: relay has old work that still runs',
      ])
      expect((await read('shop')).elections[0]?.health.state).toBe('failing')
    },
  )

  test('is named on each replica whose hold of one lock was forced', async () => {
    const { fleet, press, read } = setUp()
    for (const id of ['a', 'b']) {
      fleet
        .application(id)
        .lock('import', never)
        .catch(() => undefined)
      await fleet.pass(1000)
      await press('Take away: import')
      await fleet.pass(LEASE_MS)
      await press('Force handover: import')
      await fleet.pass(2 * LEASE_MS)
    }
    for (const name of ['shop', undefined])
      expect((await read(name)).failures).toMatchObject([
        { kind: 'abandoned', lock: 'import', replica: 'a' },
        { kind: 'abandoned', lock: 'import', replica: 'b' },
      ])
  })
})
