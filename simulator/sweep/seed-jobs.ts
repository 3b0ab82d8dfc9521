/** The jobs of a worker. */
import type { CoreAction, CorePlan } from '../core/core-plan.ts'
import { drawCorePlan } from '../core/draw-core-plan.ts'
import { drawRaftPlan } from '../core/draw-raft-plan.ts'
import { runCorePlan } from '../core/run-core.ts'
import { runClassicPlan } from '../bully/classic/run-classic.ts'
import { runBullyPlan } from '../bully/run-bully.ts'
import { drawPlan, type DrawOptions } from '../plan/draw-plan.ts'
import { drawPaxosPlan } from '../paxos/paxos-plan.ts'
import { runPaxosPlan } from '../paxos/run-paxos.ts'
import type { Action } from '../plan/plan.ts'
import { encodeRun, type Finding } from '../plan/run-link.ts'
import { runPlan, type SeedResult } from '../run.ts'
import { Stream } from '../plan/random-streams.ts'
import { lineOfAction, lineOfEvent } from './event-line.ts'
import { explaining } from './explaining.ts'
import type { Level, Protocol } from './level.ts'
import { recordPlan } from './recorder.ts'
import { shrink } from './shrink.ts'
import type { FoundViolation, SeedSummary, ShrunkSchedule } from './summary.ts'

export interface SeedOptions extends DrawOptions {
  /** @default 'full' */
  readonly level?: Level
}

export type SeedJob =
  | { readonly type: 'run'; readonly seed: string; readonly options: SeedOptions }
  | {
      readonly type: 'shrink'
      readonly seed: string
      readonly options: SeedOptions
      readonly invariant: string
      /** The largest real time, in ms. */
      readonly budgetMs: number
    }

export type SeedAnswer = SeedSummary | ShrunkSchedule

/** Draws and runs a seed of the bare cores. */
const coreWorlds: {
  readonly [protocol in Protocol]: {
    readonly draw: typeof drawCorePlan
    readonly runWith: (plan: CorePlan) => SeedSummary
  }
} = {
  raft: { draw: drawRaftPlan, runWith: runCorePlan },
  paxos: { draw: drawPaxosPlan, runWith: runPaxosPlan },
  bully: { draw: drawCorePlan, runWith: runEitherBully },
}

/** A quarter of the seeds of a bully run the classic one, without a quorum. */
function isClassic({ seed }: CorePlan): boolean {
  return new Stream(`${seed} which bully`).chance(0.25)
}

function runEitherBully(plan: CorePlan): SeedSummary {
  return isClassic(plan) ? runClassicPlan(plan) : runBullyPlan(plan)
}

/** So long before its violation a failed run opens. */
const LINK_AHEAD_MS = 2000

/** The link that opens the playground. */
async function linkOf(plan: CorePlan, protocol: Protocol, finding: Finding): Promise<string> {
  const engine = protocol === 'bully' && isClassic(plan) ? 'classic' : protocol
  const atMs = Math.max(0, finding.atMs - LINK_AHEAD_MS)
  return encodeRun({ engines: [engine], plan, isGuarded: true, atMs, finding })
}

export async function doSeedJob(job: SeedJob): Promise<SeedAnswer> {
  const { seed, options } = job
  if (options.level === 'core') {
    const { draw, runWith } = coreWorlds[options.protocol ?? 'raft']
    const plan = draw(seed, options)
    const run = async (actions: readonly CoreAction[]): Promise<SeedSummary> => runWith({ ...plan, actions })
    const link = (actions: readonly CoreAction[], finding: Finding): Promise<string> =>
      linkOf({ ...plan, actions }, options.protocol ?? 'raft', finding)
    return job.type === 'run' ? run(plan.actions) : shrunk({ seed, actions: plan.actions, run, link }, job)
  }
  const plan = drawPlan(seed, options)
  const run = async (actions: readonly Action[]): Promise<SeedSummary> =>
    summaryOf(await runPlan({ ...plan, actions }))
  if (job.type === 'run') return run(plan.actions)
  const record = (actions: readonly Action[]): Promise<string | undefined> =>
    recordPlan({ ...plan, actions }, job.invariant)
  return shrunk({ seed, actions: plan.actions, run, record }, job)
}

export function summaryOf(result: SeedResult): SeedSummary {
  const { seed, plan, simulatedMs, elections, raftElections, events, injected, checked, traceHash } = result
  return {
    seed,
    mode: plan.mode,
    peers: plan.peers,
    simulatedMs,
    elections,
    raftElections,
    events,
    injected,
    checked,
    traceHash,
    violations: result.violations.map(foundOf),
  }
}

function foundOf({ invariant, atMs, message, lastEvents }: SeedResult['violations'][number]): FoundViolation {
  return { invariant, atMs, message, lines: explaining(lastEvents.map(lineOfEvent), message) }
}

/** The actions of a plan, and a function that runs it with some of them. */
interface Schedule<One extends Action | CoreAction> {
  readonly seed: string
  readonly actions: readonly One[]
  run(actions: readonly One[]): Promise<SeedSummary>
  /** Only for the bare cores, because a browser can run them. */
  link?(actions: readonly One[], finding: Finding): Promise<string>
  /** Of the whole stack only. Writes a file, and returns its path. */
  record?(actions: readonly One[]): Promise<string | undefined>
}

/** An action stays if the run without it does not break the same invariant. */
async function shrunk<One extends Action | CoreAction>(
  { seed, actions: all, run, link, record }: Schedule<One>,
  { invariant, budgetMs }: { readonly invariant: string; readonly budgetMs: number },
): Promise<ShrunkSchedule> {
  const endsAt = performance.now() + budgetMs
  let violation: FoundViolation | null = null
  const attempt = async (actions: readonly One[]): Promise<boolean> => {
    const same = (await run(actions)).violations.find((one) => one.invariant === invariant)
    if (same !== undefined) violation = same
    return same !== undefined
  }
  if (!(await attempt(all)))
    throw new Error(`seed ${seed} does not break '${invariant}' when it is run again`)
  const { items, runs, minimal } = await shrink(all, attempt, () => performance.now() < endsAt)
  const found: FoundViolation = violation ?? { invariant, atMs: 0, message: '', lines: [] }
  const { atMs, message } = found
  const recording = await record?.(items)
  return {
    seed,
    invariant,
    actions: all.length,
    kept: items.map(lineOfAction),
    runs,
    minimal,
    violation: found,
    ...(link === undefined ? {} : { link: await link(items, { claim: invariant, message, atMs }) }),
    ...(recording === undefined ? {} : { recording }),
  }
}
