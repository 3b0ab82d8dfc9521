/** Counts what the acceptors have accepted, and decides when that is a win. */
import { quorumIndex, voteResult } from '../../quorum/majority.ts'
import type { PeerId } from '../../quorum/types.ts'
import type { Reply } from '../types.ts'
import type { Campaign, Proposer } from './state.ts'
import { countOn } from './support.ts'

export function onAccepted(proposer: Proposer, from: PeerId, reply: Reply<'accepted'>): void {
  const { instance, ballot, revision, sequence } = reply
  const campaign = proposer.campaigns.get(instance)
  const view = proposer.acceptors.get(from)
  if (campaign === undefined || view === undefined) return
  // The answer belongs to an earlier acquisition, or to a round that was given up.
  if (campaign.token === 0 || ballot < campaign.token || ballot > campaign.ballot) return
  const before = campaign.accepted.get(from)
  campaign.accepted.set(from, Math.max(before ?? 0, revision))
  campaign.blockedBy.delete(from)
  if (campaign.phase === 'held') {
    if (before === undefined) view.missing -= 1
    endRoundIfDone(proposer, campaign)
    if (revision > (before ?? -1)) emitProclaimed(proposer, campaign, revision)
  }
  if (sequence <= proposer.holder.lastSequence) countOn(proposer, from, view, sequence)
  winIfDue(proposer, campaign)
}

export function winIfDue(proposer: Proposer, campaign: Campaign): void {
  if (!proposer.proposing.has(campaign) || !isWon(proposer, campaign)) return
  const { instance, token } = campaign
  proposer.proposing.delete(campaign)
  campaign.phase = 'held'
  campaign.round = null
  campaign.tries = 0
  proposer.held += 1
  for (const [peer, view] of proposer.acceptors) if (!campaign.accepted.has(peer)) view.missing += 1
  proposer.effects.push({ type: 'disarm', instance }, { type: 'won', instance, token })
}

/**
 * The instance will share the session's deadline, so the majority that accepted it must have acknowledged keepalives at
 * least as new as any that the deadline already relies on from the other acceptors. The majority's own answers are not
 * compared with each other: with answers slower than a heartbeat, a near acceptor would always be ahead of the rest.
 */
function isWon({ options, holder, acceptors }: Proposer, { accepted }: Campaign): boolean {
  if (holder.supported === null) return false
  let counted = 0
  for (const [peer, sequence] of holder.acknowledged)
    if (!accepted.has(peer)) counted = Math.max(counted, sequence)
  const support = quorumIndex(options.configuration, (peer) =>
    accepted.has(peer) ? (acceptors.get(peer)?.acknowledged ?? 0) : 0,
  )
  return support > 0 && support >= counted
}

/** Ends the round once a majority has accepted. `repair` takes care of the remaining acceptors. */
function endRoundIfDone({ options }: Proposer, campaign: Campaign): void {
  if (campaign.round?.stage !== 'propose') return
  const votes = new Map([...campaign.accepted.keys()].map((peer) => [peer, true]))
  if (voteResult(options.configuration, votes) !== 'won') return
  campaign.round = null
  campaign.tries = 0
}

function emitProclaimed(proposer: Proposer, campaign: Campaign, accepted: number): void {
  const { instance, revision } = campaign
  const { configuration } = proposer.options
  if (accepted < revision) return
  const votes = new Map(
    [...campaign.accepted].flatMap(([peer, at]) => (at >= revision ? [[peer, true]] : [])),
  )
  if (voteResult(configuration, votes) === 'won')
    proposer.effects.push({ type: 'proclaimed', instance, revision })
  if (configuration.voters.every((peer) => votes.has(peer))) proposer.dirty.delete(campaign)
}
