/**
 * The state that the log leads to. Only `apply` changes it. Collections keep the order of the log, so all peers have
 * the same registry.
 */
import type { PeerId } from '../protocols/quorum/types.ts'
import type { SessionKey } from '../protocols/support/types.ts'
import type { Exclusivity, FreedReason, Metadata, RequestResult, SessionHost } from './types.ts'

/** Equal on all peers, or their registries would differ. */
export interface RegistryLimits {
  readonly elections: number
  /** The leader is not counted. */
  readonly candidatesPerElection: number
  readonly sessions: number
  readonly requestsPerBatch: number
}

export const defaultLimits: RegistryLimits = {
  elections: 100_000,
  candidatesPerElection: 1_000,
  sessions: 10_000,
  requestsPerBatch: 256,
}

export interface RegistryOptions {
  /** Added to the log index of each grant; fixed at bootstrap. */
  readonly tokenBase: bigint
  readonly limits?: Partial<RegistryLimits>
}

export interface Session {
  readonly key: SessionKey
  /** Candidate id. */
  readonly id: string
  readonly leaseMs: number
  readonly heartbeatMs?: number
  readonly host: SessionHost | null
  epoch: number
  /** The last batch that was applied. A retry gets its results again. */
  number: number
  results: readonly RequestResult[]
  /** The newer session with the same id. This one may keep what it holds, but never wins again. */
  supersededBy: SessionKey | null
  /** Names of elections, in the order of the grants. */
  readonly holds: Set<string>
  /** Names of elections, in the order of the campaigns. */
  readonly waits: Set<string>
}

export interface Waiter {
  readonly session: SessionKey
  readonly priority: number
  readonly metadata: Metadata
  /** The index of the campaign's entry. No two candidates of an election have the same. */
  readonly index: number
}

export interface Grant {
  readonly session: SessionKey
  readonly id: string
  readonly token: bigint
  readonly metadata: Metadata
  /** The index of the grant's entry. */
  readonly index: number
}

/** The queue of all elections in which nobody waits, because an empty map takes as much memory as the rest of an election. */
export const NO_WAITERS: Map<SessionKey, Waiter> = new Map()

/** Exists while it has a holder or a waiter. */
export interface ElectionState {
  readonly name: string
  /** Fixed by the first campaign. */
  readonly exclusivity: Exclusivity
  holder: Grant | null
  /** In the order of arrival. `precedes` tells which one wins. `NO_WAITERS` if it is empty. */
  queue: Map<SessionKey, Waiter>
  /** The target of a transfer, while it waits. It wins before all others. */
  preferred: SessionKey | null
  /** Why the last holder lost it. */
  lastReason: FreedReason | null
  /** Index of the entry that made it held or vacant. */
  sinceIndex: number
}

export interface Registry {
  readonly tokenBase: bigint
  readonly limits: RegistryLimits
  readonly sessions: Map<SessionKey, Session>
  /** The session of each candidate id that is not superseded. */
  readonly newest: Map<string, SessionKey>
  readonly elections: Map<string, ElectionState>
  /** Elections without a holder and with a waiter, in the order in which they came to be so. */
  readonly vacant: Set<string>
  /** Sessions hosted by each peer. */
  readonly hosted: Map<PeerId, Set<SessionKey>>
  /**
   * The elections that each open session lost when it was last suspected. It may still believe that it leads them.
   * No entry's result depends on this. Snapshots leave it out, because older peers refuse unknown fields.
   */
  readonly suspects: Map<SessionKey, ReadonlySet<string>>
}

export function createRegistry({ tokenBase, limits }: RegistryOptions): Registry {
  return {
    tokenBase,
    limits: { ...defaultLimits, ...limits },
    sessions: new Map(),
    newest: new Map(),
    elections: new Map(),
    vacant: new Set(),
    hosted: new Map(),
    suspects: new Map(),
  }
}

export function queueOf(waiters: Iterable<Waiter>): Map<SessionKey, Waiter> {
  const queue = new Map(Array.from(waiters, (waiter) => [waiter.session, waiter]))
  return queue.size === 0 ? NO_WAITERS : queue
}

/** An independent copy, but for waiters, grants and results, which never change. */
export function cloneRegistry(registry: Registry): Registry {
  const sessions = new Map<SessionKey, Session>()
  for (const [key, session] of registry.sessions) {
    sessions.set(key, { ...session, holds: new Set(session.holds), waits: new Set(session.waits) })
  }
  const elections = new Map<string, ElectionState>()
  for (const [key, election] of registry.elections) {
    const { name, exclusivity, holder, preferred, lastReason, sinceIndex } = election
    const queue = election.queue.size === 0 ? NO_WAITERS : new Map(election.queue)
    elections.set(key, { name, exclusivity, holder, queue, preferred, lastReason, sinceIndex })
  }
  const hosted = new Map<PeerId, Set<SessionKey>>()
  for (const [peer, keys] of registry.hosted) hosted.set(peer, new Set(keys))
  return {
    tokenBase: registry.tokenBase,
    limits: registry.limits,
    sessions,
    newest: new Map(registry.newest),
    elections,
    vacant: new Set(registry.vacant),
    hosted,
    suspects: new Map(registry.suspects),
  }
}
