import { expect, test } from 'vitest'
import { SpreadWorld, tenants } from '../../../test/support/spread-world.ts'
import type { Metadata } from '../../contract/backend.ts'
import { prometheusText } from '../../observability/prometheus-text.ts'
import { encodePlan, MEMBER } from '../../spread/plan.ts'
import { SLOT_COUNT } from '../../spread/slots.ts'
import { dashboardPage } from '../http/dashboard/page.ts'
import { foldSpreads, spreadMetrics } from './spread-reports.ts'
import { StoreReader } from './store-reader.ts'

function led(name: string, id: string, metadata: Metadata = {}) {
  const leader = { id, token: '1', scope: 's', rank: null, metadata }
  return { name, state: 'led', leader, reason: null, waiting: [] } as const
}

const weights = Array.from({ length: SLOT_COUNT }, (_, slot) => [5, 3, 2][slot] ?? 0)
const listed = [
  led('tenants.spread.plan', 'a', encodePlan({ seats: [0, 1], owners: weights.map(() => 0), weights })),
  led('tenants.spread.seat.0', 'a', MEMBER),
  led('tenants.spread.seat.1', '<b>', MEMBER),
  led('tenants.spread.slot.0', 'a'),
  led('tenants.spread.slot.1', 'a'),
  led('billing', 'a'),
]

test('the elections of a spread become one report, which counts what is really led', () => {
  const replicas = [
    { id: '<b>', keys: 0, slots: 0 },
    { id: 'a', keys: 8, slots: 2 },
  ]
  expect(foldSpreads(listed)).toMatchObject({
    elections: [led('billing', 'a')],
    spreads: [
      { name: 'tenants', planner: 'a', keys: 10, unledKeys: 2, replicas, health: { state: 'overdue' } },
    ],
  })
})

test('the numbers of keys are unknown without a plan', () => {
  expect(foldSpreads(listed.slice(1)).spreads).toMatchObject([{ planner: null, keys: null, unledKeys: null }])
})

test('the dashboard shows shares instead of slots, and ids stay text', () => {
  const overview = { at: 0, elections: listed, cluster: null, leaderships: [] }
  const { body } = dashboardPage('peer', overview, { live: undefined, ready: undefined }, null)
  expect(body).toContain('80%')
  expect(body).toContain('&#60;b&#62;')
  expect(body).not.toContain('.spread.')
})

test('Prometheus gets the share of each replica', () => {
  const text = prometheusText(spreadMetrics(foldSpreads(listed).spreads))
  expect(text).toContain('mandate_spread_replica_keys{spread="tenants",replica="a"} 8\n')
  expect(text).toContain('mandate_spread_unled_keys{spread="tenants"} 2\n')
})

test('a spread can be read by its name from a store that lists nothing', async () => {
  const world = new SpreadWorld(tenants(6))
  await world.start(2)
  const { backend } = world.cluster.process('operator')
  const read = async (name: string) => (await world.cluster.run(new StoreReader(backend).named(name))).spreads
  expect(await read('tenants')).toMatchObject([
    { keys: 6, unledKeys: 0, replicas: [{ keys: 3 }, { keys: 3 }] },
  ])
  expect(await read('tenants')).toMatchObject([{ health: { state: 'fine' } }])
  expect(await read('billing')).toEqual([])
  expect(await read('x'.repeat(253))).toEqual([])
})

test('a replica that has stepped aside is found beyond the seats of the plan, with its errors', async () => {
  const world = new SpreadWorld(tenants(6))
  await world.start(1)
  const { spread } = world.add({ work: () => Promise.reject(new Error('no secret')), onError: () => 'retry' })
  await world.cluster.run(spread.joined)
  await world.cluster.until(() => !spread.state.isJoined)
  await world.untilAllLed()
  const reader = new StoreReader(world.cluster.process('operator').backend)
  const [report] = (await world.cluster.run(reader.named('tenants'))).spreads
  expect(report).toMatchObject({
    unledKeys: 0,
    replicas: [
      { id: 'r0', keys: 6, steppedAside: false },
      { id: 'r1', keys: 0, steppedAside: true },
    ],
    health: { state: 'failing', reason: expect.stringMatching(/r1 stepped aside.*no secret$/) },
  })
})
