/** What the readers show while a database holds everything back, because it may have lost data. */
import { expect, test } from 'vitest'
import type { Mandate } from '../../src/app/index.ts'
import { workMetrics } from '../../src/cli/commands/serve/observer-metrics.ts'
import { statusText } from '../../src/cli/reporting/status-text.ts'
import { statusJson } from '../../src/cli/json/status.ts'
import { paletteFor } from '../../src/cli/terminal/colour.ts'
import { dashboardPage } from '../../src/dashboard/page/page.ts'
import { readStatus } from '../../src/diagnosis/status.ts'
import { StoreReader } from '../../src/diagnosis/store-reader.ts'
import { prometheusText } from '../../src/observability/prometheus-text.ts'
import { MINUTE_MS } from '../jobs/replicas.ts'
import { testFleet } from './fleet.ts'

const LEASE_MS = 10_000
const NOTE = /holds back every lock and every new leader for another .*, until \d{4}-\d\d-\d\d [\d:]{8} UTC/
const BACKEND = { type: 'redis', guarantee: 'linearizable', tokenSource: 'store', reachable: true } as const

function setUp() {
  const fleet = testFleet({ onDatabase: true, leaseMs: LEASE_MS })
  const backend = fleet.connect('operator')
  return {
    fleet,
    server: fleet.store.server!,
    status: () => fleet.settle(readStatus({ backend, name: 'shop' }), 100),
    async read(name?: string) {
      const found = await fleet.settle(new StoreReader(backend).read({ name }), 100)
      const findings = { ...found, backend: { ...BACKEND, problem: null } }
      const overview = { ...found, at: found.readAt, staleMs: undefined, leaderships: [] }
      return {
        ...found,
        text: statusText(findings, paletteFor(1, { NO_COLOR: '1' })),
        json: statusJson(findings),
        page: dashboardPage(overview, { query: new URLSearchParams(), heading: '' }).body,
      }
    },
  }
}

const never = () => new Promise<void>(() => undefined)

function takeLocks(shop: Mandate): void {
  void shop.lock('import', never, { waitMs: Infinity }).catch(() => undefined)
  void shop.lock('export', never, { waitMs: Infinity, exactName: 'exporter' }).catch(() => undefined)
}

test.each(['shop', undefined])(
  'after the loss of all data, a reading of %s shows the wait, and neither internal elections nor holders',
  async (name) => {
    const { fleet, server, read, status } = setUp()
    const shop = fleet.application('a')
    shop.every('report', 5000, () => undefined)
    shop.loop('relay', fleet.holding('relay'))
    shop.spread('tenants', ['acme'], (_, { lost }) => lost)
    await fleet.pass(MINUTE_MS)
    server.wipe()
    takeLocks(shop)
    await fleet.pass(LEASE_MS / 2)

    const found = await read(name)
    expect(found).toMatchObject({ problems: [], elections: [], spreads: [], locks: [], isEmpty: false })
    expect([found.text, found.page]).toEqual([expect.stringMatching(NOTE), expect.stringMatching(NOTE)])
    expect(found.text).not.toMatch(/no problems|prefix/)
    expect(found.page).toContain('<title>Waiting: locks and new leaders are held back until')
    expect(prometheusText(workMetrics(found))).not.toMatch(/^mandate_store_held_back/m)
    const { heldBackUntil } = found.json
    expect(heldBackUntil).toBeGreaterThan(found.readAt)
    expect(await status()).toMatchObject({ ok: true, heldBackUntil })

    await fleet.pass(3 * LEASE_MS)
    expect((await read(name)).page).toContain('<title>All fine: 1 job, 1 loop, 1 spread, 2 held locks')
    expect(await status()).not.toHaveProperty('heldBackUntil')
  },
)

test('after a failover, only the loop that was won during the wait is held back', async () => {
  const { fleet, server, read } = setUp()
  const shop = fleet.application('a')
  shop.loop('relay', fleet.holding('relay'))
  await fleet.pass(MINUTE_MS)
  const successor = shop.loop('mailer', fleet.holding('mailer'))
  await fleet.pass(1000)
  await fleet.settle(successor.close(), 1000)
  server.promote(0)
  fleet.application('b').loop('mailer', fleet.holding('mailer'))
  await fleet.pass(LEASE_MS / 2)

  const { text, json, page } = await read('shop')
  expect(fleet.log).not.toContain('b begins mailer')
  expect(text).toMatch(/^mailer +held back +b.*\nrelay +led +a/m)
  expect(page).toMatch(/badge good">led<.*badge quiet">held back</)
  expect(json.loops).toMatchObject([{ replica: null }, { replica: 'a' }])
})

test('a wait hides no problem, and no problem hides the wait', async () => {
  const { fleet, server, read } = setUp()
  fleet.application('a').loop('relay', fleet.holding('relay'))
  await fleet.pass(MINUTE_MS)
  server.promote(0)
  await fleet.pass(LEASE_MS / 2)
  const { problems, text, page } = await read('billing')
  expect(problems).toMatchObject([{ headline: 'billing has no leader' }])
  expect([text, page]).toEqual([expect.stringMatching(NOTE), expect.stringMatching(NOTE)])
})

test.each(['shop', undefined])(
  'an application that only takes locks is green in a reading of %s, also after a loss of data',
  async (name) => {
    const { fleet, server, read } = setUp()
    const shop = fleet.application('a')
    await fleet.settle(
      shop.lock('export', () => undefined, { exactName: 'exporter' }),
      2 * LEASE_MS,
    )
    expect((await read(name)).page).toContain('class="verdict good"')
    server.wipe()
    await fleet.pass(MINUTE_MS)
    expect((await read(name)).page).toContain('class="verdict good"')
  },
)
