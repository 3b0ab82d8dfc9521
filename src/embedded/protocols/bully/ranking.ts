/** The order of the candidates. It is only a hint, and no vote depends on it. */
import { isSuppressed } from './damping.ts'
import { compareRanks } from './rank.ts'
import { isOver, isSilent } from './sessions.ts'
import type { Bully, Election } from './state.ts'
import type { Candidate } from './types.ts'
import { isFreed } from './views.ts'

/** Positive if `left` goes first. */
export function compareCandidates(
  bully: Bully,
  election: Election,
  left: Candidate,
  right: Candidate,
): number {
  const difference = classOf(bully, election, left) - classOf(bully, election, right)
  if (difference !== 0) return difference
  return compareRanks(
    { priority: left.priority, id: left.of.id },
    { priority: right.priority, id: right.of.id },
  )
}

function classOf(bully: Bully, election: Election, candidate: Candidate): number {
  const { id, session } = candidate.of
  if (id === successorOf(bully, election)?.id) return 2
  if (hasResigned(election, candidate)) return 0
  // A peer that was paused may wrongly count its own candidates as flapping, so only other peers suppress them.
  return isSuppressed(bully.damping, id, bully.now) && !bully.local.has(session) ? 0 : 1
}

/** The successor that the last leader named, for as long as the others let it go first. */
export function successorOf({ now }: Bully, { vacancy: { successor } }: Election) {
  return successor !== null && now < successor.until ? successor : null
}

/**
 * Whether this session was the last leader and has resigned. It then ranks last, or the highest candidate's `resign()`
 * would have no effect.
 */
function hasResigned({ leader, won, freed }: Election, { of }: Candidate): boolean {
  if (leader === null || leader.epoch < won || leader.stand.of.session !== of.session) return false
  return (freed.get(of.session) ?? 0) >= leader.epoch
}

/** The candidates that go before this one, the best first. Only those with which this peer is in contact count. */
export function betterThan(bully: Bully, election: Election, candidate: Candidate): Candidate[] {
  const { leader, candidates } = election
  const leads = leader === null || isFreed(bully, election, leader) ? null : leader.stand.of.session
  return [...candidates.values()]
    .filter(({ of: { session } }) => session !== candidate.of.session && session !== leads)
    .filter(({ of: { session } }) => !isSilent(bully, session) && !isOver(bully, session))
    .filter((other) => compareCandidates(bully, election, other, candidate) > 0)
    .toSorted((left, right) => compareCandidates(bully, election, right, left))
}
