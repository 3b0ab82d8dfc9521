/** Handles the requests of this process's sessions about an election. */
import type { SessionKey } from '../../support/types.ts'
import { announce, emitWhenKnown } from './announcing.ts'
import { ask } from './campaign.ts'
import { answerMs, electionOf, sendToAll, emit, waitingHere, type Classic, type Election } from './state.ts'
import type { Request } from './types.ts'

export function campaign(classic: Classic, request: Request<'campaign'>): void {
  const { election: name, session, priority, metadata, tag } = request
  const of = classic.sessions.get(session)
  if (of === undefined || of.opening !== null) return
  const election = electionOf(classic, name)
  const stand = { session, id: of.id, leaseMs: of.leaseMs, priority, metadata }
  const local = { stand, tag, isKnown: false, isWaiting: false }
  election.local.set(session, local)
  classic.changed.add(election)
  const { followed, round } = election
  const [best = local] = waitingHere(election)
  if (followed === null && (round === null || round.phase === 'waiting')) ask(classic, election, best)
  else sendToAll(classic, { type: 'election', election: name, round: 0, stand })
}

/** Ends a candidacy or a leadership. Returns true for a leadership. */
export function release(
  classic: Classic,
  election: Election,
  session: SessionKey,
  heir: string | null = null,
): boolean {
  const { name, own, local, round } = election
  const led = own?.stand.session === session
  if (!local.delete(session) && !led) return false
  classic.changed.add(election)
  if (led) {
    election.own = null
    election.nextEpoch = null
    election.successor = heir === null ? null : { id: heir, until: classic.now + answerMs(classic) }
    announce(classic, election, heir)
    return true
  }
  if (round?.phase === 'writing' && round.session === session) election.round = null
  sendToAll(classic, { type: 'left', election: name, session })
  return false
}

export function leave(classic: Classic, { election: name, session, heir, tag }: Request<'leave'>): void {
  const election = classic.elections.get(name)
  const notification = { type: 'known', election: name, tag } as const
  if (election !== undefined && release(classic, election, session, heir))
    emitWhenKnown(classic, { session, notification })
  else emit(classic, session, notification)
}

export function proclaim(classic: Classic, request: Request<'proclaim'>): void {
  const { election: name, session, metadata, tag } = request
  const election = classic.elections.get(name)
  const own = election?.own
  if (election === undefined || own?.stand.session !== session || election.isStopping)
    return emit(classic, session, { type: 'not-holder', election: name, tag })
  election.own = { ...own, version: own.version + 1, stand: { ...own.stand, metadata } }
  classic.changed.add(election)
  announce(classic, election)
  emitWhenKnown(classic, { session, notification: { type: 'known', election: name, tag } })
}
