/** Decides which voters a Raft leader replaces, and when it must not change them. */
import { voteResult } from '../../protocols/quorum/majority.ts'
import type { Configuration, PeerId } from '../../protocols/quorum/types.ts'

/** A voter is replaced after this much silence, or immediately if it has left for good. */
export const DEAD_AFTER_MS = 10_000

export interface WantedVoters {
  readonly count: number
  /** The only peers that may vote, if the list is fixed. If absent, every peer may. */
  readonly names?: readonly string[]
}

export interface MemberHealth {
  /** The id of the peer, whatever disk it has. */
  readonly name: string
  /** When the leader received its last message, by `clock.monotonicMs()`. */
  readonly heardAt: number
  /** The peer has answered this leader within the last two heartbeats. */
  readonly isAnswering: boolean
  /** The peer has announced that it stops, or its disk is lost. */
  readonly isLeaving: boolean
  /** The log of the peer is as long as the leader's. */
  readonly hasCaughtUp: boolean
}

export interface ClusterHealth {
  /** The leader. */
  readonly self: PeerId
  /** All voters and learners, the leader included. */
  readonly members: ReadonlyMap<PeerId, MemberHealth>
}

export type MemberChange =
  | { readonly type: 'change-voters'; readonly voters: readonly PeerId[] }
  /** The leader itself is to be replaced, so it hands over to a voter that stays, which then makes the change. */
  | { readonly type: 'hand-over'; readonly to: PeerId | null }

/** Returns the next change, or null if none is needed or possible yet. */
export function nextChange(
  { voters, outgoing }: Configuration,
  wanted: WantedVoters,
  health: ClusterHealth,
  now: number,
): MemberChange | null {
  if (outgoing !== undefined) return null
  const next = bestVoters(voters, wanted, health, now)
  const isChanged = next.length !== voters.length || next.some((peer) => !voters.includes(peer))
  // Without both majorities, the change could neither be completed nor undone.
  if (!isChanged || !isReachable({ voters: next, outgoing: voters }, health)) return null
  if (next.includes(health.self)) return { type: 'change-voters', voters: next }
  return {
    type: 'hand-over',
    to: next.find((peer) => voters.includes(peer) && isFresh(peer, health)) ?? null,
  }
}

/** Keeps healthy voters and replaces the others with spare members, as far as there are enough spares. */
function bestVoters(
  voters: readonly PeerId[],
  { count, names }: WantedVoters,
  { self, members }: ClusterHealth,
  now: number,
): PeerId[] {
  const mayVote = (peer: PeerId): boolean => {
    const member = members.get(peer)
    if (member === undefined || member.isLeaving || names?.includes(member.name) === false) return false
    return peer === self || now - member.heardAt < DEAD_AFTER_MS
  }
  const healthy = voters.filter(mayVote).toSorted((a, b) => Number(b === self) - Number(a === self))
  const spares = [...members.keys()].filter(
    (peer) => !voters.includes(peer) && mayVote(peer) && members.get(peer)?.hasCaughtUp === true,
  )
  // Voters that are no longer wanted are replaced first.
  const isWanted = (peer: PeerId): boolean => names?.includes(members.get(peer)?.name ?? peer) !== false
  const others = voters
    .filter((peer) => !healthy.includes(peer))
    .toSorted((a, b) => Number(isWanted(b)) - Number(isWanted(a)))
  return [...healthy, ...spares, ...others].slice(0, count)
}

function isReachable(configuration: Configuration, health: ClusterHealth): boolean {
  const fresh = [...health.members.keys()].filter((peer) => isFresh(peer, health))
  return voteResult(configuration, new Map(fresh.map((peer) => [peer, true]))) === 'won'
}

function isFresh(peer: PeerId, { self, members }: ClusterHealth): boolean {
  return peer === self || members.get(peer)?.isAnswering === true
}
