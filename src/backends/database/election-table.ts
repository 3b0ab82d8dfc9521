/**
 * The operations that a database needs for elections. Each method is one statement, script or short transaction, and
 * takes all times from the server's clock.
 *
 * Each process has one session. An election belongs to the session that won it, until that session expires or releases
 * it.
 */
import type { Exclusivity, LeaderRecord, MemoChange, Metadata } from '../../contract/backend.ts'

export interface Call {
  /** Ends the wait for the answer. The request may still take effect. */
  readonly signal: AbortSignal
}

export interface ReadCall extends Call {
  /** A session without an election, which is renewed by the same request. */
  readonly standby?: LivingSession | undefined
  /** The lease of the reading candidate. After a fail-over, nobody may win for at least this time. Absent: an observer reads. */
  readonly leaseMs?: number | undefined
}

export interface SessionIdentity {
  readonly id: string
  readonly candidateId: string
}

export interface LivingSession extends SessionIdentity {
  /** How long the session lives from now on without a renewal. */
  readonly forMs: number
}

export interface NewSession extends LivingSession {
  readonly leaseMs: number
}

export interface EndingSession extends SessionIdentity {
  /** The elections that the session leads. */
  readonly elections: readonly string[]
}

export interface SeenElection {
  /** Grows with each win and each release. 0n: the election does not exist yet. */
  readonly token: bigint
  /** The session that holds the election, or held it last. */
  readonly session: string | null
  readonly leader: LeaderRecord | null
  /**
   * The rest of the leader's lease. After a fail-over, the rest of the time in which nobody may win. In ms, rounded up.
   */
  readonly freeInMs: number
  /** How long the leader's session still lives, as a multiple of its lease. */
  readonly leasesLeft?: number
  /** What `renew` would answer, or null from a replica. Absent if the server can always tell that it was promoted. */
  readonly history?: string | null | undefined
  /** True if the request has also renewed the session that it named. */
  readonly isRenewed: boolean
  /** How often the answer was used again, because the leader's session was alive. @default 0 */
  readonly unread?: number
  /** True if a notice will arrive when the election is free. @default `Notices.arrive` */
  readonly isNoticed?: boolean
  /** The exclusivity of the leader. @default 'time' */
  readonly exclusivity?: Exclusivity
}

export interface Claimed {
  readonly election: string
  readonly session: string
  /** The token that the session has read or won. */
  readonly seen: bigint
}

export interface Bid extends Claimed {
  readonly candidateId: string
  readonly metadata: Metadata
  readonly exclusivity: Exclusivity
  readonly leaseMs: number
  /** A lower bound of the new token. */
  readonly above: bigint
}

export interface ElectionTable {
  /** Creates missing tables, and resolves with the scope within which tokens compare. */
  prepare(o: Call): Promise<string>
  /** Opens a session. Resolves with 0, or with how long another session of this candidate id still lives, in ms. */
  join(session: NewSession, o: Call): Promise<number>
  /**
   * Resolves with undefined if the session has expired, otherwise with a text. If the text changes, the database may
   * have lost its newest writes: a standby was promoted, or a backup restored.
   */
  renew(session: LivingSession, o: Call): Promise<string | undefined>
  /** Ends a session, perhaps that of another process, and frees its elections. */
  leave(session: EndingSession, o: Call): Promise<void>
  read(election: string, o: ReadCall): Promise<SeenElection>
  /** Creates an election, if `take` needs one that exists. */
  make?(election: string, o: Call): Promise<void>
  /** Token mode: lets others notice the death of this session's process, if they can. */
  prove?(session: string, o: Call): Promise<void>
  /**
   * Wins the election, and renews the session. Resolves with the new token, or with undefined if the election has
   * changed or is not free.
   */
  take(bid: Bid, o: Call): Promise<bigint | undefined>
  /**
   * Releases the election, and makes an earlier `take` fail that is still under way. Resolves with false if the session
   * did not hold it. After a fail-over, the database may have an older token than the session.
   *
   * Does nothing if another living session holds the election. After a fail-over, that session may have the same token.
   */
  free(claimed: Claimed, o: Call): Promise<boolean>
  /** Resolves with false if the session does not hold the election. */
  publish(claimed: Claimed, metadata: Metadata, o: Call): Promise<boolean>
  /** True if a request failed because it did not wait for a locked row. It had no effect. */
  isLocked?(error: unknown): boolean
  /** The metadata in a row that no election has. */
  readMemo(row: string, o: Call): Promise<string | null>
  /** Replaces it if it is still `from`. */
  writeMemo(row: string, change: MemoChange, o: Call): Promise<unknown>
  close(): Promise<void>
}
