/**
 * The base of the bare worlds. It creates the processes of one plan for any protocol, and carries out its actions, one
 * event after the other.
 */
import type { LossReason } from '../../src/contract/backend.ts'
import type { ProtocolOptions } from '../../src/embedded/drivers/logless/engine.ts'
import type { EngineHost } from '../../src/embedded/cluster/peer/peer-engine.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import { CoreNetwork } from '../core/core-network.ts'
import type { CorePlan } from '../core/core-plan.ts'
import { Scheduler } from '../time/scheduler.ts'
import { Stream } from '../plan/random-streams.ts'
import type { Trace } from '../history/trace.ts'
import type { Leadership } from './candidate.ts'
import type { BareLife, BareSession } from './session-life.ts'
import { Faults } from './faults.ts'
import { BareMachine } from './machine.ts'
import type {
  BareEngine,
  BareLog,
  BarePeerOptions,
  Machine,
  OwnAction,
  BareEnv,
  Words,
} from './environment.ts'
import type { Claims } from './leadership-claims.ts'

/** The state of one election at some instant. */
export interface Seen {
  /** How often it has had a leader by then. */
  readonly elections: number
  /** A waiting candidate in the core. */
  readonly isWaitedFor: boolean
  readonly leaders: readonly Leadership[]
}

export abstract class BareWorld<W extends Words> implements BareEnv<W> {
  readonly name: string
  readonly plan: CorePlan
  readonly scheduler: Scheduler
  readonly chance: Stream
  readonly network: CoreNetwork<W['toPeer']>
  readonly machines: readonly BareMachine<W>[]
  readonly log: BareLog | undefined
  abstract readonly claims: Claims
  /** The number of faults by kind. */
  readonly injected = new Map<string, number>()
  elections = 0
  /** Called for pictures of the leaders. */
  onElected: ((leadership: Leadership) => void) | undefined
  readonly #electionsOf = new Map<string, number>()
  readonly #trace: Trace
  readonly #places: ReadonlyMap<string, number>
  /** Tasks that run before the present event is over. */
  readonly #soon: (() => void)[] = []
  holder: string
  /** Long after the faults, and long before the end. */
  #early: ReadonlyMap<string, Seen> | null = null

