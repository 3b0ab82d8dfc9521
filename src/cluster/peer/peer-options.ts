/** The options of one Raft peer. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Entry } from '../../protocols/raft/types.ts'
import type { step } from '../../protocols/raft/step.ts'
import type { Command, RegistryEvent } from '../../registry/types.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Random } from '../../seams/random.ts'
import type { ProcessIdentity, Storage } from '../../seams/storage.ts'
import type { Transport } from '../../seams/transport.ts'
import type { FoundingOptions } from '../membership/membership-options.ts'
import type { Membership } from '../membership/membership.ts'
import type { HolderMessage, LogRecord, PeerMessage, PeerRecord, GatewayMessage } from '../wire/messages.ts'
import type { RosterOptions } from '../roster/roster-options.ts'
import type { WantedVoters } from '../raft/replacement.ts'

export interface PeerTiming {
  readonly heartbeatMs: number
  readonly electionTimeoutMs: readonly [min: number, max: number]
  readonly maxClockDrift: number
  readonly tickMs: number
}

/** `fixed`: timeouts as configured. `adaptive`: shorter where the measured network allows it (docs/internals/failure-detection.md). */
export type TuningMode = 'fixed' | 'adaptive'

export interface PeerOptions {
  readonly self: PeerId
  /** id → address. Changes when other peers are the members. */
  readonly peers: Record<PeerId, string>
  /** `peers` as this process was started. Absent: they never change. */
  readonly listed?: Readonly<Record<PeerId, string>> | undefined
  /** Those of the peers with which the cluster began. Absent: it began with `peers`. */
  readonly firstAmong?: ((peers: readonly PeerId[]) => readonly PeerId[] | undefined) | undefined
  readonly cluster: string
  readonly tokenBase: bigint
  readonly timing: PeerTiming
  /** @default 'fixed' */
  readonly tuning?: TuningMode | undefined
  /**
   * The Raft leader replaces dead voters by learners, and keeps this number of voters. Absent: the voters never change.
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
  /** Absent: a peer without data takes part at once. */
  readonly founding?: FoundingOptions | undefined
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
  /** As `HostOptions.soon`. */
  soon?(task: () => void): void
}

export interface PeerTap {
  /** Called before the entries are applied. */
  committed(entries: readonly Entry<Command>[]): void
  /** A snapshot up to `index` has replaced everything that was applied, up to `applied`. */
  restored?(index: number, applied: number): void
  /** This peer is the leader of this term. */
  led(term: number): void
  /**
   * This peer does not lead any more. `term`: its present term. If it gave up by itself, that is the term that it led.
   */
  steppedDown(term: number): void
  /** The changes that this entry made in the registry of this peer. */
  applied?(index: number, events: readonly RegistryEvent[]): void
  /** Replaces `step` of Raft, for tests that check each step or plant bugs. */
  readonly step?: typeof step<Command>
}

/** The identity of the folder, for handshakes. */
export interface PeerIdentity extends ProcessIdentity {
  /** The other peers as they were let in before. */
  readonly remembered: readonly PeerRecord[]
  /** A process of another peer was let in for the first time. The record must be written to the disk. */
  remember(record: PeerRecord): void
  readonly membership?: Membership | undefined
  /** As in `PeerTransportOptions`. */
  readonly foundOwn?: ((cluster: string) => void) | undefined
}

export type PeerTransport = Transport<PeerMessage, HolderMessage, GatewayMessage>
