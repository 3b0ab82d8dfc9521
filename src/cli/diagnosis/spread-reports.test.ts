import { expect, test } from 'vitest'
import { SpreadWorld, tenants } from '../../../test/support/spread-world.ts'
import type { Metadata } from '../../contract/backend.ts'
import { prometheusText } from '../../observability/prometheus-text.ts'
import { encodePlan, MEMBER } from '../../spread/plan.ts'
import { SLOT_COUNT } from '../../spread/slots.ts'
import { dashboardPage } from '../http/dashboard/page.ts'
import { foldSpreads, spreadsNamed, spreadMetrics } from './spread-reports.ts'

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
  expect(foldSpreads(listed)).toEqual({
    elections: [led('billing', 'a')],
    spreads: [{ name: 'tenants', planner: 'a', keys: 10, unledKeys: 2, replicas }],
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
  const read = (name: string) => world.cluster.run(spreadsNamed(backend, name))
  expect(await read('tenants')).toMatchObject([
    { keys: 6, unledKeys: 0, replicas: [{ keys: 3 }, { keys: 3 }] },
  ])
  expect(await read('billing')).toEqual([])
  expect(await read('x'.repeat(253))).toEqual([])
})
