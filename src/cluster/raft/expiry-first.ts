/**
 * After a change of the voters no session expires for a lease, so the successor of a dead leader waits. These rules let
 * such a session expire first. Neither changes nor expiries can keep the other from happening.
 */

/** A session that sends no keepalives, and has not expired. */
export interface SilentSession {
  readonly silentMs: number
  readonly leaseMs: number
}

/** An expiry delays a change for at most so many leases of its session. */
export const EXPIRY_LEASES = 2

/**
 * Whether a change that has been due for `dueMs` waits. Sessions that fell silent since then do not count, because busy or
 * crashing clients do that all the time.
 */
export function delaysChange({ silentMs, leaseMs }: SilentSession, dueMs: number): boolean {
  return silentMs >= dueMs && silentMs < EXPIRY_LEASES * leaseMs
}

/** The lease has passed, so the expiry is under way, or an earlier change has put it off. */
export function isOverdue({ silentMs, leaseMs }: SilentSession): boolean {
  return silentMs >= leaseMs && silentMs < (1 + EXPIRY_LEASES) * leaseMs
}
