/**
 * A checked transaction marks itself with shared advisory locks, which other connections see in `pg_locks` before it
 * commits. By these marks a successor finds the transactions of former leaders, and ends those that are frozen.
 *
 * The first key of each lock is a hash of the election, and the second is one half of the token. Both halves must be
 * present, so another election would have to collide in 64 bits. Releases read each other's marks: keep the format.
 *
 * All arguments of type string are SQL expressions. `election` must be a text that also identifies the table.
 */

/** `exempt` marks a transaction with its own `idleMs`, which no successor ends. */
type Part = 'high' | 'low' | 'exempt'

const keyOf = (part: Part, election: string): string => `hashtext('mandate ${part} ' || ${election})`

/** The expressions that mark this transaction. */
export function mark(election: string, token: bigint, { isExempt }: { readonly isExempt: boolean }): string {
  const lock = (part: Part, value: bigint): string =>
    `pg_try_advisory_xact_lock_shared(${keyOf(part, election)}, ${BigInt.asIntN(32, value)})`
  const locks = [lock('high', token >> 32n), lock('low', token)]
  if (isExempt) locks.push(lock('exempt', 0n))
  return locks.join(', ')
}

/** A subquery with `pid`, `token` and `is_exempt` of the other transactions. `token` is NULL for one without marks. */
export function markedTransactions(election: string): string {
  const valueOf = (part: Part): string =>
    `max(objid::bigint) FILTER (WHERE classid = ${keyOf(part, election)}::oid)`
  return `(SELECT pid, (${valueOf('high')} << 32) | ${valueOf('low')} AS token,
    ${valueOf('exempt')} IS NOT NULL AS is_exempt
  FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND pid <> pg_backend_pid()
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
  GROUP BY pid)`
}

interface Frozen {
  readonly election: string
  /** The newest token that is known to be stale. */
  readonly upTo: string
  /** An interval. A stale transaction that sends statements more often than this may finish. */
  readonly silence: string
}

/**
 * A subquery with the `pid` of each stale transaction for whose client the server has been waiting. If this role cannot
 * see what a connection is doing, being stale is enough.
 */
export function frozenTransactions({ election, upTo, silence }: Frozen): string {
  return `(SELECT pid FROM ${markedTransactions(election)} marked JOIN pg_stat_activity USING (pid)
  WHERE marked.token <= ${upTo} AND NOT is_exempt
    AND (state_change IS NULL OR (wait_event_type = 'Client' AND state_change < clock_timestamp() - ${silence})))`
}
