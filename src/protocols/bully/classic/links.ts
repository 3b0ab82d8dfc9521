/**
 * A peer is linked while both directions work, within one lease. A message that was long under way proves nothing,
 * because its echo is as old as itself.
 */
import { grantorSilenceMs } from '../../../lease/deadline.ts'
import type { Classic, Contact, Election } from './state.ts'
import type { Stamp } from './types.ts'

/** An echo is older than its message by a heartbeat and a round trip. */
const ECHO_HEARTBEATS = 2

/** False: the message is of an earlier process of that peer, and must be ignored. */
export function noteStamp(classic: Classic, contact: Contact, stamp: Stamp): boolean {
  if (stamp.incarnation < contact.incarnation && !hasOutlived(classic, contact, stamp)) return false
  if (stamp.incarnation !== contact.incarnation) noteRestart(classic, contact, stamp.incarnation)
  contact.receivedAt = classic.now
  contact.stampedAt = Math.max(contact.stampedAt ?? -Infinity, stamp.at)
  const { echo } = stamp
  if (echo?.incarnation === classic.options.incarnation && echo.at <= classic.now && echo.at > contact.deadAt)
    contact.echoedAt = Math.max(contact.echoedAt, echo.at)
  return true
}

/**
 * True if the sender ran after the last message of the known process. A process with a lower number may be the later
 * one, because each folder counts its own starts.
 */
function hasOutlived({ options }: Classic, { receivedAt, deadAt }: Contact, { echo }: Stamp): boolean {
  return echo?.incarnation === options.incarnation && echo.at > Math.max(receivedAt, deadAt)
}

/** The new process has none of the leaderships of the earlier one. */
function noteRestart(classic: Classic, contact: Contact, incarnation: number): void {
  contact.incarnation = incarnation
  contact.stampedAt = null
  contact.echoedAt = -Infinity
  contact.leaseMs = 0
  contact.known = 0
  contact.parts = null
  contact.confirmed = 0
  for (const election of classic.elections.values()) {
    election.candidates.delete(contact.peer)
    if (election.claims.delete(contact.peer)) classic.changed.add(election)
  }
}

/** A peer that is alive after all proves it by an echo of a message that is sent from now on. */
export function noteDeath(classic: Classic, contact: Contact): void {
  contact.deadAt = classic.now
  contact.receivedAt = -Infinity
  contact.echoedAt = -Infinity
  for (const { candidates } of classic.elections.values()) candidates.delete(contact.peer)
  updateLink(classic, contact)
}

/** True for a dead peer, whose answers are not awaited. */
export function isDead({ deadAt, receivedAt }: Contact): boolean {
  return deadAt > receivedAt
}

/** True for a peer that will probably not answer, although there is no evidence of its death. */
export function isSilent({ isLinked, missedAt, receivedAt }: Contact): boolean {
  return !isLinked && missedAt > receivedAt
}

/** When the link ends if no message comes. */
export function linkedUntil({ options }: Classic, { leaseMs, receivedAt, echoedAt }: Contact): number {
  const silenceMs = grantorSilenceMs(Math.max(options.leaseMs, leaseMs), options.bounds)
  return Math.min(receivedAt + silenceMs, echoedAt + silenceMs + ECHO_HEARTBEATS * options.heartbeatMs)
}

export function updateLink(classic: Classic, contact: Contact): void {
  const isLinked = classic.now < linkedUntil(classic, contact)
  if (isLinked === contact.isLinked) return
  contact.isLinked = isLinked
  for (const election of classic.elections.values())
    if (election.claims.has(contact.peer)) classic.changed.add(election)
}

/** Another peer claimed to lead within its lease. It may not receive messages of this peer, but it has not stopped. */
export function isContested({ contacts, now }: Classic, { claims }: Election): boolean {
  for (const [peer, { reign }] of claims) {
    const receivedAt = contacts.get(peer)?.receivedAt ?? -Infinity
    if (reign !== null && now - receivedAt < reign.stand.leaseMs) return true
  }
  return false
}
