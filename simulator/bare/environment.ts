/** The interfaces between the parts of a bare world. */
import type { LossReason } from '../../src/contract/backend.ts'
import type { ProtocolOptions } from '../../src/embedded/drivers/logless/engine.ts'
import type { EngineHost, HostOptions, PeerEngine } from '../../src/embedded/cluster/peer/peer-engine.ts'
import type { GatewayLink, GatewayLinkEvents } from '../../src/embedded/cluster/wire/gateway-link.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { Random } from '../../src/seams/random.ts'
import type { CoreNetwork } from '../core/core-network.ts'
import type { CoreAction, CorePlan } from '../core/core-plan.ts'
import type { Incarnation } from '../world/incarnation.ts'
import type { MachineClock } from '../time/machine-clock.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import type { BareCandidate, Leadership } from './candidate.ts'
import type { BareLife, BareSession } from './session-life.ts'
import type { BareDisk } from './disk.ts'

/** Messages between peers, and to sessions. */
export interface Words {
  readonly toPeer: unknown
  readonly fromHolder: unknown
  readonly toHolder: unknown
}

/** The options with which an engine starts. */
export interface BarePeerOptions<W extends Words> extends HostOptions<
  W['toPeer'],
  W['fromHolder'],
  W['toHolder']
> {
  readonly peers: Readonly<Record<string, string>>
  readonly cluster: string
  readonly version: string
  readonly random: Random
}

export type BareEngine<W extends Words> = PeerEngine<W['toPeer'], W['fromHolder'], W['toHolder']>

/** One run of a peer. */
export interface Running<W extends Words> {
  readonly incarnation: Incarnation
  readonly engine: BareEngine<W>
  readonly candidates: readonly BareCandidate[]
  connect(events: Partial<GatewayLinkEvents<W['toHolder']>>): GatewayLink<W['fromHolder']>
  /** Sends a request of an observer or an operator, whose answer is ignored. */
  ask(message: W['fromHolder']): void
  /** Whether this run of a peer answers. */
  up(place: number, run: number): void
  /** Reports evidence of a death, true or false. */
  refused(place: number): void
}

/** A peer over all its runs. */
export interface Machine<W extends Words> {
  readonly id: string
  readonly place: number
  readonly run: number
  readonly clock: MachineClock
  readonly chance: Stream
  readonly disk: BareDisk
  readonly process: Running<W> | null
  /** Returns false if it runs already. */
  start(): boolean
  /** Returns false if nothing runs. */
  crash(): boolean
  setClockRate(rate: number): void
}

/** Reports an event as text: the process, the event, and details. */
export type BareLog = (actor: string, what: string, record?: object) => void

/** The part that only one protocol has. */
export type OwnAction = Extract<CoreAction, { type: 'raft-transfer' | 'change-voters' | 'read' }>

/** The world for its parts. */
export interface BareEnv<W extends Words> {
  readonly name: string
  readonly plan: CorePlan
  readonly scheduler: Scheduler
  readonly chance: Stream
  readonly network: CoreNetwork<W['toPeer']>
  readonly log: BareLog | undefined
  readonly machines: readonly Machine<W>[]
  /** The machine of the last elected candidate. */
  readonly holder: string
  readonly claims: { readonly leading: ReadonlySet<Leadership> }
  /**
   * The machine whose process leads the cluster. In an engine without a cluster leader, the one of the last elected
   * candidate.
   */
  readonly clusterLeader: string
  placeOf(id: string): number
  machineOf(id: string): Machine<W> | undefined
  machineAt(place: number): Machine<W>
  /** Runs `task` before the present event is over. */
  soon(task: () => void): void
  /** Counts a fault. */
  tally(fault: string): void
  createEngine(
    machine: Machine<W>,
    options: BarePeerOptions<W>,
    host: EngineHost<W['toPeer'], W['toHolder']>,
  ): BareEngine<W>
  openSession(
    machine: Machine<W>,
    session: { readonly options: ProtocolOptions; readonly life: BareLife },
  ): BareSession
  /** Returns false if nothing can be done now. */
  ownAction(machine: Machine<W>, action: OwnAction): boolean
  starts(machine: Machine<W>): void
  crashed(machine: Machine<W>): void
  sends(machine: Machine<W>, to: string, message: W['toPeer']): void
  hears(machine: Machine<W>, from: string, message: W['toPeer']): void
  /** The engine passes this record to the disk. */
  persists(machine: Machine<W>, record: LogRecord): void
  isDurable(machine: Machine<W>, record: LogRecord): void
  elected(machine: Machine<W>, leadership: Leadership): void
  rose(machine: Machine<W>, leadership: Leadership): void
  lost(machine: Machine<W>, leadership: Leadership, reason: LossReason): void
}
