/**
 * A transaction that `postgresGuard({ elections })` has checked locks the row of its election. If its process freezes,
 * nobody could take or release that election, so whoever finds the row locked ends the transaction.
 */
import type { BackendEnv } from '../../contract/backend.ts'
import { isMandateError, MandateError } from '../../errors.ts'
import { frozenTransactions } from '../../fencing/postgres/marks.ts'
import type { Call, RowVersion } from '../database/election-table.ts'
import type { SqlRequests } from '../database/sql-requests.ts'
import { tablesOf } from './schema.ts'

export class FrozenTransactions {
  readonly #sql: SqlRequests
  readonly #env: BackendEnv
  readonly #statement: string
  #hasReported = false

  constructor(sql: SqlRequests, env: BackendEnv, prefix: string) {
    this.#sql = sql
    this.#env = env
    this.#statement = statementFor(prefix)
  }

  /**
   * Ends the transactions of these elections whose leadership is over and that have been silent for a lease. It never
   * rejects, because the caller tries the rows again and the transactions may still end by themselves.
   */
  async end(rows: readonly RowVersion[], session: string, o: Call): Promise<void> {
    if (rows.length === 0) return
    try {
      await this.#sql.ask(this.#statement, [JSON.stringify(rows.map(({ name }) => name)), session], o)
    } catch (cause) {
      if (!isMandateError(cause, 'FORBIDDEN') || this.#hasReported) return
      this.#hasReported = true
      const reason = 'this role may not end the transactions of a former leader'
      const message = `${reason}: grant it the role that writes, or give postgresGuard() an idleMs`
      const error = new MandateError('FORBIDDEN', message, { reason }, { cause })
      this.#env.report({ during: 'waiting for a transaction to end', error })
    }
  }
}

/** $1: the names of the elections as JSON, $2: the caller's session, whose lease counts if the leader's is gone. */
function statementFor(prefix: string): string {
  const { election, session } = tablesOf(prefix)
  const frozen = frozenTransactions({
    election: `e.tableoid || ' ' || e.name`,
    upTo: 'e.token',
    silence: `coalesce(s.lease, (SELECT lease FROM ${session} WHERE id = $2))`,
  })
  return `SELECT pg_terminate_backend(frozen.pid)
FROM ${election} e LEFT JOIN ${session} s ON s.id = e.session, LATERAL ${frozen} frozen
WHERE e.name IN (SELECT json_array_elements_text($1::text::json))
  AND (s.id IS NULL OR EXISTS (SELECT FROM ${election} r WHERE r.name = chr(2) || e.name AND r.token = e.token))`
}
