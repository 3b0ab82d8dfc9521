/**
 * Raft as a function of messages: `step(state, input)` changes the state and returns effects. It has no
 * clock, randomness, disk or network. `RaftEffect` lists the duties of the driver.
 */
import type { HeartbeatTuning, HeartbeatPromise } from '../detector/heartbeat-tuner.ts'
import type { Configuration, LoggedConfiguration, PeerId } from '../quorum/types.ts'

/** `data` null: the no-op that a new leader appends (Raft §8). */
export interface Entry<Data> {
  readonly index: number
  readonly term: number
  readonly data: Data | MembersChange | null
}

/** The place of an entry. */
export interface LogBase {
  readonly index: number
  readonly term: number
}

/** A member of a cluster whose replicas discover each other. */
export interface RosterEntry {
  readonly id: PeerId
  /** Changes whenever the replica loses its log or gives it up. */
  readonly storageId: string
  readonly address: string
  readonly hasDisk: boolean
  /** The number of voters that it asks for. */
  readonly expect: number
  /** The longest lease that it asks the cluster to grant. */
  readonly leaseMs: number
  readonly isStopping: boolean
}

/** The voters that the leader is about to change to. */
export interface Handover {
  /** Unique in the cluster. */
  readonly id: string
  readonly voters: readonly PeerId[]
}

/** What the log of a discovered cluster records about its members. Raft replicates it, and does not interpret it. */
export interface Roster {
  /** In the order in which they joined. */
  readonly replicas: readonly RosterEntry[]
  readonly handover?: Handover
}

export interface Members extends Configuration {
  /** They receive the log, and count in no majority (Dissertation §4.2.1). */
  readonly learners?: readonly PeerId[]
  /** Storage ids of the members that joined a running cluster. An earlier folder of such a peer may have been lost. */
  readonly disks?: Readonly<Record<PeerId, string>>
  /** Those that are to vote, with their addresses, as operators want it. Absent in a change: as before. */
  readonly wanted?: Readonly<Record<PeerId, string>>
  /** The list of peers that was adopted last, as sorted ids. Goes with `wanted`. */
  readonly list?: readonly PeerId[]
  /** Absent in a change: as before. */
  readonly roster?: Roster
}

/** The members from this entry of the log on. */
export interface MembersChange extends Members {
  readonly type: 'members'
}

/** The members as the log has them. `term` and `index` are those of the entry that last changed the voters. */
export interface LoggedMembers extends LoggedConfiguration {
  readonly learners: readonly PeerId[]
  /** As in `Members`. Absent: nobody asked for a change. */
  readonly wanted?: Readonly<Record<PeerId, string>>
  readonly list?: readonly PeerId[]
  readonly roster?: Roster
  /** The entry that last changed any of this. */
  readonly since: LogBase
}

/** The last entry that a snapshot covers, and the members up to there. */
export interface SnapshotBase extends LogBase {
  /** Absent: those with which the cluster began. */
  readonly members?: LoggedMembers
}

/** Term and vote are always written as one record (Raft Figure 2, "persistent state"). */
export interface HardState {
  readonly term: number
  readonly votedFor: PeerId | null
}

