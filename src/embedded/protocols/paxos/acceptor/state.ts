/** The state of an acceptor. `stepAcceptor` changes it in place. */
import { grantorSilenceMs } from '../../../../lease/deadline.ts'
import type { PeerId } from '../../quorum/types.ts'
import type { LeaseBounds, SessionKey } from '../../support/types.ts'
import type {
  AcceptorEffect,
  AcceptorOptions,
  AcceptorRecord,
  Address,
  Ballot,
  Ending,
  Exclusivity,
  Instance,
  Owner,
  SupportEpoch,
} from '../types.ts'

export interface Accepted extends Owner {
  readonly ballot: Ballot
  /** When this acceptor first learned of the ownership, by `clock.monotonicMs()`. */
  readonly since: number
}

export interface Waiter {
  readonly address: Address
  readonly id: string
  readonly exclusivity: Exclusivity
  readonly priority: number
  /** The ballot of its last prepare. A release with an older one does not remove it from the queue. */
  readonly ballot: Ballot
  /** The arrival order of its first prepare, which breaks ties between equal priorities. */
  readonly arrival: number
}

/** The state of one instance. */
export interface Entry {
  promised: Ballot
  /** The only session that may propose with exactly this ballot, or null if none may. */
  promisedTo: SessionKey | null
  accepted: Accepted | null
  /** The newest acquisition in token mode that was accepted here, whoever owns it. */
  token: Ballot
  readonly queue: Map<SessionKey, Waiter>
  readonly watchers: Set<SessionKey>
  /** The target of a transfer. Only it receives promises, for as long as it is supported here. */
  reservedFor: SessionKey | null
  /** Why the last owner lost the instance, or null if that is unknown. */
  lastEnding: Ending | null
}

export interface KnownSession {
  address: Address
  leaseMs: number
  /** When the session was last heard, by `clock.monotonicMs()`. -Infinity if that was before this start. */
  heardAt: number
  supportEpoch: number
  /** How many notifications the session has been sent in this support epoch. */
  notificationsSent: number
  /** Another session waits for an instance that this one owns in token mode. */
  isContested: boolean
  readonly holds: Set<Instance>
  readonly waits: Set<Instance>
  readonly watches: Set<Instance>
}

export interface Acceptor {
  readonly self: PeerId
  readonly incarnation: number
  readonly bounds: LeaseBounds
  readonly suspectAfterMs: number
  /** The lower bound for the longest lease on disk, so that sessions with the default lease cause no write. */
  readonly usualLeaseMs: number
  /** The time at which the longest lease on disk ends. */
  longestUntil: number
  readonly startedAt: number
  /** Until this time the acceptor cannot know what it had accepted before its start. */
  unsureUntil: number
  /** The highest promise for instances without an entry. */
  floor: Ballot
  /** The highest token-mode token since the start, among the instances that have no entry. */
  tokenFloor: Ballot
  readonly entries: Map<Instance, Entry>
  /** Entries that hold nothing, oldest first. */
  readonly vacant: Set<Instance>
  readonly sessions: Map<SessionKey, KnownSession>
  /** The records since the start, oldest first. */
  readonly records: (AcceptorRecord & { readonly sequence: number })[]
  readonly recovered: AcceptorRecord
  supportEpochs: number
  arrivals: number
  versions: number
  /** True after watchers were notified that the acceptor is no longer unsure. */
  hasReportedSure: boolean
  wakeAt: number | null
  /** The time of the current step, by `clock.monotonicMs()`. */
  now: number
  effects: AcceptorEffect[]
}

const VACANT_MAX = 4096
/** After this many heartbeats of silence, an owner in token mode may be replaced. */
const SUSPICIOUS_HEARTBEATS = 2.5

