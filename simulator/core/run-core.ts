/** The run of one seed with the bare peers of Raft. */
import { runBarePlan } from '../bare/run-plan.ts'
import type { DrawOptions } from '../plan/draw-plan.ts'
import type { SeedSummary } from '../sweep/summary.ts'
import type { CorePlan } from './core-plan.ts'
import { CoreWorld } from './core-world.ts'
import { drawRaftPlan } from './draw-raft-plan.ts'

export function runCoreSeed(seed: bigint | string, options: DrawOptions = {}): SeedSummary {
  return runCorePlan(drawRaftPlan(String(seed), options))
}

export function runCorePlan(plan: CorePlan): SeedSummary {
  return runBarePlan(plan, CoreWorld)
}
