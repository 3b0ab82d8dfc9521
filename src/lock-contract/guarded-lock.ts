/** What a guard can ask of a lock, beyond what it asks of any leadership. It is here because neither may import the other. */
export const FOR_GUARDS = Symbol('for guards')

export interface GuardedLock {
  /**
   * Whether the lock is still held. Guards read this instead of calling `lock.isValid()`, because that call tells the
   * disposer that the program already knows of a loss.
   */
  readonly isHeld: boolean
  /** The guard tells the program that the lock is lost, so the disposer need not say it again. */
  noteLossSeen(): void
  /** Undefined once the lock's work has ended. */
  lendToken(): TokenLoan | undefined
}

/**
 * Lets a guard use a token that the program has not seen. A transaction that has committed can write no more, so the
 * next holder needs no higher token. Unless the loan is repaid before the holder's work ends, the token counts as read.
 */
export interface TokenLoan {
  readonly token: bigint
  /** Call it at most once. */
  repay(): void
}

/** Undefined for anything but a lock. */
export function guardedLockOf(leadership: object | undefined): GuardedLock | undefined {
  return (leadership as { readonly [FOR_GUARDS]?: GuardedLock } | undefined)?.[FOR_GUARDS]
}
