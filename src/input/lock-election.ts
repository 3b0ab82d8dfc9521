/** Recognizes the election behind a lock, whose name is `APPLICATION.lock.HASH`. It is a stored format. */

export const LOCK_INFIX = '.lock.'
export const LOCK_HASH_LENGTH = 32

export const LOCK_PATTERN = /\.lock\.[0-9a-f]{32}$/

/** False for a lock with an `exactName`, which stores, guards and readers treat as an ordinary election. */
export const isLockElection = (name: string): boolean => LOCK_PATTERN.test(name)
