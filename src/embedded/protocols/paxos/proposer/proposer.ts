/**
 * The proposer of PaxosLease, of which each session runs one. It campaigns for any number of instances, and one
 * keepalive renews all that the session owns. `src/embedded/protocols/paxos/README.md` describes the protocol.
 */
import type { PeerId } from '../../quorum/types.ts'
import { sent } from '../../support/holder.ts'
import type { Exclusivity, Instance, Metadata, PaxosReply } from '../types.ts'
import { giveUp, lose, onSought } from './leaving.ts'
import { onFree, onHeld, onRejected, onSuperseded } from './refusals.ts'
import { onReleased } from './releases.ts'
import { onAcknowledged, REPEATED_AT_ONCE } from './repair.ts'
import { ageRound, beginRound, endRejected, onPromise, proposeOf, refuse, repeatRound } from './rounds.ts'
import { createProposer, send, type Campaign, type Proposer, type ProposerEffect } from './state.ts'
import { isCurrent } from './support.ts'
import { onAccepted } from './winning.ts'

export { createProposer, type Proposer, type ProposerEffect }

/**
 * For how many heartbeats a former owner lets others go first. It would otherwise have an advantage, as the first to
 * know that the instance is free.
 */
const YIELDING_HEARTBEATS = 2
/** How many steps it delays a campaign that it starts within that time. */
const YIELDED_STEPS = 3

export interface Moment {
  /** The current time, by `clock.monotonicMs()`. */
  readonly now: number
  /** The session's deadline has passed. */
  readonly lapsed: boolean
}

export interface CampaignRequest {
  readonly instance: Instance
  readonly exclusivity: Exclusivity
  readonly priority: number
  readonly metadata: Metadata
}

/** Starts a campaign, replacing any earlier one for the instance. The first keepalive must have been sent. */
export function campaign(proposer: Proposer, request: CampaignRequest, now: number): ProposerEffect[] {
  proposer.now = now
  const { instance } = request
  const before = proposer.campaigns.get(instance)
  if (before !== undefined) giveUp(proposer, before)
  const begun: Campaign = {
    ...request,
    revision: 0,
    phase: 'waiting',
    token: 0,
    ballot: 0,
    highest: 0,
    outbidBy: 0,
    round: null,
    accepted: new Map(),
    blockedBy: new Set(),
    tries: 0,
    roundTripMs: 0,
    askedAt: now,
  }
  proposer.campaigns.set(instance, begun)
  const { stepMs } = proposer.options
  const minMs = YIELDED_STEPS * stepMs
  if (proposer.yielding.has(instance))
    proposer.effects.push({ type: 'arm', instance, minMs, maxMs: minMs + stepMs })
  else beginRound(proposer, begun)
  return takeEffects(proposer)
}

/** Releases an instance once its work has stopped, handing it to the candidate `to` if set. Results in `left`. */
export function leave(proposer: Proposer, instance: Instance, to: string | null = null): ProposerEffect[] {
  const campaigning = proposer.campaigns.get(instance)
  if (campaigning === undefined) return []
  if (campaigning.phase === 'held') proposer.yielding.set(instance, YIELDING_HEARTBEATS)
  giveUp(proposer, campaigning, to)
  return takeEffects(proposer)
}

/** Asks whether the candidate `to` is waiting. Results in a `sought` effect. */
export function seek(proposer: Proposer, instance: Instance, to: string): ProposerEffect[] {
  proposer.seeking.set(instance, { to, absent: new Map() })
  send(proposer, null, { type: 'seek', instance, to })
  return takeEffects(proposer)
}

/** Returns the revision that `proclaimed` will name, or null if the session does not own the instance. */
export function proclaim(
  proposer: Proposer,
  instance: Instance,
  metadata: Metadata,
): { readonly revision: number; readonly effects: ProposerEffect[] } | null {
  const owned = proposer.campaigns.get(instance)
  if (owned?.phase !== 'held') return null
  owned.metadata = metadata
  owned.revision += 1
  proposer.dirty.add(owned)
  send(proposer, null, proposeOf(proposer, owned))
  return { revision: owned.revision, effects: takeEffects(proposer) }
}

/**
 * Starts a step. If the deadline has passed, the session first loses all of its elections. Others may have led in the
 * meantime, and proposing again with a higher ballot could bring back a token below theirs.
 */
function enter(proposer: Proposer, { now, lapsed }: Moment): void {
  proposer.now = now
  if (!lapsed || proposer.held === 0) return
  for (const owned of [...proposer.campaigns.values()])
    if (owned.phase === 'held' && owned.instance.startsWith('e:')) lose(proposer, owned, 'expired')
}

