/** The state of one peer of a bully with a quorum. `step` changes it in place. */
import type { Configuration, PeerId } from '../quorum/types.ts'
import type { SessionKey } from '../support/types.ts'
import type { Voter } from '../support/voter.ts'
import type { Withdrawals } from '../support/withdrawals.ts'
import type { Agenda } from './agenda.ts'
import type { Damping } from './damping.ts'
import type { Pacing } from './pacing.ts'
import type {
  Answer,
  Ballot,
  BullyEffect,
  BullyMessage,
  BullyOptions,
  BullyRecord,
  Candidate,
  Leadership,
  Message,
  SessionFacts,
  SessionNews,
} from './types.ts'

/** A session of this process. */
export interface LocalSession {
  facts: SessionFacts
  /** The answers for the epoch of `facts`; null: a majority agreed. */
  opening: Map<PeerId, boolean> | null
  /** When voters that have not agreed are asked again. */
  dueAt: number
  repeats: number
}

/** A candidate of this process. */
export interface LocalCandidate {
  readonly candidate: Candidate
  readonly tag: number
  /** The epoch that it won; null: it waits. */
  wonEpoch: number | null
  /** All voters know of it. */
  isAnnounced: boolean
  /** The session was notified that it waits. */
  isWaiting: boolean
}

/** An attempt of this peer to make its best candidate lead. */
export interface Round {
  readonly session: SessionKey
  phase: 'waiting' | 'asking' | 'clearing' | 'voting'
  /** When the round continues without an answer. */
  dueAt: number
  repeats: number
  readonly number: number
  readonly answers: Map<PeerId, Answer>
  /** The epoch for which votes are requested; 0 before. */
  epoch: number
  readonly votes: Map<PeerId, boolean>
}

/** State that counts only until the next leader is known. */
export interface Vacancy {
  /** The candidate id to which the last leader handed over. Until that time the others let it go first. */
  successor: { readonly id: string; readonly until: number } | null
  /** How often a candidate of this peer let a better one go first. */
  deferrals: number
  /** How many of its attempts failed. */
  failures: number
  /** The last question of each peer. */
  readonly questions: Map<PeerId, { readonly round: number; readonly stand: Candidate; readonly at: number }>
}

/** A message that is repeated until each of the other peers acknowledges it. */
export interface Announcement {
  readonly election: Election
  readonly message: Message<'led' | 'freed'>
  readonly missing: Set<PeerId>
  /** The request that is answered once a majority knows the announcement; null: there is none, or it was answered. */
  request: { readonly session: SessionKey; readonly tag: number } | null
  repeats: number
  dueAt: number
}

export interface Election {
  readonly name: string
  /** This peer's last vote, on disk or on its way there. */
  vote: { readonly ballot: Ballot; readonly past: readonly Ballot[]; readonly sequence: number } | null
  /** The newest leader that this peer knows. It may have stopped. */
  leader: Leadership | null
  /** The highest epoch known to be won. */
  won: number
  /** The highest epoch known to be used. */
  highest: number
  /** By session, the epoch up to which it has released everything. */
  readonly freed: Map<SessionKey, number>
  /** Candidates of all peers. */
  readonly candidates: Map<SessionKey, Candidate>
  readonly local: Map<SessionKey, LocalCandidate>
  /** The local candidate that leads. */
  leading: LocalCandidate | null
  round: Round | null
  rounds: number
  vacancy: Vacancy
  readonly announcements: Set<Announcement>
}

export interface Contact {
  receivedAt: number
  /** Its processes up to this incarnation are dead. */
  deadIncarnation: number
  /** No message came since there was evidence of its death. */
  isSuspect: boolean
}

export interface Bully {
  readonly options: BullyOptions
  readonly configuration: Configuration
  readonly others: readonly PeerId[]
  readonly contacts: Map<PeerId, Contact>
  /** Decides when this peer withdraws from a session. Its writes and those of this core are numbered together. */
  readonly voter: Voter
  readonly known: Map<SessionKey, SessionFacts>
  /** The newest session of each candidate id. */
  readonly newest: Map<string, SessionKey>
  readonly local: Map<SessionKey, LocalSession>
  /** Session epochs above 1 that this voter agreed to, on disk or on their way there. */
  readonly reopened: Map<SessionKey, { readonly epoch: number; readonly sequence: number }>
  /** By session, the epoch from which a majority withdrew. */
  readonly over: Map<SessionKey, number>
  readonly withdrawals: Withdrawals
  /** By session, when its voters may be asked again to withdraw. */
  readonly clearing: Map<SessionKey, number>
  readonly damping: Damping
  forgotAt: number
  readonly elections: Map<string, Election>
  readonly pacing: Pacing<Election>
  /** When an election continues without a message, and when a session counts as silent. */
  readonly agenda: Agenda<Election | SessionKey>
  readonly announcements: Map<number, Announcement>
  lastNote: number
  /** `clock.monotonicMs()` of the present step. */
  now: number
  /** The last step before which all waiting messages were read. */
  wokenAt: number
  wakeAt: number | null
  effects: BullyEffect[]
  /** Messages of this peer to itself that need not wait for a write. */
  readonly inbox: BullyMessage[]
  /** The elections that changed in this step. */
  readonly changed: Set<Election>
  /** Questions that are answered after the next `wake`. */
  postponed: { readonly from: PeerId; readonly message: BullyMessage }[]
}

/** After a silence of this many heartbeats, a peer is probably down or cut off. */
const AWAY_HEARTBEATS = 5

/** True if the peer seems dead or cut off. This is a hint on which only progress depends. */
export function isAway({ contacts, now, options }: Bully, peer: PeerId): boolean {
  const contact = contacts.get(peer)
  if (contact === undefined) return false
  return contact.isSuspect || now - contact.receivedAt > AWAY_HEARTBEATS * options.heartbeatMs
}

export function electionOf(bully: Bully, name: string): Election {
  let election = bully.elections.get(name)
  if (election === undefined) {
    election = {
      name,
      vote: null,
      leader: null,
      won: 0,
      highest: bully.options.epochFloor ?? 0,
      freed: new Map(),
      candidates: new Map(),
      local: new Map(),
      leading: null,
      round: null,
      rounds: 0,
      vacancy: newVacancy(),
      announcements: new Set(),
    }
    bully.elections.set(name, election)
  }
  return election
}

export function newVacancy(): Vacancy {
  return { successor: null, deferrals: 0, failures: 0, questions: new Map() }
}

/** Returns the number of the write, for messages that must wait for it. */
export function persist(bully: Bully, record: BullyRecord): number {
  const sequence = ++bully.voter.persisted
  bully.effects.push({ type: 'persist', sequence, record })
  return sequence
}

/** `after`: the write that the message waits for. 0: none. */
export function send(bully: Bully, to: PeerId, message: BullyMessage, after = 0): void {
  if (after > 0) bully.effects.push({ type: 'send', to, message, after })
  else if (to === bully.options.self) bully.inbox.push(message)
  else bully.effects.push({ type: 'send', to, message })
}

/** Sends to every voter, this peer included. */
export function sendToAll(bully: Bully, message: BullyMessage): void {
  for (const peer of bully.options.voters) send(bully, peer, message)
}

export function tell(bully: Bully, session: SessionKey, news: SessionNews): void {
  if (bully.local.has(session)) bully.effects.push({ type: 'tell', session, news })
}
