/** The interface between the peer of a process and its engine. */
import type { MandateError } from '../../errors.ts'
import type { Configuration, PeerId } from '../../protocols/quorum/types.ts'
import type { LogBase } from '../../protocols/raft/types.ts'
import type { SessionHost } from '../../registry/types.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Storage } from '../../seams/storage.ts'
import type { Transport } from '../../seams/transport.ts'
import type { DiskQueue } from './disk-queue.ts'
import type { Leaderships } from '../wire/founding.ts'
import type { FoundingOptions } from '../membership/membership-options.ts'
import type { Memos } from '../wire/memos.ts'
import type { LogRecord, PeerStatus } from '../wire/messages.ts'
import type { PeerContacts } from './peer-contacts.ts'
import type { PeerIdentity } from './peer-options.ts'
import type { NamedTimers } from './timers.ts'

/** The link to a holder: a session, an observer or an operator, in this process or over a connection. */
export interface Link<ToHolder> {
  /** The peer in the same process; null for a client. */
  readonly host: SessionHost | null
  send(message: ToHolder): void
}

/** The other end of a link in this process. */
export interface LocalHolder<ToHolder> {
  /** Called between turns, never inside `send`. */
  message(message: ToHolder): void
  /** This peer takes part in a cluster, and answers from now on. */
  up?(): void
  /** This peer stopped by itself, or its cluster starts over. In the second case `up` may follow. */
  gone?(error: MandateError): void
  /**
   * Called between turns, about once a heartbeat. Messages that are sent now share a turn and frames with those of the
   * peer.
   */
  beat?(): void
}

export interface LocalLink<FromHolder> {
  readonly host: SessionHost
  send(message: FromHolder): void
  close(): void
}

/** Serves the holders at one peer. */
export interface HolderGateway<FromHolder, ToHolder> {
  fromHolder(link: Link<ToHolder>, message: FromHolder): void
  /** The link is lost. Its sessions may attach to another peer. */
  detached(link: Link<ToHolder>): void
}

/** Answers questions about the members of a cluster, which may change. */
export interface EngineMembers {
  /** The voters of the newest members. */
  configuration(): Configuration
  /** True until the log of a peer that was let in says so. Until then it names earlier members. */
  isJoining(): boolean
  /** Where the peers are today. Undefined: they never changed. */
  movedPeers(): Readonly<Record<PeerId, string>> | undefined
  /** The entry of the log that last changed the members. */
  changedAt(): LogBase
  /** A majority of the voters may be no majority of the first peers. */
  mayHaveOtherVoters(): boolean
  /**
   * A peer without data may take part, without another founding, although it may be a member that lost its folder. `isKnown`: this
   * peer remembers an earlier folder.
   */
  canReplace(isKnown: boolean): boolean
  /** An operator has removed this peer, and the others do not talk to it any more. */
  isRemoved(): boolean
  /** An operator has removed this peer, and the newest set of voters in its log lacks it. */
  hasLeft(): boolean
  /** False: members lost their folders, so a peer that this one does not remember may have voted. */
  remembersVoters(): boolean
  /** The newest voters name this folder of a peer that was let in, also during the joint change. */
  hasVote(peer: PeerId, storageId: string): boolean
  /** This folder does not count, because another one has replaced it. */
  isOutdated(peer: PeerId, storageId: string): boolean
}

/** The work of an engine at one peer. Calls about other peers, holders and the disk come inside a turn. */
export interface PeerEngine<ToPeer, FromHolder, ToHolder> {
  readonly gateway: HolderGateway<FromHolder, ToHolder>
  /** Absent: all peers vote, and they never change. */
  readonly members?: EngineMembers
  /**
   * True if the engine calls `beatHolders` once a heartbeat, so that sessions in this process need no timer for
   * keepalives.
   */
  readonly beats: boolean
  /** The links have started. No turn has run yet. */
  started?(): void
  /** `gone`: another process answered before, and its starts up to this one have ended; null: there was none. */
  peerUp(peer: PeerId, gone: number | null): void
  /** The host of this peer refuses connections, so every start up to `gone` has ended. */
  peerRefused(peer: PeerId, gone: number): void
  /** `storageId`: the storage id of the sending process. */
  fromPeer(from: PeerId, message: ToPeer, storageId?: string): void
  /** The answer to a client that must not send this message. Undefined: the gateway gets it. */
  refusal?(message: FromHolder): ToHolder | undefined
  /** Called after each task of a turn. */
  afterTask?(): void
  /** The end of a turn, before the disk writes. Returns true if there is more to do first. */
  settle(): boolean
  /** Called after the write to the disk has begun. */
  settled?(): void
  /** A write to the disk has taken this time. */
  wrote?(ms: number): void
  /** A timer of this peer has fired so late. */
  lagged?(lateMs: number): void
  /** Called when this peer closes. Leadership moves to another peer first. */
  handOver?(): Promise<void>
  /** The vote of this peer can help other processes: they have sessions, or these `mayComeLater`. */
  servesOthers?(mayComeLater: boolean): boolean
  /** For the peers that found the next cluster. */
  leaderships?(): Leaderships
  /** The last record to write when a peer closes in order. */
  lastRecord?(): LogRecord | null
  /** This peer stopped by itself. */
  failed?(): void
}

