/** Everything that determines a run, and its changes by the user. */
import type { CoreAction, CorePlan, CoreQuality } from '../../simulator/core/core-plan.ts'
import { drawCorePlan } from '../../simulator/core/draw-core-plan.ts'
import type { LinkedRun, RunEngine } from '../../simulator/plan/run-link.ts'

export const engineNames: Readonly<Record<RunEngine, string>> = {
  raft: 'Raft',
  paxos: 'PaxosLease',
  bully: 'Bully with a quorum',
  classic: 'Classic bully',
}

export type Scenario = Omit<LinkedRun, 'atMs'>

/** So that no run of the page ends, and no fault is healed by itself. */
export const NEVER_MS = 1e9

/** By then a new cluster has a leader. */
export const OPENS_AT_MS = 2000

/** Slow enough to be watched, as between two data centres. */
const usualQuality: CoreQuality = {
  minMs: 10,
  maxMs: 20,
  drop: 0,
  duplicate: 0,
  late: 0,
  lateMs: 0,
}

export interface Circumstances {
  readonly engines?: readonly RunEngine[]
  readonly modes?: readonly ('time' | 'token')[]
  readonly peers?: number
  readonly seed?: string
  readonly exclusivity?: 'time' | 'token'
  readonly isGuarded?: boolean
  /** By peer. @default all 1 */
  readonly clockRates?: readonly number[]
  readonly actions?: readonly CoreAction[]
}

export function createScenario({
  engines = ['raft'],
  peers = 3,
  seed = '1',
  exclusivity = 'time',
  isGuarded = true,
  clockRates = [],
  actions = [],
  modes,
}: Circumstances = {}): Scenario {
  const drawn = drawCorePlan(seed, { faults: ['none'], peers: [peers, peers] })
  const plan: CorePlan = {
    ...drawn,
    simulatedMs: NEVER_MS,
    healAtMs: NEVER_MS,
    isJudgedWhole: false,
    tokenBase: 0n,
    quality: usualQuality,
    peers: drawn.peers.map((peer, at) => ({ ...peer, clockRate: clockRates[at] ?? 1 })),
    candidates: drawn.candidates.map((one) => ({ ...one, exclusivity, restsMs: [10, 50] })),
    actions,
  }
  return { engines, plan, isGuarded, ...(modes === undefined ? {} : { modes }) }
}

// ---- what a user does ---------------------------------------------------------------------------------------------------

/** An action without its time. */
export type Deed = Untimed<CoreAction>
type Untimed<Action> = Action extends CoreAction ? Omit<Action, 'at'> : never

/**
 * Drops all that was planned after `atMs`, including the ends of the faults that last until then, and the moment at
 * which a simulator's run heals all faults. A violation that the simulator found goes too, because it may not happen any
 * more.
 */
export function withoutFuture({ plan, finding: _, ...scenario }: Scenario, atMs: number): Scenario {
  const actions = plan.actions.flatMap((action): CoreAction | [] => {
    const lasts = (ms: number | null): boolean => action.at + (ms ?? 0) > atMs
    if (action.at > atMs) return []
    if (action.type === 'cut' && !losesMessage(action) && lasts(action.forMs))
      return { ...action, forMs: null }
    if (action.type === 'crash' && lasts(action.backAfterMs)) return { ...action, backAfterMs: null }
    return action.type === 'pause' && lasts(action.forMs) ? { ...action, forMs: NEVER_MS } : action
  })
  const healAtMs = plan.healAtMs > atMs ? NEVER_MS : plan.healAtMs
  return { ...scenario, plan: { ...plan, actions, healAtMs, simulatedMs: NEVER_MS } }
}

/** Longer than a message takes on the slowest network that the page offers. */
const FLIGHT_MAX_MS = 250

/** A brief cut in one direction only loses the message that was clicked. A simulator's run also has longer ones. */
export function losesMessage({ ways, forMs }: Extract<CoreAction, { type: 'cut' }>): boolean {
  return ways.length === 1 && forMs !== null && forMs <= FLIGHT_MAX_MS
}

export function withDeed({ plan, ...scenario }: Scenario, atMs: number, deed: Deed): Scenario {
  const actions = [...plan.actions, { ...deed, at: atMs }].toSorted((one, other) => one.at - other.at)
  return { ...scenario, plan: { ...plan, actions } }
}

/**
 * Restarts whoever was killed at one of the times `killedAtMs`. A kill may name the leader instead of a peer, and each
 * engine has another leader. So the restart belongs to the kill, and names no peer itself.
 */
export function withRestarts(
  { plan, ...scenario }: Scenario,
  atMs: number,
  killedAtMs: readonly number[],
): Scenario {
  const actions = plan.actions.map((action): CoreAction => {
    const isMeant = action.type === 'crash' && action.backAfterMs === null && killedAtMs.includes(action.at)
    return isMeant ? { ...action, backAfterMs: atMs - action.at } : action
  })
  return { ...scenario, plan: { ...plan, actions } }
}

/** From `atMs` on exactly these links are cut, in both directions. A message that was lost stays lost. */
export function withCuts(
  { plan, ...scenario }: Scenario,
  atMs: number,
  pairs: readonly (readonly [string, string])[],
): Scenario {
  const past = plan.actions.map((action): CoreAction => {
    if (action.type !== 'cut' || losesMessage(action)) return action
    return action.at + (action.forMs ?? Infinity) <= atMs ? action : { ...action, forMs: atMs - action.at }
  })
  const ways = pairs.flatMap(([one, other]) => [[one, other] as const, [other, one] as const])
  const cut: readonly CoreAction[] = ways.length === 0 ? [] : [{ at: atMs, type: 'cut', ways, forMs: null }]
  return { ...scenario, plan: { ...plan, actions: [...past, ...cut] } }
}

export function withWeather(scenario: Scenario, atMs: number, quality: Partial<CoreQuality>): Scenario {
  const whole = { ...qualityAt(scenario.plan, atMs), ...quality }
  return withDeed(scenario, atMs, { type: 'weather', quality: whole, forMs: NEVER_MS })
}

export function qualityAt({ quality, actions }: CorePlan, atMs: number): CoreQuality {
  const last = actions.findLast((one) => one.type === 'weather' && one.at <= atMs)
  return last?.type === 'weather' ? last.quality : quality
}
