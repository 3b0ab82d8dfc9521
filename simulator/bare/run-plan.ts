/** Runs one plan with the bare cores. Nothing is asynchronous, so a run is a synchronous function of its plan. */
import { SafetyViolation } from '../core/raft-safety-checks.ts'
import type { CorePlan } from '../core/core-plan.ts'
import { lineOf } from '../sweep/event-line.ts'
import { EVENTS_KEPT, explaining } from '../sweep/explaining.ts'
import type { FoundViolation, Line, SeedSummary } from '../sweep/summary.ts'
import { Trace } from '../history/trace.ts'
import { ClaimBroken } from './claim-broken.ts'
import type { BareLog } from './environment.ts'
import type { BareWorld } from './world.ts'

/** The parts of a world that a run uses. */
interface PlayedWorld extends Pick<BareWorld<never>, 'scheduler' | 'elections' | 'injected'> {
  readonly claims: { readonly evaluations: { 'nothing-fails': number } & Readonly<Record<string, number>> }
  /** The claims of the protocol itself. */
  readonly checked?: Readonly<Record<string, number>>
  readonly raftElections?: number
  /** Checks the state at the end. */
  end(): void
}

type CreateWorld = new (plan: CorePlan, trace: Trace, log: BareLog | undefined) => PlayedWorld

export function runBarePlan(plan: CorePlan, World: CreateWorld): SeedSummary {
  const { world, trace, violation } = play(plan, World)
  const { scheduler, elections, injected } = world
  return {
    seed: plan.seed,
    mode: plan.mode,
    peers: plan.peers.length,
    simulatedMs: scheduler.now,
    elections,
    raftElections: world.raftElections ?? 0,
    events: scheduler.events,
    injected: Object.fromEntries([...injected].toSorted(([a], [b]) => (a < b ? -1 : 1))),
    checked: { ...world.checked, ...world.claims.evaluations },
    traceHash: trace.digest(),
    // Played again with a record of its events. The same plan gives the same run.
    violations:
      violation === null
        ? []
        : [{ ...violation, lines: explaining(linesOf(plan, World), violation.message) }],
  }
}

interface Played {
  readonly world: PlayedWorld
  readonly trace: Trace
  readonly violation: Omit<FoundViolation, 'lines'> | null
}

function play(plan: CorePlan, World: CreateWorld, line?: (line: Line) => void): Played {
  const trace = new Trace()
  const log: BareLog = (actor, what, record) => line?.(lineOf(world.scheduler.now, actor, what, record ?? {}))
  const world: PlayedWorld = new World(plan, trace, line === undefined ? undefined : log)
  const { scheduler } = world
  try {
    while (scheduler.step(plan.simulatedMs));
    world.claims.evaluations['nothing-fails'] += 1
    world.end()
    return { world, trace, violation: null }
  } catch (error) {
    return { world, trace, violation: { ...found(error), atMs: scheduler.now } }
  }
}

function found(error: unknown): { invariant: string; message: string } {
  if (error instanceof ClaimBroken || error instanceof SafetyViolation)
    return { invariant: error.claim, message: error.message }
  // A core throws only if one of its invariants does not hold.
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return { invariant: 'nothing-fails', message }
}

function linesOf(plan: CorePlan, World: CreateWorld): Line[] {
  let lines: Line[] = []
  const line = (one: Line): void => {
    lines.push(one)
    if (lines.length > 2 * EVENTS_KEPT) lines = lines.slice(-EVENTS_KEPT)
  }
  play(plan, World, line)
  return lines.slice(-EVENTS_KEPT)
}
