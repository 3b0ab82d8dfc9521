/** A *host* is one application object, as its locks see it. Several hosts may share a backend, and even a name. */
import type { ElectionSettings } from '../election/options.ts'
import type { AbandonedHolds } from './abandoned-holds.ts'
import type { LockSession } from './lock-session.ts'
import type { NameLimit } from './name-limit.ts'
import type { ResultCheck } from './result-check.ts'
import type { Rounds } from './rounds.ts'

/** A candidate id, and its session. */
export interface Identity {
  readonly settings: ElectionSettings
  readonly session: LockSession
}

/** The state that all locks of one host share. */
export interface LockHost extends Identity {
  /**
   * A second candidate id and session. A session can enter an election only once, so a lock uses the spare while a
   * local election has the lock's `exactName`.
   */
  readonly spare: Identity
  readonly abandoned: AbandonedHolds
  readonly results: ResultCheck
  /** Undefined unless the store gives an election to whoever bids first. */
  readonly rounds: Rounds | undefined
  /** Undefined unless the store keeps the record of every lock for ever. */
  readonly names: NameLimit | undefined
}
