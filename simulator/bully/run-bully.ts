/** The run of one seed of a bully with a quorum. */
import { runBarePlan } from '../bare/run-plan.ts'
import type { CorePlan } from '../core/core-plan.ts'
import { drawCorePlan } from '../core/draw-core-plan.ts'
import type { DrawOptions } from '../plan/draw-plan.ts'
import type { SeedSummary } from '../sweep/summary.ts'
import { BullyWorld } from './bully-world.ts'

export function runBullySeed(seed: bigint | string, options: DrawOptions = {}): SeedSummary {
  return runBullyPlan(drawCorePlan(String(seed), options))
}

export function runBullyPlan(plan: CorePlan): SeedSummary {
  return runBarePlan(plan, BullyWorld)
}
