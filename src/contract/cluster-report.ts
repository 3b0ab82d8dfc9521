/** What `Backend.reportCluster` answers. `mandate status --json` prints these fields, so they are a public format. */
import type { ListOptions } from './election-list.ts'
import type { LeaderJson } from './leader-json.ts'

export interface ClusterRequest extends Omit<ListOptions, 'prefix'> {
  /** With `quorum`, the first answer that has a quorum is enough, so that a slow peer causes no delay. @default 'all' */
  readonly waitsFor?: 'all' | 'quorum'
}

export interface ClusterReport extends ReportedElections {
  readonly engine: string
  readonly cluster: ClusterState
  /** One line that says which peers are missing for a quorum. Undefined if there is a quorum. */
  readonly noQuorum: string | undefined
}

export interface ReportedElections {
  readonly elections: readonly ElectionReport[]
  /** The elections that have a memo. */
  readonly memos: readonly string[]
  /** Whether the list was truncated. */
  readonly hasMore: boolean
}

export interface ElectionReport {
  readonly name: string
  readonly state: 'led' | 'vacant' | 'unknown'
  /** If the state is unknown, this is the last leader that a peer has heard of. */
  readonly leader: LeaderJson | null
  /** `none` stands for an advisory election, which has one row for each partition's leader. */
  readonly exclusivity: 'time' | 'token' | 'none'
  readonly heldMs: number | null
  readonly expiresInMs: number | null
  readonly waiting: readonly { readonly id: string; readonly priority: number }[]
  readonly lastReason: string | null
  /** The leader that a Kubernetes Lease still names, although it has stopped renewing. */
  readonly deadLeader?: string
  /** True if the leader may not work yet, because a database may have lost data. */
  readonly isHeldBack?: boolean
}

export interface ClusterState {
  readonly id: string
  readonly leader: string | null
  readonly term: string
  readonly quorum: { readonly size: number; readonly reachable: number; readonly ok: boolean }
  readonly peers: readonly PeerReport[]
  /** Why no further peer should be stopped, with one line per peer. Empty if any peer can be spared. */
  readonly missing: readonly string[]
  /** If several clusters have this name, the replicas that bootstrapped each of them, newest cluster first. */
  readonly rivals: readonly (readonly string[])[]
}

export interface PeerReport {
  readonly id: string
  readonly address: string
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner' | 'unknown'
  readonly voter: boolean
  readonly reachable: boolean
  readonly lastHeardMs: number | null
  readonly term: string | null
  readonly appliedIndex: string | null
  readonly version: string | null
  /** Why the peer did not answer, why another peer cannot reach it, or what is wrong with its peer list, certificate or log. */
  readonly problem: string | null
  readonly logBytes: number | null
  /** A Raft leader refuses new candidates if its log is larger than this. Null if the log has no limit. */
  readonly logBytesMax: number | null
  /** How long the peer's latest log write took. Null if there has been none, or if the peer did not answer. */
  readonly lastWriteMs: number | null
}
