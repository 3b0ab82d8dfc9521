/** The options of one Raft peer. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Entry } from '../../protocols/raft/types.ts'
import type { step } from '../../protocols/raft/step.ts'
import type { Command, RegistryEvent } from '../../protocols/registry/types.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Random } from '../../../seams/random.ts'
import type { ProcessIdentity, Storage } from '../../../seams/storage.ts'
import type { Transport } from '../../../seams/transport.ts'
import type { BootstrapOptions } from '../membership/membership-options.ts'
import type { Membership } from '../membership/membership.ts'
import type { LogRecord, PeerRecord } from '../wire/disk-format.ts'
import type { HolderMessage, PeerMessage, GatewayMessage } from '../wire/messages.ts'
import type { RosterOptions } from '../roster/roster-options.ts'
import type { WantedVoters } from '../raft/replacement.ts'

export interface PeerTiming {
  readonly heartbeatMs: number
  readonly electionTimeoutMs: readonly [min: number, max: number]
  readonly maxClockDrift: number
  readonly tickMs: number
}

/**
 * `fixed` uses the configured timeouts. `adaptive` shortens them where the measured network allows it
 * (src/embedded/protocols/detector/README.md).
 */
export type TuningMode = 'fixed' | 'adaptive'

export interface PeerOptions {
  readonly self: PeerId
  /** The peers' addresses by id. This object is updated when the members change. */
  readonly peers: Record<PeerId, string>
  /** The peers that this process was started with. Absent if they never change. */
  readonly listed?: Readonly<Record<PeerId, string>> | undefined
  /** Returns the original peers among the given ones. If absent, the cluster began with `peers`. */
  readonly firstAmong?: ((peers: readonly PeerId[]) => readonly PeerId[] | undefined) | undefined
  readonly cluster: string
  readonly tokenBase: bigint
  readonly timing: PeerTiming
  /** @default 'fixed' */
  readonly tuning?: TuningMode | undefined
  /**
   * The number of voters that the Raft leader maintains by replacing dead ones with learners. If absent, it does not.
   */
  readonly wantedVoters?: WantedVoters | undefined
  /** Set in a discovered cluster, whose leader chooses the voters among the replicas. */
  readonly roster?: RosterOptions | undefined
  /** Above this size of the log, in bytes, new campaigns are refused. */
  readonly logBytesMax: number
  readonly version: string
  readonly clock: Clock
  readonly random: Random
  readonly storage: Storage<LogRecord>
  /** If absent, a peer without data takes part immediately. */
  readonly bootstrap?: BootstrapOptions | undefined
  /** As in `HostOptions`. */
  readonly joins?: boolean | undefined
  replaced?(reason: string): void
  /** Called when the storage is open, because the handshake needs the recovered identity. */
  readonly transport: (identity: PeerIdentity) => PeerTransport
  report(failure: { readonly during: string; readonly error: unknown }): void
  /** Called after each write to the log, with its duration. */
  wrote?(ms: number): void
  /** Events that the simulator cannot observe at the seams. */
  readonly tap?: PeerTap | undefined
  /** See `HostOptions.soon`. */
  soon?(task: () => void): void
}

export interface PeerTap {
  /** Called before the entries are applied. */
  committed(entries: readonly Entry<Command>[]): void
  /** A snapshot up to `index` has replaced everything that was applied, up to `applied`. */
  restored?(index: number, applied: number): void
  /** This peer is the leader of this term. */
  led(term: number): void
  /** Called when this peer stops leading. `term` is its current term, which is the one it led unless it was deposed. */
  steppedDown(term: number): void
  /** The changes that this entry made in the registry of this peer. */
  applied?(index: number, events: readonly RegistryEvent[]): void
  /** Replaces `step` of Raft, for tests that check each step or plant bugs. */
  readonly step?: typeof step<Command>
}

/** The identity of the directory, for handshakes. */
export interface PeerIdentity extends ProcessIdentity {
  /** The other peers as they were admitted before. */
  readonly remembered: readonly PeerRecord[]
  /** A process of another peer was admitted for the first time. The record must be written to the disk. */
  remember(record: PeerRecord): void
  readonly membership?: Membership | undefined
  /** As in `PeerTransportOptions`. */
  readonly foundOwn?: ((cluster: string) => void) | undefined
}

export type PeerTransport = Transport<PeerMessage, HolderMessage, GatewayMessage>
