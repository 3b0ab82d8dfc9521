/** The options of `Membership`, and its calls to the peer. */
import type { ClockBounds } from '../../lease/deadline.ts'
import type { Configuration, PeerId } from '../../protocols/quorum/types.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Random } from '../../seams/random.ts'
import type { Founding, Leaderships, LeftCluster, ShownMembership } from '../wire/founding.ts'

export interface FoundingOptions {
  /** The lease of sessions that do not name another one. */
  readonly leaseMs: number
  readonly bounds: ClockBounds
  readonly random: Random
  /**
   * The peers with which the cluster began. Only these found it anew. Empty: this process does not know them, and only joins.
   * @default all peers
   */
  readonly firstPeers?: readonly PeerId[] | undefined
}

export interface MembershipOptions extends FoundingOptions {
  readonly self: PeerId
  /** Where this peer listens. */
  readonly address?: string | undefined
  /** A list that may change. */
  readonly peers: readonly PeerId[]
  readonly storageId: string
  /** Null: the peer has no data. */
  readonly founding: Founding | null
  /** The leaderships of the cluster that this process has just left. */
  readonly left: LeftCluster | null
  readonly clock: Clock
}

export interface MembershipEvents {
  /** Write the founding to the disk, and then call `joined`. */
  join(founding: Founding, replaces: boolean): void
  /** Show the changed handshake to the other peers at once. */
  show(): void
  /** Forget everything, and begin as a peer without data. */
  startOver(reason: string): void
  /** The leaderships in the cluster of a member. */
  leaderships(): Leaderships
  isConnected(peer: PeerId): boolean
  /** The voters of the cluster. Absent: all peers. */
  configuration?(): Configuration | undefined
  /** This peer was let in, and its log does not say so yet. */
  isJoining?(): boolean
  /** Where the peers are today, if the members have changed. */
  movedPeers?(): Readonly<Record<PeerId, string>> | undefined
  /** The entry of the log that last changed the members. */
  changedAt?(): ShownMembership['changedAt']
  /** These are peers, too. */
  meet?(peers: Readonly<Record<PeerId, string>>): void
  /** An operator has removed this peer from the cluster. */
  isRemoved?(): boolean
  /** An operator has removed this peer, and the newest set of voters lacks it. */
  hasLeft?(): boolean
  /**
   * The engine lets a peer without data in, which may be a member that lost its folder. `isKnown`: this peer remembers
   * an earlier folder of it. Absent: the engine never does so.
   */
  replaces?(isKnown: boolean): boolean
  /** False: members lost their folders, so a peer that this one does not remember may have voted. @default true */
  remembersVoters?(): boolean
  /** The newest voters name this folder of a peer that was let in, also during the joint change. */
  hasVote?(peer: PeerId, storageId: string): boolean
  /** The engine does not count this folder, because another one has replaced it. */
  isOutdated?(peer: PeerId, storageId: string): boolean
}
