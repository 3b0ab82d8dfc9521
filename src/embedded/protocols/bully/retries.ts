/** How a round ends without a win, and how long the candidate waits before the next one. */
import { grantorSilenceMs } from '../../../lease/deadline.ts'
import { hasMajorityWithout } from '../quorum/majority.ts'
import { silentSince } from '../support/voter.ts'
import { free } from './announcing.ts'
import { betterThan } from './ranking.ts'
import { isAway, type Bully, type Election, type LocalCandidate, type Round } from './state.ts'
import { holderOf } from './views.ts'

export function contestedMs({ options }: Bully): number {
  return 2 * options.heartbeatMs + slotOf(options) * options.rankStepMs
}

/** Returns this peer's unique index, which makes two candidates that failed together retry at different times. */
function slotOf({ voters, self }: Bully['options']): number {
  return voters.indexOf(self)
}

export function wait(bully: Bully, election: Election, local: LocalCandidate, ms: number): void {
  election.round = newRound(election, local, { phase: 'waiting', dueAt: bully.now + ms })
}

export function newRound(
  { rounds }: Election,
  { candidate }: LocalCandidate,
  begun: Pick<Round, 'phase' | 'dueAt'>,
): Round {
  return {
    ...begun,
    session: candidate.of.session,
    repeats: 0,
    number: rounds,
    answers: new Map(),
    epoch: 0,
    votes: new Map(),
  }
}

/** Ends the round. If votes were requested, all peers learn that the candidate did not win that epoch. */
export function giveUp(bully: Bully, election: Election): void {
  const { round } = election
  election.round = null
  if (round?.phase === 'voting') free(bully, election, { session: round.session, epoch: round.epoch })
}

/**
 * True if the vote is split and only voters that are away could still decide it. Waiting for them would block the rival
 * too, whereas giving up is always safe.
 */
export function isStalemate(bully: Bully, { votes }: Round): boolean {
  const { voters } = bully.options
  const refused = voters.filter((peer) => votes.get(peer) === false)
  if (refused.length === 0) return false
  const away = voters.filter((peer) => !votes.has(peer) && isAway(bully, peer))
  return !hasMajorityWithout([...refused, ...away], bully.configuration)
}

/**
 * Schedules a retry after a lost vote. The first is staggered by rank, because the others would defer to the best
 * candidate anyway. Later ones are staggered by slot, in case the peers disagree about ranks.
 */
export function fail(bully: Bully, election: Election, local: LocalCandidate): void {
  giveUp(bully, election)
  const { options } = bully
  const { vacancy } = election
  vacancy.failures += 1
  const ahead = vacancy.failures === 1 ? betterThan(bully, election, local.candidate).length : slotOf(options)
  wait(bully, election, local, options.rankStepMs * (1 + ahead) * 2 ** Math.min(vacancy.failures, 4))
}

/** Gives a better candidate the time that it needs to win. */
export function defer(bully: Bully, election: Election, local: LocalCandidate): void {
  election.vacancy.deferrals += 1
  const { rankStepMs, heartbeatMs, bounds } = bully.options
  const holder = holderOf(bully, election)
  let clearMs = 0
  if (holder !== null && holder.stand.exclusivity === 'time') {
    const { session, leaseMs } = holder.stand.of
    const since = silentSince(bully.voter, session) ?? bully.now
    clearMs = Math.max(0, since + grantorSilenceMs(leaseMs, bounds) - bully.now)
  }
  const ahead = Math.max(1, betterThan(bully, election, local.candidate).length)
  const heartbeats = 2 + bully.pacing.queueHeartbeats
  wait(bully, election, local, clearMs + heartbeats * heartbeatMs + ahead * rankStepMs)
}
