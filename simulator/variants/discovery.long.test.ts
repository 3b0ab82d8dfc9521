import { expect, test } from 'vitest'
import { resolveTiming } from '../../src/lease/timing.ts'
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

/** p1 to p3 found a cluster. p4 and then p5 start as spares. */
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

test('the next spare takes over a vote if the oldest one cannot reach the Raft leader', async () => {
  const founding = await eventsOf(withTwoSpares([], 10_000))
  const leader = founding.findLast(({ type }) => type === 'led')!.process
  const follower = leader === 'p1' ? 'p2' : 'p1'
  const actions: Action[] = [
    { at: 10_000, type: 'cut', shape: 'link', ways: between([leader], ['p4']), forMs: null },
    { at: 11_000, type: 'crash', process: follower, backAfterMs: null },
    { at: 35_000, type: 'crash', process: leader, backAfterMs: null },
  ]
  const events = await eventsOf(withTwoSpares(actions, 40_000))
  // The last founder can elect a leader only with the vote of a spare.
  expect(events.findLast(({ type }) => type === 'led')?.at).toBeGreaterThan(35_000)
})
