import { expect, test } from 'vitest'
import { resolveTiming } from '../../src/lease/timing.ts'
import { asDeployment, type Operation } from './deployments.ts'
import { withDiscovery } from './discovery.ts'
import { drawPlan } from '../plan/draw-plan.ts'
import type { HistoryEvent } from '../history/history.ts'
import { between } from '../plan/partitions.ts'
import type { Action, Plan } from '../plan/plan.ts'
import { runPlan } from '../run.ts'

test('replicas without disks found clusters, take over votes, and never have two valid leaders', async () => {
  let elections = 0
  for (let seed = 1; seed <= 3; seed++) {
    const plan = drawPlan(String(seed), { mode: 'safety', faults: ['all'], simulatedMs: 40_000 })
    const result = await runPlan(withDiscovery(plan, 1))
    expect(result.violations).toEqual([])
    elections += result.elections
  }
  expect(elections).toBeGreaterThan(10)
})

test.each<[Operation, number]>([
  ['rolling-update', 3],
  ['rolling-update', 10],
  ['blue-green', 3],
  ['scaling', 4],
  ['troubled-update', 4],
])('a discovered cluster survives a %s of %i replicas', async (operation, replicas) => {
  const plan = asDeployment(drawPlan('1', { faults: ['none'], peers: [replicas, replicas] }), operation)
  const { violations, elections } = await runPlan({ ...plan, simulatedMs: 25_000 })
  expect(violations).toEqual([])
  expect(elections).toBeGreaterThan(0)
})

test('replicas that found the roster full take over when all its members stop', async () => {
  const plan = asDeployment(drawPlan('1', { faults: ['none'], peers: [21, 21] }), 'blue-green')
  const processes = plan.processes.slice(0, 24)
  const { violations } = await runPlan({
    ...plan,
    processes,
    places: plan.places.slice(21, 24),
    simulatedMs: 18_000,
  })
  expect(violations).toEqual([])
})

test('replicas bootstrap no second cluster beside voters that are cut off and have lost their names', async () => {
  const plan = asDeployment(drawPlan('1', { faults: ['none'], peers: [3, 3] }), 'partition')
  const actions: Action[] = [
    {
      at: 8000,
      type: 'cut',
      shape: 'lost node',
      ways: between(['p1', 'p2'], ['p3', 'p4', 'p5', 'p6']),
      forMs: null,
    },
    { at: 8000, type: 'unname', process: 'p1', forMs: 60_000 },
    { at: 8000, type: 'unname', process: 'p2', forMs: 60_000 },
  ]
  const events = await eventsOf({ ...plan, actions })
  expect(events.filter((event) => event.type === 'led' && event.term === 1)).toHaveLength(1)
})

/** p1 to p3 bootstrap a cluster. p4 and then p5 start as spares. */
function withTwoSpares(actions: readonly Action[], simulatedMs: number): Plan {
  const plan = drawPlan('spares', { faults: ['none'], peers: [5, 5], mode: 'safety', simulatedMs })
  const startsAtMs: Readonly<Record<string, number>> = { p4: 6000, p5: 7000 }
  const processes = plan.processes
    .filter(({ isPeer }) => isPeer)
    .map((process) => ({ ...process, startsAtMs: startsAtMs[process.name] ?? 0 }))
  const timing = resolveTiming()
  return {
    ...withDiscovery({ ...plan, processes }, 1),
    expect: 3,
    healAtMs: simulatedMs,
    timing,
    places: [],
    actions,
  }
}

async function eventsOf(plan: Plan): Promise<readonly HistoryEvent[]> {
  const events: HistoryEvent[] = []
  const { violations } = await runPlan(plan, { record: (event) => events.push(event) })
  expect(violations).toEqual([])
  return events
}

test('a vote goes to an older learner if the newest one cannot reach the Raft leader', async () => {
  const founding = await eventsOf(withTwoSpares([], 10_000))
  const leader = founding.findLast(({ type }) => type === 'led')!.process
  const follower = leader === 'p1' ? 'p2' : 'p1'
  const actions: Action[] = [
    { at: 10_000, type: 'cut', shape: 'link', ways: between([leader], ['p5']), forMs: null },
    { at: 11_000, type: 'crash', process: follower, backAfterMs: null },
    { at: 35_000, type: 'crash', process: leader, backAfterMs: null },
  ]
  const events = await eventsOf(withTwoSpares(actions, 40_000))
  // The last founder can elect a leader only with the vote of a spare.
  expect(events.findLast(({ type }) => type === 'led')?.at).toBeGreaterThan(35_000)
})