function takeEffects(proposer: Proposer): ProposerEffect[] {
  const { effects } = proposer
  proposer.effects = []
  return effects
}

/** Handles the timer of an instance. */
export function wake(proposer: Proposer, instance: Instance, moment: Moment): ProposerEffect[] {
  enter(proposer, moment)
  const { options, effects } = proposer
  const campaigning = proposer.campaigns.get(instance)
  const { heartbeatMs } = options
  if (campaigning !== undefined && campaigning.round !== null) {
    if (!isQuiet(proposer)) endRejected(proposer, campaigning)
  } else if (campaigning !== undefined && campaigning.phase !== 'held') {
    if (isQuiet(proposer)) effects.push({ type: 'arm', instance, minMs: heartbeatMs, maxMs: 2 * heartbeatMs })
    else beginRound(proposer, campaigning)
  }
  return takeEffects(proposer)
}

/** Called once per heartbeat. `instant` was read before the call. */
export function beat<Instant>(
  proposer: Proposer<Instant>,
  { instant, ...moment }: Moment & { readonly instant: Instant },
): ProposerEffect[] {
  enter(proposer, moment)
  const { yielding, holder, options } = proposer
  for (const [instance, beats] of yielding) {
    if (beats > 1) yielding.set(instance, beats - 1)
    else yielding.delete(instance)
  }
  if (maySend(proposer)) {
    const sequence = holder.lastSequence + 1
    sent(holder, sequence, instant)
    send(proposer, null, { type: 'keepalive', sequence, leaseMs: options.leaseMs })
    repeatRounds(proposer)
    for (const [instance, { to }] of proposer.seeking) send(proposer, null, { type: 'seek', instance, to })
  }
  return takeEffects(proposer)
}

function repeatRounds(proposer: Proposer): void {
  let budget = REPEATED_AT_ONCE
  for (const campaigning of proposer.campaigns.values()) {
    if (campaigning.round === null) continue
    ageRound(proposer, campaigning)
    // For an owned instance, `repair` repeats phase 2. Phase 1 is repeated here, in case a request was lost.
    if (campaigning.phase === 'held' && campaigning.round?.stage !== 'prepare') continue
    repeatRound(proposer, campaigning)
    if (--budget === 0) return
  }
}

/**
 * Whether a keepalive may be sent. After a lease without answers from a majority, the session leads nothing, but
 * keepalives that still reach the acceptors would keep everyone else from leading. It therefore stays quiet until it
 * has expired everywhere, and then tries again.
 */
function maySend(proposer: Proposer): boolean {
  if (isQuiet(proposer)) return false
  const { unansweredMax, quietMs } = proposer.options
  proposer.unanswered += 1
  if (proposer.unanswered <= unansweredMax + 1) return true
  proposer.unanswered = 0
  proposer.quietUntil = proposer.now + quietMs
  return false
}

function isQuiet({ now, quietUntil }: Proposer): boolean {
  return now < quietUntil
}

/** Handles a reply or notification from an acceptor. */
export function received(
  proposer: Proposer,
  from: PeerId,
  reply: PaxosReply,
  moment: Moment,
): ProposerEffect[] {
  enter(proposer, moment)
  if (!('tie' in reply) || isCurrent(proposer, from, reply)) onReply(proposer, from, reply)
  return takeEffects(proposer)
}

function onReply(proposer: Proposer, from: PeerId, reply: PaxosReply): void {
  switch (reply.type) {
    case 'keepalive-ack':
      return onAcknowledged(proposer, from, reply)
    case 'accepted':
      return onAccepted(proposer, from, reply)
    case 'promise':
      if (!isQuiet(proposer)) onPromise(proposer, from, reply)
      return
    case 'rejected':
      return onRejected(proposer, from, reply)
    case 'superseded':
      return onSuperseded(proposer, reply)
    case 'unsure': {
      const campaigning = proposer.campaigns.get(reply.instance)
      if (campaigning !== undefined) refuse(proposer, campaigning, from, { ...reply, is: 'unsure' })
      return
    }
    case 'held':
      return onHeld(proposer, from, reply)
    case 'free':
      return onFree(proposer, from, reply)
    case 'released':
      return onReleased(proposer, from, reply)
    case 'sought':
      return onSought(proposer, from, reply)
    case 'state':
    case 'closed':
      // Observers and the caller that closes the session handle these.
      return
    default:
      reply satisfies never
  }
}
