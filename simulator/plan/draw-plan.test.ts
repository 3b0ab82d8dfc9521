import { expect, test } from 'vitest'
import { drawPlan } from './draw-plan.ts'
import type { Action, Plan } from './plan.ts'

const seeds = Array.from({ length: 120 }, (_, index) => String(index))
const kinds = (plan: Plan): Set<Action['type']> => new Set(plan.actions.map(({ type }) => type))

test('a plan is data, and the same for the same seed', () => {
  for (const seed of seeds.slice(0, 10)) {
    const plan = drawPlan(seed)
    expect(structuredClone(plan)).toEqual(plan)
    expect(drawPlan(seed)).toEqual(plan)
    expect(JSON.parse(JSON.stringify(plan.actions))).toEqual(plan.actions)
  }
})

test('without fault classes there are no faults', () => {
  const plan = drawPlan('1', { faults: ['none'], peers: [5, 5] })
  expect(plan.actions).toEqual([])
  expect(plan.processes.every(({ clockRate }) => clockRate === 1)).toBe(true)
  expect(plan.processes).toHaveLength(5)
})

test('a class of faults brings no others', () => {
  const plans = seeds.map((seed) => drawPlan(seed, { faults: ['clock'], mode: 'safety' }))
  const all = new Set(plans.flatMap((plan) => [...kinds(plan)]))
  expect([...all].toSorted()).toEqual(['clock-rate', 'clock-step', 'suspend'])
})

test('every seed turns some kinds off, and many seeds have all of them', () => {
  const plans = seeds.map((seed) => drawPlan(seed))
  const all = new Set(plans.flatMap((plan) => [...kinds(plan)]))
  const most = Math.max(...plans.map((plan) => kinds(plan).size))
  expect(most).toBeLessThan(all.size)
  for (const kind of [
    'crash',
    'crash-at',
    'power-loss',
    'stop',
    'stall',
    'pause',
    'suspend',
    'cut',
    'reset',
  ] as const) {
    expect(all).toContain(kind)
  }
  for (const kind of [
    'weather',
    'disk-hang',
    'disk-slow',
    'disk-fail',
    'bit-flip',
    'snapshot',
    'restore',
  ] as const) {
    expect(all).toContain(kind)
  }
  for (const kind of ['campaign', 'lead', 'cancel', 'resign', 'transfer', 'proclaim', 'observe'] as const) {
    expect(all).toContain(kind)
  }
})

test('clocks stay within the permitted drift, and reach its limits', () => {
  let extreme = 0
  for (const seed of seeds) {
    const { processes, timing, actions } = drawPlan(seed)
    const rates = processes.map(({ clockRate }) => clockRate)
    for (const action of actions) if (action.type === 'clock-rate') rates.push(action.rate)
    for (const rate of rates) {
      expect(Math.abs(rate - 1)).toBeLessThanOrEqual(timing.maxClockDrift)
      if (Math.abs(rate - 1) > 0.99 * timing.maxClockDrift) extreme++
    }
  }
  expect(extreme).toBeGreaterThan(seeds.length)
})

test('the core is a majority, and loses no data', () => {
  for (const seed of seeds) {
    const { core, processes, actions, deployment } = drawPlan(seed)
    // Its core is the pods that are left in the end.
    if (deployment !== undefined) continue
    const peers = processes.filter(({ isPeer }) => isPeer).length
    expect(core.length).toBeGreaterThan(peers / 2)
    for (const action of actions) {
      if (action.type === 'bit-flip' || action.type === 'restore') expect(core).not.toContain(action.process)
    }
  }
})

test('in some plans the peers find each other, and then have neither disks nor changes by an operator', () => {
  const plans = seeds.map((seed) => drawPlan(seed)).filter(({ expect: wanted }) => wanted !== undefined)
  expect(plans).not.toEqual([])
  for (const plan of plans) {
    expect(kinds(plan)).not.toContain('disk-loss')
    expect(kinds(plan)).not.toContain('members')
  }
})

test('in liveness mode there are faults only outside of the core after the heal', () => {
  for (const seed of seeds) {
    const { core, actions, healAtMs } = drawPlan(seed, { mode: 'liveness' })
    for (const action of actions) {
      if (action.at < healAtMs) continue
      expect(action).toHaveProperty('process')
      expect(core).not.toContain((action as { process: string }).process)
    }
  }
})

test('a plan without candidates has no transfer', () => {
  const plan = drawPlan('7311', { faults: ['storm'], peers: [1, 1] })
  expect(plan.places).toEqual([])
  expect(kinds(plan)).not.toContain('transfer')
})
