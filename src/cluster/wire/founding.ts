/** The beginning of a cluster, as peers store it and show it to each other (`membership.ts`). */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { LogBase } from '../../protocols/raft/types.ts'

export interface Founding {
  /** Random. Empty for a cluster that began with a version without foundings. */
  readonly id: string
  /** Every token of this cluster is above it, and every token of an earlier one is not. */
  readonly tokenFloor: number
  /** The peers that founded the cluster, with the storage id of each. */
  readonly members: Readonly<Record<PeerId, string>>
}

/** Folders of a version without foundings are members of this one. */
export const originalFounding: Founding = { id: '', tokenFloor: 0, members: {} }

/**
 * True if the cluster started over after `earlier`: a founder has another folder in `later`. Two foundings of one slow start
 * name the same folders.
 */
export function supersedes(later: Founding | null, earlier: Founding | null): boolean {
  if (later === null || earlier === null || later.tokenFloor <= earlier.tokenFloor) return false
  if (earlier.id === originalFounding.id) return true
  return Object.entries(later.members).some(([peer, folder]) => (earlier.members[peer] ?? folder) !== folder)
}

/** The leaderships in a cluster, as one peer knows them. */
export interface Leaderships {
  /** No token of the cluster is above it. */
  readonly highestToken: number
  readonly longestLeaseMs: number
}

/** What a process remembers of the cluster that it has just left. */
export interface LeftCluster extends Leaderships {
  /** A majority may work without most of the first peers. */
  readonly hasOtherMembers: boolean
}

/**
 * The highest token with which a cluster may begin. The clock, in microseconds, reaches it in 2077. Above it, 2^50
 * tokens remain.
 */
export const highestStart = 3 * 2 ** 50
/** A day. Every engine refuses longer leases. */
const LEASE_MAX_MS = 86_400_000

/**
 * Limits the values of a peer that may be wrong. Otherwise it could prevent a cluster from beginning, or leave it
 * without tokens.
 */
export function credible<T extends Leaderships>(shown: T): T {
  return {
    ...shown,
    highestToken: Math.min(shown.highestToken, highestStart),
    longestLeaseMs: Math.min(shown.longestLeaseMs, LEASE_MAX_MS),
  }
}

/** The part of a handshake about the cluster of a peer. */
export interface ShownMembership extends Leaderships {
  /** Null: the peer has no data. */
  readonly founding: Founding | null
  /** The peer has no data, and every lease that it may have supported is over. */
  readonly isReady: boolean
  /** Where a member listens, for peers whose list leaves it out. */
  readonly address?: string | undefined
  /** Of a member whose cluster has other members than it began with: id → address. */
  readonly peers?: Readonly<Record<PeerId, string>>
  /** With `peers`: the entry of the log that last changed the members. */
  readonly changedAt?: LogBase | undefined
  /** The other peer has lost an earlier folder, and can be replaced without another founding. */
  readonly replaces?: boolean
  /** The cluster that this peer proposes to found. It takes part itself only after another peer does. */
  readonly proposal: Founding | null
}

/** Used for a peer of a version without foundings. */
export const shownByOldVersion: ShownMembership = {
  founding: originalFounding,
  isReady: false,
  proposal: null,
  highestToken: 0,
  longestLeaseMs: 0,
}