/** The peer around an engine. */
export interface EngineHost<ToPeer, ToHolder> {
  readonly incarnation: number
  readonly storageId: string
  /** Different from that of the process before, and below 2^21. So numbers that begin with it stay safe integers. */
  readonly processNumber: number
  /** Every token is above it. */
  readonly tokenFloor: number
  /** If this process has just founded the cluster, the first of the founders; null: the cluster is older. */
  readonly founder: PeerId | null
  /** The storage id of this peer, if it has lost an earlier folder that took part in this cluster. */
  readonly replacedBy?: string | undefined
  readonly records: readonly LogRecord[]
  /** The records about the cluster and its peers. They stay when the log is compacted. */
  memberRecords(): readonly LogRecord[]
  /** True if every voter was seen since the start, and all of them know snapshots. */
  allKnowSnapshots(): boolean
  /** A peer is too old to read changes of the members. */
  sawOldVersion?(): boolean
  /** The peer was too old to read snapshots when it last connected. */
  isOldVersion?(peer: PeerId): boolean
  readonly contacts: PeerContacts
  /** The part of the status that every engine has. */
  status(): PeerStatus
  /** It answers questions for the status. */
  readonly memos: Pick<Memos, 'answer'>
  readonly transport: Pick<Transport<ToPeer, never, ToHolder>, 'send' | 'problem' | 'disconnectClients'>
  readonly timers: NamedTimers
  readonly disk: DiskQueue<LogRecord>
  readonly stopped: boolean
  /** Runs the task by itself, in this turn or in the next one. */
  enqueue(task: () => void): void
  /** Between turns, tells every holder in this process that a heartbeat is due. */
  beatHolders(): void
  /** Others are the peers, id → address. Those in the list of this process keep its address, which may be newer. */
  followPeers?(peers: Readonly<Record<PeerId, string>>): void
  /** Forgets the cluster, and begins as a peer without data. To the other peers this is one more lost folder. */
  startOver?(reason: string): void
  /** The engine has had no leader for longer than an election takes. */
  leaderless?(): void
}

export interface HostOptions<ToPeer, FromHolder, ToHolder> {
  readonly self: PeerId
  /** id → address. Changes when other peers are the members. */
  readonly peers: Record<PeerId, string>
  /** As this process was started. Absent: they never change. */
  readonly listed?: Readonly<Record<PeerId, string>> | undefined
  readonly cluster: string
  readonly version: string
  readonly clock: Clock
  /** Absent: a peer without data takes part at once. */
  readonly founding?: FoundingOptions | undefined
  /** The peers that the status shows. @default all */
  readonly gateways?: Readonly<Record<PeerId, string>> | undefined
  /** This peer joins a running cluster, and takes no part until the log has admitted it. @default false */
  readonly joins?: boolean | undefined
  /** Called, perhaps often, in place of starting over: the cluster no longer counts the log of this peer. */
  replaced?(reason: string): void
  /** Returns true if new folders and links have this cluster id from now on. Only a peer without data asks. */
  adoptCluster?(cluster: string): boolean
  readonly storage: Storage<LogRecord>
  /** Called when the storage is open, because the handshake needs the recovered identity. */
  readonly transport: (identity: PeerIdentity) => Transport<ToPeer, FromHolder, ToHolder>
  report(failure: { readonly during: string; readonly error: unknown; readonly stopped?: true }): void
  /** Called after each write to the log, with its duration. */
  wrote?(ms: number): void
  /** Runs `task` once the present call is over. A host without promises has a queue of its own. @default queueMicrotask */
  soon?(task: () => void): void
}
