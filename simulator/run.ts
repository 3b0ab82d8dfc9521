/** The run of one seed. */
import { createHash } from 'node:crypto'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { ChannelMessages } from '../src/observability/channels.ts'
import { drawPlan, type DrawOptions } from './plan/draw-plan.ts'
import { changesMembers } from './variants/changed-members.ts'
import { losesDisks } from './variants/lost-disks.ts'
import type { HistoryEvent } from './history/history.ts'
import { deploysKeepTheCluster } from './variants/deploys-keep-the-cluster.ts'
import { invariantsOf } from './invariants/index.ts'
import type { Invariant } from './invariants/invariant.ts'
import type { Violation } from './history/judge.ts'
import { drainMicrotasks, inMacrotasks, queuePlainMicrotask } from './time/microtasks.ts'
import type { Mode, Plan } from './plan/plan.ts'
import { EVENTS_KEPT } from './sweep/explaining.ts'
import { Trace } from './history/trace.ts'
import { World } from './world/world.ts'

export interface RunOptions {
  /** @default all of the engine */
  readonly invariants?: readonly Invariant[]
  /** Called with every event, which costs time. */
  readonly record?: (event: HistoryEvent, world: World) => void
  /** Called with every line of the trace. */
  readonly trace?: (line: string) => void
  /** The number of earlier events in a violation. @default EVENTS_KEPT */
  readonly lastEvents?: number
}

export interface SeenViolation extends Violation {
  /** The events before it, oldest first. */
  readonly lastEvents: readonly HistoryEvent[]
}

export interface SeedResult {
  readonly seed: string
  readonly plan: {
    readonly mode: Mode
    readonly peers: number
    readonly clients: number
    readonly faults: readonly string[]
    readonly actions: number
  }
  readonly violations: readonly SeenViolation[]
  /** The number of events. */
  readonly events: number
  /** The number of leaderships that were reported to an application. */
  readonly elections: number
  readonly raftElections: number
  readonly simulatedMs: number
  readonly wallMs: number
  /** By fault, how often it really happened. */
  readonly injected: Readonly<Record<string, number>>
  /** By invariant, how often it was evaluated. */
  readonly checked: Readonly<Record<string, number>>
  /** The hash of all events, sha-256 in hex. */
  readonly traceHash: string
  /** True if microtasks were drained in the slow way. */
  readonly slow: boolean
}

export function runSeed(seed: bigint | string, options: DrawOptions & RunOptions = {}): Promise<SeedResult> {
  return runPlan(drawPlan(String(seed), options), options)
}

const { queueMicrotask } = globalThis

const hasOtherVoters = (plan: Plan): boolean =>
  losesDisks(plan) || changesMembers(plan) || plan.expect !== undefined

function claimsAbout(plan: Plan): readonly Invariant[] {
  const claims = invariantsOf(plan.protocol, hasOtherVoters(plan))
  return plan.deployment?.isOrderly === true ? [...claims, deploysKeepTheCluster] : claims
}

/** The number of events in one turn of the real event loop. Between two turns Node reports unhandled rejections. */
const SLICE = 2000

export async function runPlan(plan: Plan, options: RunOptions = {}): Promise<SeedResult> {
  const since = performance.now()
  const trace = new Trace(createHash('sha256'), options.trace)
  const last = new LastEvents(options.record === undefined ? 0 : (options.lastEvents ?? EVENTS_KEPT))
  const record = options.record
  const world = new World({
    plan,
    trace,
    invariants: options.invariants ?? claimsAbout(plan),
    drain: drainMicrotasks ?? (() => undefined),
    record:
      record === undefined
        ? undefined
        : (event) => {
            last.add(event)
            record(event, world)
          },
  })
  let slices = 0
  await listen(world, () =>
    inMacrotasks(() => {
      slices++
      for (let i = 0; i < (drainMicrotasks === undefined ? 1 : SLICE); i++) {
        if (world.judge.failed || !world.scheduler.step(plan.simulatedMs)) return true
      }
      return false
    }),
  )
  const { judge, scheduler, counts } = world
  if (!judge.failed) world.end()
  const result = {
    seed: plan.seed,
    plan: {
      mode: plan.mode,
      peers: plan.processes.filter(({ isPeer }) => isPeer).length,
      clients: plan.processes.filter(({ isPeer }) => !isPeer).length,
      faults: plan.faults,
      actions: plan.actions.length,
    },
    violations: judge.violations.map((violation) => ({ ...violation, lastEvents: last.events })),
    events: scheduler.events,
    elections: counts.elections,
    raftElections: counts.raftElections,
    simulatedMs: scheduler.now,
    wallMs: performance.now() - since,
    injected: Object.fromEntries([...counts.injected].toSorted(byName)),
    checked: { ...judge.evaluations, 'no-unhandled-rejection': slices },
    traceHash: trace.digest(),
    slow: drainMicrotasks === undefined,
  }
  if (!judge.failed || record !== undefined) return result
  // Played again with a record of its events. The same plan gives the same run.
  const again = await runPlan(plan, { ...options, record: () => undefined })
  return { ...result, violations: again.violations }
}

/** Unhandled rejections are reported to the process. While this seed runs, they belong to it. */
async function listen(world: World, run: () => Promise<void>): Promise<void> {
  const rejected = (error: unknown): void =>
    world.judge.found('no-unhandled-rejection', world.scheduler.now, `nobody handled: ${described(error)}`)
  const thrown = (error: unknown): void =>
    world.judge.found('no-uncaught-error', world.scheduler.now, `nobody caught: ${described(error)}`)
  const stands = (message: unknown): void => {
    const { election, candidateId } = message as ChannelMessages['mandate:campaign']
    world.stands(candidateId, election)
  }
  subscribe('mandate:campaign', stands)
  process.on('unhandledRejection', rejected)
  process.on('uncaughtException', thrown)
  globalThis.queueMicrotask = queuePlainMicrotask
  try {
    await run()
    // Lets Node report the last rejections.
    await inMacrotasks(() => true)
    await inMacrotasks(() => true)
  } finally {
    globalThis.queueMicrotask = queueMicrotask
    unsubscribe('mandate:campaign', stands)
    process.off('unhandledRejection', rejected)
    process.off('uncaughtException', thrown)
  }
}

function described(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error)
}

function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1
}

class LastEvents {
  readonly #size: number
  #events: HistoryEvent[] = []

  constructor(size: number) {
    this.#size = size
  }

  get events(): readonly HistoryEvent[] {
    return this.#events.slice(-this.#size)
  }

  add(event: HistoryEvent): void {
    if (this.#size === 0) return
    this.#events.push(event)
    if (this.#events.length > 4 * this.#size) this.#events = this.#events.slice(-this.#size)
  }
}
