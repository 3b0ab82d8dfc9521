/** The names under which locks are stored. They are a stored format. */
import { hash } from 'node:crypto'
import { isStoredAsLock, LOCK_HASH_LENGTH, LOCK_INFIX, LOCK_NAME_KEY } from './recognition.ts'

type Metadata = Readonly<Record<string, string>>

const NAMES_SUFFIX = `${LOCK_INFIX}names`

/** The key that has the application of a lock with an `exactName`, whose election does not tell. */
const APPLICATION_KEY = 'mandate.application'

export interface NamedLock {
  readonly application: string
  /** As it may be shown. */
  readonly lock: string
}

/** What a holder stores, so that `lockIn()` can name its lock. */
export function lockMetadata(election: string, { application, lock }: NamedLock): Metadata {
  return { [LOCK_NAME_KEY]: lock, ...(!belongsToLocks(election) && { [APPLICATION_KEY]: application }) }
}

/** Undefined unless the leader with this metadata holds the election as a lock. */
export function lockIn(election: string, metadata: Metadata): NamedLock | undefined {
  const application = applicationOfLock(election) ?? metadata[APPLICATION_KEY]
  return application === undefined ? undefined : { application, lock: metadata[LOCK_NAME_KEY] ?? election }
}

/**
 * The key in the metadata of a winner that may not work yet, because the store may have forgotten an earlier holder. Such
 * a winner may still give up, so other callers must not take it for somebody who is doing the work.
 */
export const HELD_BACK_KEY = 'mandate.heldBack'

export const isHeldBack = (metadata: Metadata): boolean => HELD_BACK_KEY in metadata

/**
 * A lock's name may come from a user. Its hash is valid on every backend, and keeps the name out of notifications, which
 * every login of a database can hear.
 */
export function lockElectionName(application: string, lock: string): string {
  return application + LOCK_INFIX + hash('sha256', lock).slice(0, LOCK_HASH_LENGTH)
}

/** Undefined if the election is not that of a lock. */
export function applicationOfLock(election: string): string | undefined {
  return isStoredAsLock(election) ? election.slice(0, -LOCK_INFIX.length - LOCK_HASH_LENGTH) : undefined
}

/** The election whose memo counts an application's locks, on a backend that keeps every name. */
export const lockNamesElection = (application: string): string => application + NAMES_SUFFIX

/** Whether the election is a lock, or counts the names of locks. */
export const belongsToLocks = (name: string): boolean => isStoredAsLock(name) || name.endsWith(NAMES_SUFFIX)
