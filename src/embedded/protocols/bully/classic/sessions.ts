/** The sessions of this process: how they open, stay alive and end. */
import type { SessionKey } from '../../support/types.ts'
import { beat } from './announcing.ts'
import { isDead } from './links.ts'
import { release } from './requests.ts'
import { repeatMs, send, sendToAll, emit, type Classic, type Contact, type LocalSession } from './state.ts'
import type { Body, Request } from './types.ts'

/** How long a new session waits for peers to report a clash of candidate ids. Their links may not be open yet. */
const OPENING_HEARTBEATS = 6

export function open(classic: Classic, { session, id, leaseMs }: Request<'open'>): void {
  const { now, sessions, contacts, options } = classic
  const missing = new Set([...contacts.values()].flatMap((one) => (isDead(one) ? [] : [one.peer])))
  const dueAt = now + OPENING_HEARTBEATS * options.heartbeatMs
  const isInUse = [...sessions.values()].some((other) => other.id === id && other.session !== session)
  const opening = { missing, dueAt, repeatAt: now + repeatMs(classic) }
  sessions.set(session, { session, id, leaseMs, opening, heardAt: now })
  if (isInUse) return refuse(classic, session)
  sendToAll(classic, { type: 'claim', session, id })
  openIfFree(classic, session)
}

function openIfFree(classic: Classic, session: SessionKey): void {
  const local = classic.sessions.get(session)
  if (local === undefined || local.opening === null) return
  if (local.opening.missing.size > 0 && classic.now < local.opening.dueAt) return
  local.opening = null
  local.heardAt = classic.now
  emit(classic, session, { type: 'opened' })
}

function refuse(classic: Classic, session: SessionKey): void {
  emit(classic, session, { type: 'duplicate' })
  classic.sessions.delete(session)
}

export function onClaim(classic: Classic, { peer }: Contact, { session, id }: Body<'claim'>): void {
  // If two sessions open at the same time, the lower key wins, so that all peers pick the same one.
  const isInUse = [...classic.sessions.values()].some(
    (own) => own.id === id && (own.opening === null || own.session < session),
  )
  send(classic, peer, { type: 'claimed', session, isFree: !isInUse })
}

export function onClaimed(classic: Classic, { peer }: Contact, { session, isFree }: Body<'claimed'>): void {
  const opening = classic.sessions.get(session)?.opening
  if (opening == null) return
  if (!isFree) return refuse(classic, session)
  opening.missing.delete(peer)
  openIfFree(classic, session)
}

export function onKeepalive(classic: Classic, { session }: Request<'keepalive'>): void {
  const local = classic.sessions.get(session)
  if (local === undefined || classic.now >= expiresAt(local)) return
  local.heardAt = classic.now
  const leads = [...classic.elections.values()].some(({ own }) => own?.stand.session === session)
  if (leads) beat(classic)
}

/** The session's own clock is at least as strict, so its leaderships have expired by then. */
function expiresAt({ heardAt, leaseMs }: LocalSession): number {
  return heardAt + leaseMs
}

/** Returns when the session's timer is next due. */
export function sessionDueAt(local: LocalSession): number {
  const { opening } = local
  return opening === null ? expiresAt(local) : Math.min(opening.dueAt, opening.repeatAt)
}

export function onSessionsDue(classic: Classic): void {
  for (const local of [...classic.sessions.values()]) {
    const { session, id, opening } = local
    if (classic.now < sessionDueAt(local)) continue
    if (opening === null) {
      emit(classic, session, { type: 'over' })
      close(classic, session)
      continue
    }
    openIfFree(classic, session)
    if (local.opening === null) continue
    opening.repeatAt = classic.now + repeatMs(classic)
    for (const peer of opening.missing) send(classic, peer, { type: 'claim', session, id })
  }
}

export function close(classic: Classic, session: SessionKey): void {
  for (const election of classic.elections.values()) release(classic, election, session)
  classic.sessions.delete(session)
}

/** An operator reports that the session's process is dead. All peers are notified. */
export function end(classic: Classic, session: SessionKey): void {
  close(classic, session)
  for (const election of classic.elections.values()) {
    for (const candidates of election.candidates.values()) candidates.delete(session)
    for (const [peer, { reign, revision }] of election.claims) {
      if (reign?.stand.session !== session) continue
      election.claims.set(peer, { reign: null, revision })
      classic.changed.add(election)
    }
  }
}

/** True if this peer knows of the session, and not of its end. */
export function knows({ sessions, elections }: Classic, session: SessionKey): boolean {
  return (
    sessions.has(session) ||
    [...elections.values()].some(
      ({ claims, candidates }) =>
        [...claims.values()].some(({ reign }) => reign?.stand.session === session) ||
        [...candidates.values()].some((ofPeer) => ofPeer.has(session)),
    )
  )
}
