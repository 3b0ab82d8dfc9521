/** Announces the leaderships of this peer once, and repeats them for peers that missed a change. */
import type { PeerId } from '../../quorum/types.ts'
import {
  answerMs,
  send,
  sendToAll,
  emit,
  type Classic,
  type Contact,
  type Election,
  type PendingNotification,
} from './state.ts'
import type { Body } from './types.ts'

/** Announces that this peer has started, changed or ended its leadership (the paper's COORDINATOR message). */
export function announce(classic: Classic, election: Election, heir: string | null = null): void {
  classic.revision += 1
  classic.changedAt = classic.now
  classic.beatAt = classic.now
  sendToAll(classic, { ...claimOf(classic, election), isChange: true, heir })
}

/** Repeats this peer's leadership to a peer that is campaigning, and so may not know of it. */
export function remind(classic: Classic, election: Election, to: PeerId): void {
  send(classic, to, { ...claimOf(classic, election), isChange: false, heir: null })
}

function claimOf({ revision }: Classic, { name, own }: Election) {
  return { type: 'reign', revision, election: name, reign: own } as const
}

/** Sends the notification to the session once all linked peers know of the last change, or have taken too long. */
export function emitWhenKnown(
  classic: Classic,
  { session, notification }: Pick<PendingNotification, 'session' | 'notification'>,
): void {
  const missing = new Set<PeerId>()
  for (const { peer, isLinked } of classic.contacts.values()) if (isLinked) missing.add(peer)
  const dueAt = classic.now + answerMs(classic)
  classic.pendingNotifications.push({ session, notification, revision: classic.revision, missing, dueAt })
}

/** Delivers the notifications that are ready. This runs for every message, so it stops at the first that is not. */
export function emitPendingNotifications(classic: Classic): void {
  const { pendingNotifications } = classic
  while (pendingNotifications[0] !== undefined) {
    const { session, notification, revision, missing, dueAt } = pendingNotifications[0]
    for (const peer of missing) {
      const { isLinked, confirmed } = classic.contacts.get(peer) as Contact
      if (!isLinked || confirmed >= revision) missing.delete(peer)
    }
    if (missing.size > 0 && classic.now < dueAt) return
    emit(classic, session, notification)
    pendingNotifications.shift()
  }
}

/** Called for each keepalive of a leading session. Sends at most two heartbeats per heartbeat interval. */
export function beat(classic: Classic): void {
  if (classic.now - classic.beatAt < classic.options.heartbeatMs / 2) return
  classic.beatAt = classic.now
  sendToAll(classic, { type: 'beat', revision: classic.revision })
}

/**
 * Keeps sending heartbeats for up to a lease after a change, until all linked peers have confirmed it. This covers the
 * end of the peer's last leadership, after which no session triggers them.
 */
export function beatForLast(classic: Classic): void {
  if (classic.now < nextLastBeatAt(classic)) return
  classic.beatAt = classic.now
  for (const { peer, isLinked, confirmed } of classic.contacts.values())
    if (isLinked && confirmed < classic.revision)
      send(classic, peer, { type: 'beat', revision: classic.revision })
}

export function nextLastBeatAt({ contacts, now, changedAt, beatAt, revision, options }: Classic): number {
  if (now - changedAt > options.leaseMs) return Infinity
  const isMissed = [...contacts.values()].some(({ isLinked, confirmed }) => isLinked && confirmed < revision)
  return isMissed ? beatAt + options.heartbeatMs : Infinity
}

export function onHeard(classic: Classic, contact: Contact, { of, known }: Body<'heard'>): void {
  contact.confirmed = Math.max(contact.confirmed, known)
  // Rate-limit the list. After one missed change, the replies to thousands of later ones would each ask for it.
  const pauseMs = Math.min(answerMs(classic), classic.elections.size - 1)
  if (known >= of || classic.now < contact.listedAt + pauseMs) return
  contact.listedAt = classic.now
  sendAll(classic, contact.peer)
}

/** Sends all of this peer's leaderships to a peer that has missed a change. */
function sendAll(classic: Classic, to: PeerId): void {
  const all = [...classic.elections.values()].flatMap(({ name, own }) =>
    own === null ? [] : [[{ election: name, reign: own }]],
  )
  const { revision } = classic
  for (const list of all.length > 0 ? all : [[]])
    send(classic, to, { type: 'reigns', revision, total: all.length, list })
}