export interface RaftOptions {
  readonly self: PeerId
  /** In force until the log names other members. No voters: this peer joins a cluster that runs. */
  readonly configuration: Configuration
  /**
   * The storage id of a peer that joined a running cluster. It takes part once its log names this disk: an earlier folder under
   * the same peer id may have made promises, which count until the removal of that one is committed.
   */
  readonly disk?: string | undefined
  readonly heartbeatMs: number
  /** The driver draws a random time at each reset. */
  readonly electionTimeoutMs: readonly [min: number, max: number]
  /** A follower relies on the promises of its leader down to this silence. Absent: it ignores them. */
  readonly leastSilenceMs?: number | undefined
  /** After the leader's death each follower waits at least so much longer than the one before it. */
  readonly rankStepMs: number
  /** In one append message. */
  readonly maxEntriesPerAppend: number
  /** Unanswered appends to one follower. */
  readonly maxInflightAppends: number
  /** False: the cluster is new, so votes need not protect a leader. @default true */
  readonly mayHaveLeader?: boolean
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

export type RaftMessage<Data> =
  /** `term`: the one that the candidate would campaign in. The request raises no term (Dissertation §9.6). */
  | {
      readonly type: 'pre-vote'
      readonly term: number
      readonly lastIndex: number
      readonly lastTerm: number
    }
  /** `term`: of the request if it is granted, or else the voter's own. */
  | {
      readonly type: 'pre-vote-reply'
      readonly term: number
      readonly granted: boolean
      /** The committed entry by which the candidate is not a member any more. */
      readonly removedBy?: LogBase
    }
  /**
   * `transfer`: the leader asked for this election (TimeoutNow), so sticky voters agree (Dissertation
   * §4.2.3).
   */
  | {
      readonly type: 'vote'
      readonly term: number
      readonly lastIndex: number
      readonly lastTerm: number
      readonly transfer: boolean
    }
  | { readonly type: 'vote-reply'; readonly term: number; readonly granted: boolean }
  | {
      readonly type: 'append'
      readonly term: number
      readonly previousIndex: number
      readonly previousTerm: number
      readonly entries: readonly Entry<Data>[]
      readonly commit: number
      /** The storage id of the receiver, if the members name it. */
      readonly disk?: string
    }
  | {
      readonly type: 'append-reply'
      readonly term: number
      /**
       * If accepted, everything up to here is durable and equal. If refused, the leader tries again at
       * `matchIndex` + 1.
       */
      readonly accepted: boolean
      readonly matchIndex: number
    }
  /**
   * `round` grows with each broadcast. The reply repeats it, which proves that the follower followed this
   * leader then.
   */
  | {
      readonly type: 'heartbeat'
      readonly term: number
      readonly commit: number
      readonly round: number
      /**
       * The order of succession, best first. A peer whose answers do not arrive is not in it, and so learns
       * that.
       */
      readonly successors: readonly PeerId[]
      /** When the next one comes, and which silence is suspicious. Absent: as configured. */
      readonly pulse?: HeartbeatPromise
      /** As in `append`. */
      readonly disk?: string
    }
  | {
      readonly type: 'heartbeat-reply'
      readonly term: number
      /** 0 in answer to an older term. */
      readonly round: number
      readonly lastIndex: number
    }
  | { readonly type: 'timeout-now'; readonly term: number }
  /** The snapshot up to (`index`, `lastTerm`) has arrived whole (Raft §7). */
  | {
      readonly type: 'snapshot'
      readonly term: number
      readonly index: number
      readonly lastTerm: number
      /** As in `SnapshotBase`. */
      readonly members?: LoggedMembers
      /** As in `append`. */
      readonly disk?: string
    }

export type RaftTimer =
  /** Follower and candidate: start an election. Leader: check its quorum. */
  | 'election'
  /** Leader: broadcast a heartbeat. */
  | 'heartbeat'
  /** After evidence of the leader's death: campaign, because the better successors did not. */
  | 'succession'
  /** Leader: give up a transfer. */
  | 'transfer'

export type RaftInput<Data> =
  /** Sent once, after the recovery. */
  | { readonly type: 'start' }
  | { readonly type: 'timer'; readonly timer: RaftTimer }
  | {
      readonly type: 'message'
      readonly from: PeerId
      /** The storage id of the sender. Absent: unknown. */
      readonly disk?: string | undefined
      readonly message: RaftMessage<Data>
    }
  /** All writes up to `sequence` are durable. */
  | { readonly type: 'persisted'; readonly sequence: number }
  | { readonly type: 'propose'; readonly data: readonly Data[] }
  /** The process of a peer seems to be dead. This may start an election, and does nothing else. */
  | { readonly type: 'evidence'; readonly peer: PeerId }
  /** The peer connected again, so it is alive. */
  | { readonly type: 'contact'; readonly peer: PeerId }
  /**
   * A linearizable read. `read-ready` follows once a majority has confirmed this leader (Dissertation §6.4).
   */
  | { readonly type: 'read'; readonly id: number }
  /** Leader: change the members, if `changeObstacle` finds nothing against it. */
  | { readonly type: 'change-members'; readonly members: Members }
  /** Leader: hand over to `to`, or to the best successor. */
  | { readonly type: 'transfer'; readonly to: PeerId | null }
  /** A snapshot covers the log up to `index`, which is applied here. */
  | { readonly type: 'compact'; readonly index: number }
  /**
   * A round trip and an fsync, as measured. Successors wait three times as long for each other, if that is
   * more than `rankStepMs`.
   */
  | { readonly type: 'pace'; readonly roundTripMs: number }
  /** Leader: how often to send heartbeats, from the next one on. */
  | { readonly type: 'tuning'; readonly tuning: HeartbeatTuning }
  /** For followers: no shorter silence of the leader is suspicious, whatever it promises. */
  | { readonly type: 'patience'; readonly leastMs: number }

/**
 * The driver carries these out in order:
 * 1. `persist`: it writes at once, and feeds `persisted` when this and all earlier writes are durable.
 * 2. `send`: with `after`, the message leaves only once that write is durable.
 * 3. `arm-timer`: it replaces the timer of that name, and draws the delay from the range. `election` and
 *    `succession` fire only after one poll phase, because messages of the leader may wait in a socket.
 * 4. `commit`: it applies the entries in order, each once.
 */
export type RaftEffect<Data> =
  | {
      readonly type: 'send'
      readonly to: PeerId
      readonly message: RaftMessage<Data>
      readonly after?: number
    }
  /** The entries replace everything from their first index on. */
  | {
      readonly type: 'persist'
      readonly sequence: number
      readonly hardState?: HardState
      /** Replaces all entries up to its index, and those behind it unless they follow in `entries`. */
      readonly snapshot?: SnapshotBase
      readonly entries?: readonly Entry<Data>[]
    }
  | { readonly type: 'arm-timer'; readonly timer: RaftTimer; readonly minMs: number; readonly maxMs: number }
  | { readonly type: 'cancel-timer'; readonly timer: RaftTimer }
  | { readonly type: 'commit'; readonly entries: readonly Entry<Data>[] }
  /** `to` lacks entries that are not in this log any more: it needs a snapshot, then a message of that type. */
  | { readonly type: 'send-snapshot'; readonly to: PeerId }
  /** The snapshot that has arrived takes the place of all that was applied. */
  | { readonly type: 'restore'; readonly base: LogBase }
  /** Others are the members, from an entry in this log on. */
  | { readonly type: 'members'; readonly members: LoggedMembers }
  /** This peer is not a member any more, and starts no more elections. */
  | { readonly type: 'removed' }
  /** The places of the proposed entries. They may still be lost with the leadership. */
  | { readonly type: 'appended'; readonly entries: readonly Entry<Data>[] }
  | { readonly type: 'proposal-refused'; readonly data: readonly Data[]; readonly leader: PeerId | null }
  /** On every change of role, term or known leader. */
  | { readonly type: 'became'; readonly role: Role; readonly term: number; readonly leader: PeerId | null }
  | { readonly type: 'read-ready'; readonly id: number; readonly index: number }
  | { readonly type: 'read-failed'; readonly id: number }
  | { readonly type: 'transfer-ended'; readonly outcome: 'done' | 'failed' }
