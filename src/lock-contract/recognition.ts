/**
 * The two ways to recognize a lock, which are both stored formats. A lock with an `exactName` is not stored as one, but is
 * held as one. So ask `isStoredAsLock()` about what a store keeps, and `isHeldAsLock()` about how a caller behaves.
 */

export const LOCK_INFIX = '.lock.'
export const LOCK_HASH_LENGTH = 32
export const LOCK_PATTERN = /\.lock\.[0-9a-f]{32}$/

/** The key in a holder's metadata that has the beginning of the lock's name, for operators. */
export const LOCK_NAME_KEY = 'mandate.lock'

/**
 * Whether the name is `APPLICATION.lock.HASH`. There can be millions of those, so stores and guards sweep them, limit
 * them and leave them out of lists. A database keeps a line of waiters for them, and does not announce every change.
 */
export const isStoredAsLock = (election: string): boolean => LOCK_PATTERN.test(election)

/** Whether the claim with this metadata belongs to a call of a lock, whose caller waits for its win and its release. */
export const isHeldAsLock = (metadata: Readonly<Record<string, string>>): boolean => LOCK_NAME_KEY in metadata
