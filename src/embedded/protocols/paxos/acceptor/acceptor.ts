/**
 * The acceptor of PaxosLease, of which each peer runs one. It accepts an owner for each instance, and keeps it while it
 * supports the owner's session. `src/embedded/protocols/paxos/README.md` describes the protocol.
 *
 * A promise says that the instance is empty here, and that no lower ballot will be accepted, so an old proposal cannot
 * bring back a dropped owner. Accepted owners are not written to disk. Instead, after a restart:
 * - every ballot up to the ceiling on disk is rejected (G1, G1b, G4);
 * - the acceptor says `unsure` until every session that it may have supported has expired;
 * - it acknowledges keepalives in a new support epoch, so it supports only what it accepts again.
 */
import type {
  AcceptorEffect,
  AcceptorInput,
  AcceptorOptions,
  Address,
  PaxosRequest,
  Request,
} from '../types.ts'
import { prepare, propose, release } from './ballots.ts'
import { cover } from './ceiling.ts'
import { keptBy, restore, stopAcceptor } from './clean-stop.ts'
import { forget, heard, onEvidence, onWake } from './silence.ts'
import { blankAcceptor, entryOf, supportEpochOf, tidy, wakeBy, type Acceptor } from './state.ts'
import { reply, sendState } from './replies.ts'

export { stopAcceptor, type Acceptor }

export function createAcceptor(options: AcceptorOptions): Acceptor {
  const acceptor = blankAcceptor(options)
  const kept = keptBy(options)
  if (kept !== null) restore(acceptor, kept)
  return acceptor
}

/** `now` is `clock.monotonicMs()`, read after the input arrived. */
export function stepAcceptor(acceptor: Acceptor, input: AcceptorInput, now: number): AcceptorEffect[] {
  acceptor.now = now
  if (!acceptor.hasReportedSure) wakeBy(acceptor, acceptor.unsureUntil)
  if (input.type === 'request') onRequest(acceptor, input.from, input.request)
  else if (input.type === 'evidence') onEvidence(acceptor, input)
  else onWake(acceptor)
  const { effects } = acceptor
  acceptor.effects = []
  return effects
}

function onRequest(acceptor: Acceptor, from: Address, request: PaxosRequest): void {
  const { entries, sessions } = acceptor
  switch (request.type) {
    case 'keepalive':
      return onKeepalive(acceptor, from, request)
    case 'prepare':
      return prepare(acceptor, from, request)
    case 'propose':
      return propose(acceptor, from, request)
    case 'release':
      return release(acceptor, from, request)
    case 'seek': {
      const queue = entries.get(request.instance)?.queue
      const waits = [...(queue?.values() ?? [])].some(({ id }) => id === request.to)
      return reply(acceptor, from, { ...request, type: 'sought', waits })
    }
    case 'watch':
      return watch(acceptor, from, request)
    case 'unwatch':
      sessions.get(from.session)?.watches.delete(request.instance)
      entries.get(request.instance)?.watchers.delete(from.session)
      return tidy(acceptor, request.instance)
    case 'close':
      reply(acceptor, from, { type: 'closed', known: sessions.has(from.session) })
      return forget(acceptor, from.session, 'closed')
    default:
      request satisfies never
  }
}

function onKeepalive(acceptor: Acceptor, from: Address, { sequence, leaseMs }: Request<'keepalive'>): void {
  const session = heard(acceptor, from, leaseMs)
  // Persist the session's lease now, so that its first win does not have to wait for the disk.
  cover(acceptor, { ballot: 0, leaseMs })
  reply(acceptor, from, {
    type: 'keepalive-ack',
    sequence,
    told: session.notificationsSent,
    ...supportEpochOf(acceptor, session),
  })
}

/** Starts a watch, which lasts as long as the session sends keepalives. It is ignored before the first one. */
function watch(acceptor: Acceptor, from: Address, { instance }: Request<'watch'>): void {
  const session = acceptor.sessions.get(from.session)
  if (session === undefined) return
  const entry = entryOf(acceptor, instance)
  entry.watchers.add(from.session)
  session.watches.add(instance)
  tidy(acceptor, instance)
  sendState(acceptor, session, instance, entry)
}
