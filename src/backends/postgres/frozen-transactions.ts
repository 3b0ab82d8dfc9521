/**
 * A transaction that `postgresGuard({ elections })` has checked locks the row of its election. If its process freezes or
 * dies, nobody could take or release that election, so whoever finds the row locked for a lease ends the transaction.
 */
import type { BackendEnv } from '../../contract/backend.ts'
import { lockTitleIn } from '../../contract/titles.ts'
import { isMandateError, MandateError } from '../../errors.ts'
import { REMEDY, staleTransactions, terminate } from '../../fencing/postgres/stale-transactions.ts'
import type { Call, RowVersion } from '../database/election-table.ts'
import { metadataIn } from '../database/snapshot.ts'
import type { SqlRequests } from '../database/sql-requests.ts'
import { isTrue, type Row } from '../database/sql-rows.ts'
import type { TableLocation } from './location.ts'
import { tablesOf } from './schema.ts'

/** A row that has not been found locked for this long is forgotten. */
const FORGET_MS = 600_000

/** When this process first and last found a row locked after the leadership with this token had ended. */
interface Blockage {
  readonly token: bigint
  readonly sinceMs: number
  readonly seenAtMs: number
}

export class FrozenTransactions {
  readonly #sql: SqlRequests
  readonly #env: BackendEnv
  readonly #location: TableLocation
  readonly #blockages = new Map<string, Blockage>()
  #hasReported = false

  constructor(sql: SqlRequests, env: BackendEnv, location: TableLocation) {
    this.#sql = sql
    this.#env = env
    this.#location = location
  }

  /**
   * Ends the transactions that lock these rows, once their leadership has been over for a lease. It never rejects,
   * because the caller tries the rows again and the transactions may still end by themselves.
   */
  async end(rows: readonly RowVersion[], session: string, o: Call): Promise<void> {
    if (rows.length === 0) return
    const nowMs = this.#env.clock.monotonicMs()
    for (const [name, { seenAtMs }] of this.#blockages)
      if (nowMs - seenAtMs > FORGET_MS) this.#blockages.delete(name)
    const given = rows.map(({ name, token }) => {
      const known = this.#blockages.get(name)
      const sinceMs = known?.token === token ? known.sinceMs : nowMs
      this.#blockages.set(name, { token, sinceMs, seenAtMs: nowMs })
      return { name, token: String(token), over_ms: nowMs - sinceMs }
    })
    try {
      const targets = await this.#sql.ask(
        statementFor(this.#location.sql),
        [JSON.stringify(given), session],
        o,
      )
      for (const target of targets) if (isTrue(target['has_ended'])) this.#reportEnded(target)
    } catch (cause) {
      if (!isMandateError(cause, 'FORBIDDEN') || this.#hasReported) return
      this.#hasReported = true
      const reason = 'this role may not end the transactions of a former leader'
      const message = `${reason}, so nobody may lead until they end: ${REMEDY}`
      const error = new MandateError('FORBIDDEN', message, { reason }, { cause })
      this.#env.report({ during: 'waiting for a transaction to end', error })
    }
  }

  /** The transaction's own client only gets the error 57P01, which blames an administrator. */
  #reportEnded({ name, metadata, pid }: Row): void {
    const lock = lockTitleIn(metadataIn(metadata as string | null))
    const [title, end] =
      lock === undefined
        ? [`election '${String(name)}'`, 'its leadership had ended']
        : [lock, 'its holder had returned or lost it']
    const message = `Mandate has ended the database connection with the pid ${String(pid)}, because its fenced transaction was still open a lease after ${end}. The transaction is rolled back`
    this.#env.report({ during: `transaction of ${title}`, error: new Error(message) })
  }
}

/**
 * The rows are looked up one by one, as in `statements.ts`.
 *
 * $1: the locked rows as JSON, $2: the caller's session, whose lease counts if the leader's is gone.
 */
export function statementFor(prefix: string): string {
  const { election, session } = tablesOf(prefix)
  const stale = `(SELECT stale.*, e.name, e.metadata
  FROM json_to_recordset($1::text::json) AS given (name text, token bigint, over_ms float8)
    CROSS JOIN LATERAL (
      SELECT tableoid, * FROM ${election} WHERE name = given.name AND token = given.token LIMIT 1
    ) e LEFT JOIN ${session} s ON s.id = e.session,
    LATERAL ${staleTransactions(`e.tableoid || ' ' || e.name`, 'e.token')} stale
  WHERE given.over_ms * interval '1 ms' >= coalesce(s.lease, (SELECT lease FROM ${session} WHERE id = $2))
    AND (s.id IS NULL OR (SELECT token FROM ${election} r WHERE r.name = chr(2) || e.name) = e.token))`
  const columns = 'pid, name, metadata'
  return `SELECT * FROM (SELECT ${columns}, ${terminate(stale, columns)}) ended (${columns}, has_ended)`
}
