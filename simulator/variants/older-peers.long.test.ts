import { expect, test } from 'vitest'
import { drawPlan } from '../plan/draw-plan.ts'
import type { HistoryEvent } from '../history/history.ts'
import { withoutNewerFields } from '../network/older-wire.ts'
import type { Action, Plan } from '../plan/plan.ts'
import { runPlan } from '../run.ts'

const UPGRADE_MS = 6000

/** Peers without other faults than these actions. Peer p3 runs 0.1.0, and is then restarted and upgraded. */
function mixed(peers: number, ...actions: readonly Action[]): Plan {
  const plan = drawPlan('older', { faults: ['none'], peers: [peers, peers], simulatedMs: 9000 })
  return {
    ...plan,
    healAtMs: UPGRADE_MS + 500,
    processes: plan.processes.map((one) => (one.name === 'p3' ? { ...one, olderUntilMs: UPGRADE_MS } : one)),
    actions: [...actions, { at: UPGRADE_MS, type: 'crash', process: 'p3', backAfterMs: 100 }],
  }
}

async function played(plan: Plan): Promise<HistoryEvent[]> {
  const events: HistoryEvent[] = []
  const { violations, injected } = await runPlan(plan, { record: (event) => events.push(event) })
  expect(violations.map(({ invariant, message }) => `${invariant}: ${message}`)).toEqual([])
  expect(injected['upgrade']).toBe(1)
  return events
}

test('a lost disk is replaced only after the older peer was upgraded', async () => {
  // Of five peers, the newer ones are enough to let a blank peer in.
  const events = await played(mixed(5, { at: 3000, type: 'disk-loss', process: 'p1' }))
  const join = events.find((event) => event.type === 'sent' && event.message.kind === 'join')
  expect(join?.at).toBeGreaterThan(UPGRADE_MS)
})

test('an older peer that missed compacted entries gets the snapshot after its upgrade', async () => {
  const plan = mixed(3, { at: 2500, type: 'crash', process: 'p3', backAfterMs: 2500 })
  const places = plan.places.map((place) => ({ ...place, holdsMs: [100, 150], restsMs: [50, 100] }) as const)
  const events = await played({ ...plan, places, logBytesMax: 32_000 })
  const part = events.find((event) => event.type === 'received' && event.message.kind === 'snapshot-part')
  expect(part?.process).toBe('p3')
})

test('the older wire drops the fields that 0.1.0 does not know', () => {
  const known = { type: 'keepalive', session: 's', epoch: 1, sequence: 2 } as const
  const message = { ...known, configuration: { term: 1, index: 1 } }
  expect(withoutNewerFields({ kind: 'support', message })).toEqual({ kind: 'support', message: known })
})
