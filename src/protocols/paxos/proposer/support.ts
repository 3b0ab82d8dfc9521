/** Tracks the acceptors on which the session's deadline relies: those that have accepted everything that it owns. */
import type { PeerId } from '../../quorum/types.ts'
import { acknowledged } from '../../support/holder.ts'
import type { PaxosReply, SupportEpoch } from '../types.ts'
import { askAgain, beginRound } from './rounds.ts'
import type { AcceptorView, Proposer } from './state.ts'

/** False for an answer of an earlier support epoch, which does not show the present state of the acceptor. */
export function isCurrent(proposer: Proposer, from: PeerId, reply: PaxosReply & SupportEpoch): boolean {
  const { acceptors, campaigns, held } = proposer
  const { life, tie } = reply
  const view = acceptors.get(from)
  if (view !== undefined && life < view.life && !isNewDisk(view, reply)) return false
  if (view?.life === life && tie < view.tie) return false
  if (view?.life === life && view.tie === tie) return true
  const acknowledgedBefore = view?.acknowledged ?? 0
  acceptors.set(from, { life, tie, news: 0, newest: 0, acknowledged: acknowledgedBefore, missing: held })
  for (const campaign of campaigns.values()) {
    campaign.accepted.delete(from)
    if (view === undefined) continue
    // The acceptor may also have lost the session's place in the queue, or news of the last epoch.
    if (campaign.phase === 'waiting') beginRound(proposer, campaign)
    else askAgain(proposer, campaign, from)
  }
  return true
}

/**
 * A new disk takes its first `life` from the clock, so that number may fall. Such an acceptor answers newer keepalives.
 * If it is only a late answer of an earlier life, the deadline rests on nothing that this life did not promise.
 */
function isNewDisk({ acknowledged }: AcceptorView, reply: PaxosReply): boolean {
  return reply.type === 'keepalive-ack' && reply.sequence > acknowledged
}

export function countOn(proposer: Proposer, from: PeerId, view: AcceptorView, sequence: number): void {
  view.acknowledged = Math.max(view.acknowledged, sequence)
  if (view.missing > 0) return
  const ack = { voter: from, voterIncarnation: view.life, epoch: 1, sequence: view.acknowledged }
  if (!acknowledged(proposer.holder, ack)) return
  proposer.unanswered = 0
  proposer.quietUntil = -Infinity
  proposer.effects.push({ type: 'renewed' })
}