  constructor(name: string, plan: CorePlan, trace: Trace, log: BareLog | undefined) {
    this.name = name
    this.plan = plan
    this.log = log
    this.#trace = trace
    const ids = plan.peers.map((peer) => peer.name)
    this.#places = new Map(ids.map((id, place) => [id, place]))
    this.holder = ids[0] ?? ''
    this.chance = new Stream(`${plan.seed} ${name} world`)
    this.scheduler = new Scheduler(() => this.#settle(), trace)
    this.machines = plan.peers.map((peer, place) => new BareMachine(this, place, peer))
    this.network = new CoreNetwork(
      this.scheduler,
      new Stream(`${plan.seed} ${name} network`),
      plan.quality,
      this.machines,
      (fault) => this.tally(fault),
    )
    void new Faults(this)
    this.scheduler.after(plan.simulatedMs - judgedMs(plan), () => this.settled())
    this.scheduler.after(0, () => this.#watch())
  }

  soon(task: () => void): void {
    this.#soon.push(task)
  }

  #settle(): void {
    for (let next = 0; next < this.#soon.length; next += 1) this.#soon[next]?.()
    this.#soon.length = 0
  }

  // ---- what a protocol supplies ----------------------------------------------------------------------------------------

  abstract createEngine(
    machine: Machine<W>,
    options: BarePeerOptions<W>,
    host: EngineHost<W['toPeer'], W['toHolder']>,
  ): BareEngine<W>

  abstract openSession(
    machine: Machine<W>,
    session: { readonly options: ProtocolOptions; readonly life: BareLife },
  ): BareSession

  /** The claims that are checked at each event. */
  starts(_machine: Machine<W>): void {}
  crashed(machine: Machine<W>): void {
    for (const leadership of this.claims.leading)
      if (leadership.plan.process === machine.id) this.claims.ended(leadership)
  }
  sends(_machine: Machine<W>, _to: string, _message: W['toPeer']): void {}
  hears(machine: Machine<W>, from: string, message: W['toPeer']): void {
    this.log?.(machine.id, `hears ${from}`, message as object)
  }
  persists(_machine: Machine<W>, _record: LogRecord): void {}
  isDurable(_machine: Machine<W>, _record: LogRecord): void {}
  get clusterLeader(): string {
    return this.holder
  }
  ownAction(_machine: Machine<W>, _action: OwnAction): boolean {
    return false
  }

  // ---- leaderships -----------------------------------------------------------------------------------------------------

  elected({ id }: Machine<W>, leadership: Leadership): void {
    const { plan, token } = leadership
    const { candidate, election } = plan
    this.elections += 1
    this.#electionsOf.set(election, (this.#electionsOf.get(election) ?? 0) + 1)
    this.holder = id
    this.#trace.said(`${candidate} leads ${election} with ${token}`)
    this.log?.(id, `leads ${election} with ${token}`, { session: leadership.session })
    this.onElected?.(leadership)
    this.claims.elected(leadership)
  }

  rose(_machine: Machine<W>, _leadership: Leadership): void {}

  lost({ id }: Machine<W>, leadership: Leadership, reason: LossReason): void {
    this.claims.ended(leadership)
    this.log?.(id, `lost ${leadership.plan.election}`, { reason, session: leadership.session })
  }

  /** Checked at every event, and not only at a win, to find a leadership that becomes valid again. */
  #watch(): void {
    for (const leadership of this.claims.leading) this.looksAt(leadership)
    this.scheduler.after(this.plan.timing.heartbeatMs / 2, () => this.#watch())
  }

  protected looksAt(leadership: Leadership): void {
    this.claims.stillLeads(leadership)
  }

  // ---- the end ---------------------------------------------------------------------------------------------------------

  /** The faults are long over, so a state that holds now and at the end is permanent. */
  protected settled(): void {
    this.#early = this.#poll()
  }

  #poll(): Map<string, Seen> {
    const waited = new Set<string>()
    for (const { id, process } of this.machines)
      if (this.plan.core.includes(id))
        for (const { waitsFor } of process?.candidates ?? [])
          for (const election of waitsFor) waited.add(election)
    const leaders = [...this.claims.leading].filter((one) => one.isValid() && this.counts(one))
    const elections = new Set(this.plan.candidates.map(({ election }) => election))
    return new Map(
      [...elections].map((election) => [
        election,
        {
          elections: this.#electionsOf.get(election) ?? 0,
          isWaitedFor: waited.has(election),
          leaders: leaders.filter(({ plan }) => plan.election === election),
        },
      ]),
    )
  }

  /** Whether a waiting candidate in the core can reach this leader. */
  protected counts(_leadership: Leadership): boolean {
    return true
  }

  /** Checks the state at the end. */
  end(): void {
    if (!this.plan.isJudgedWhole || this.#early === null) return
    const late = this.#poll()
    for (const [election, early] of this.#early) this.judges(election, early, late.get(election) ?? early)
  }

  protected judges(election: string, early: Seen, late: Seen): void {
    const isVacant = (one: Seen): boolean => one.isWaitedFor && one.leaders.length === 0
    const isStuck = isVacant(early) && isVacant(late) && early.elections === late.elections
    this.claims.ensure(!isStuck, 'vacancy-ends', () => {
      return `'${election}' is waited for and led by nobody, long after the faults and to the end`
    })
  }

  // ---- places ----------------------------------------------------------------------------------------------------------

  placeOf(id: string): number {
    return this.#places.get(id) ?? -1
  }

  machineOf(id: string): BareMachine<W> | undefined {
    return this.machines[this.placeOf(id)]
  }

  machineAt(place: number): BareMachine<W> {
    return this.machines[place] as BareMachine<W>
  }

  tally(fault: string): void {
    this.injected.set(fault, (this.injected.get(fault) ?? 0) + 1)
  }
}

/** Before the end of a run. A state that holds now and at the end is permanent. */
function judgedMs({ timing, candidates }: CorePlan): number {
  const leaseMs = Math.max(timing.leaseMs, ...candidates.map((one) => one.leaseMs))
  const restMs = Math.max(0, ...candidates.map(({ restsMs }) => restsMs[1]))
  return Math.max(3 * timing.electionTimeoutMs[1], 4 * leaseMs, 2 * restMs)
}
