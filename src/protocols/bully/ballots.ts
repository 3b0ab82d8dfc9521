/** The ballots and epochs of one election. */
import type { Election } from './state.ts'
import type { Ballot, Freed } from './types.ts'

/** The largest number of sessions to remember for one election. Others end by silence. */
const FREED_MAX = 32

/**
 * The ballots that block another vote here, newest first: the known leader, this peer's own vote, and the votes that it
 * replaces. If it is unknown whether this peer's vote was won, the ballots before it still count.
 */
export function blocking({ leader, vote, won }: Election): Ballot[] {
  const ballots: Ballot[] = leader === null ? [] : [{ epoch: leader.epoch, stand: leader.stand }]
  if (vote !== null) {
    const past = vote.ballot.epoch > won ? vote.past : []
    for (const ballot of [vote.ballot, ...past])
      if (ballot.epoch >= won && ballot.epoch !== leader?.epoch) ballots.push(ballot)
  }
  return ballots.toSorted((left, right) => right.epoch - left.epoch)
}

/** Metadata may be larger than everything else, and is not needed for a blocking ballot. */
export function withoutMetadata({ epoch, stand }: Ballot): Ballot {
  return { epoch, stand: { ...stand, metadata: {} } }
}

/** This peer casts no vote in an epoch up to this one. */
export function promisedEpoch({ vote, won }: Election): number {
  return Math.max(vote?.ballot.epoch ?? 0, won)
}

export function noteWon(election: Election, epoch: number): void {
  election.won = Math.max(election.won, epoch)
  noteEpoch(election, epoch)
}

export function noteEpoch(election: Election, epoch: number): void {
  election.highest = Math.max(election.highest, epoch)
}

/**
 * Forgets the lowest epoch, because other peers report old releases again. The release of the last leader stays: its session may
 * live on, and would be taken for the leader forever.
 */
export function noteFreed({ freed, leader }: Election, { session, epoch }: Freed): void {
  if (epoch <= (freed.get(session) ?? 0)) return
  freed.set(session, epoch)
  if (freed.size <= FREED_MAX) return
  const others = [...freed].filter(([one]) => one !== leader?.stand.of.session)
  const [lowest] = others.reduce((left, right) => (right[1] < left[1] ? right : left))
  freed.delete(lowest)
}

export function freedIn({ freed }: Election): Freed[] {
  return [...freed].map(([session, epoch]) => ({ session, epoch }))
}