/** Creates an acceptor that knows only the ceiling and the longest lease on disk. */
export function blankAcceptor(options: AcceptorOptions): Acceptor {
  const { self, incarnation, bounds, heartbeatMs, leaseMs, startedAt, recovered } = options
  const longestLeaseMs = recovered?.longestLeaseMs ?? 0
  const longestUntil = startedAt + grantorSilenceMs(longestLeaseMs, bounds)
  return {
    self,
    incarnation,
    bounds,
    suspectAfterMs: SUSPICIOUS_HEARTBEATS * heartbeatMs,
    usualLeaseMs: leaseMs,
    longestUntil,
    startedAt,
    unsureUntil: longestLeaseMs === 0 ? -Infinity : longestUntil,
    // G1: earlier promises are forgotten, so everything up to their ceiling counts as promised to nobody.
    floor: recovered?.ceiling ?? 0,
    // Earlier tokens need no floor, because this acceptor is unsure for as long as one of them could still be held.
    tokenFloor: 0,
    entries: new Map(),
    vacant: new Set(),
    sessions: new Map(),
    records: [],
    recovered: recovered ?? { ceiling: 0, longestLeaseMs: 0 },
    supportEpochs: 0,
    arrivals: 0,
    versions: 0,
    hasReportedSure: longestLeaseMs === 0,
    wakeAt: null,
    now: startedAt,
    effects: [],
  }
}

export function isUnsure(acceptor: Acceptor, now = acceptor.now): boolean {
  return now < acceptor.unsureUntil
}

export function entryOf(acceptor: Acceptor, instance: Instance): Entry {
  let entry = acceptor.entries.get(instance)
  if (entry === undefined) {
    entry = {
      promised: acceptor.floor,
      promisedTo: null,
      accepted: null,
      token: acceptor.tokenFloor,
      queue: new Map(),
      watchers: new Set(),
      reservedFor: null,
      lastEnding: null,
    }
    acceptor.entries.set(instance, entry)
  }
  return entry
}

/** Called when an entry may have become empty. Beyond a limit, the oldest empty entries are merged into the floor. */
export function tidy(acceptor: Acceptor, instance: Instance): void {
  const { entries, vacant } = acceptor
  const entry = entries.get(instance)
  if (entry === undefined) return
  if (entry.accepted !== null || entry.queue.size > 0 || entry.watchers.size > 0) {
    vacant.delete(instance)
    return
  }
  vacant.add(instance)
  for (const oldest of vacant) {
    if (vacant.size <= VACANT_MAX) return
    const { promised = 0, token = 0 } = entries.get(oldest) ?? {}
    acceptor.floor = Math.max(acceptor.floor, promised)
    acceptor.tokenFloor = Math.max(acceptor.tokenFloor, token)
    entries.delete(oldest)
    vacant.delete(oldest)
  }
}

export function sessionOf(acceptor: Acceptor, address: Address, leaseMs: number): KnownSession {
  let session = acceptor.sessions.get(address.session)
  if (session === undefined) {
    session = {
      address,
      leaseMs,
      heardAt: acceptor.now,
      supportEpoch: ++acceptor.supportEpochs,
      notificationsSent: 0,
      isContested: false,
      holds: new Set(),
      waits: new Set(),
      watches: new Set(),
    }
    acceptor.sessions.set(address.session, session)
  }
  // A client may have changed its gateway. If this message is a delayed one, the next corrects the address.
  session.address = address
  session.leaseMs = Math.max(session.leaseMs, leaseMs)
  return session
}

/** Starts a new support epoch, which tells the session that one of its instances was dropped. It keeps the others. */
export function beginSupportEpoch(acceptor: Acceptor, session: KnownSession): void {
  session.supportEpoch = ++acceptor.supportEpochs
  session.notificationsSent = 0
}

export function supportEpochOf({ incarnation }: Acceptor, { supportEpoch }: KnownSession): SupportEpoch {
  return { life: incarnation, tie: supportEpoch }
}

/** Messages from before the start are forgotten, so silence counts from the start at the earliest. */
export function silentSince({ startedAt }: Acceptor, { heardAt }: KnownSession): number {
  return Math.max(heardAt, startedAt)
}

export function expiresAt(acceptor: Acceptor, session: KnownSession): number {
  return silentSince(acceptor, session) + grantorSilenceMs(session.leaseMs, acceptor.bounds)
}

export function suspectedAt(acceptor: Acceptor, session: KnownSession): number {
  return silentSince(acceptor, session) + acceptor.suspectAfterMs
}

export function wakeBy(acceptor: Acceptor, at: number): void {
  if (acceptor.wakeAt !== null && acceptor.wakeAt <= at) return
  acceptor.wakeAt = at
  acceptor.effects.push({ type: 'wake-at', at })
}

/** By priority, then by arrival. */
export function queueOf({ queue }: Entry): Waiter[] {
  return [...queue.values()].toSorted(
    (one, other) => other.priority - one.priority || one.arrival - other.arrival,
  )
}
