/**
 * Chooses the cheapest statement that a connection can run. A `pg` client accepts several statements in one request, so
 * BEGIN, the check and the query for its verdict share a round trip. Any other client gets the standalone statement.
 *
 * A connection begins with the full check. Once the prepared queries within it have accepted a token, the connection
 * takes the short path, and sends only those. The short path never refuses a token: whatever it does not accept is
 * decided by the full check, in the same transaction.
 *
 * A bare EXECUTE is the cheapest form of the short path, but if its query is missing, it aborts the transaction and
 * leaves an error in the server's log. So it is sent only in a transaction of the guard's own, which can begin again,
 * and never through a pooler. A pooler gives itself away by announcing another process ID than that of the server.
 */
import { fieldsOf, type Fields } from '../../clients/foreign-data.ts'
import type { Fence } from '../guard.ts'
import { outsideOfTransaction, rowsOf, sendCheck, type PostgresClient } from './client.ts'
import { driverError } from './failures.ts'
import { NOTED_VERDICT, SHORT_PATH_ERRORS, type Statements } from './statement.ts'

/** `open` says whether the transaction began before this request, and so outlasts it. */
const READ_VERDICT = `SELECT ${NOTED_VERDICT} AS verdict, pg_backend_pid()::text AS pid,
  (statement_timestamp() <> transaction_timestamp())::text AS open`

export interface CheckRequest {
  readonly client: PostgresClient
  readonly fence: Fence
  /** Whether the check also begins the transaction. */
  readonly begins: boolean
}

export class Checker {
  readonly #statements: Statements
  readonly #ifMissing: string
  readonly #shortPaths = new WeakMap<PostgresClient, 'short' | 'direct'>()
  /** Connections on which EXECUTE has failed, for example because the application sends DISCARD ALL now and then. */
  readonly #unreliable = new WeakSet<PostgresClient>()

  /** `ifMissing` says which table the check needs, and how to get it. */
  constructor(statements: Statements, ifMissing: string) {
    this.#statements = statements
    this.#ifMissing = ifMissing
  }

  /** Resolves with false if a quiet check refuses the token. @throws INVALID_OPTIONS; errors of the client */
  async accepts(request: CheckRequest): Promise<boolean> {
    const { client, fence, begins } = request
    const { processID } = fieldsOf(client)
    if (typeof processID !== 'number') return this.#acceptsStandalone(request)
    const { full, short, direct } = this.#statements
    const path = this.#shortPaths.get(client)
    let opening = begins ? 'BEGIN; ' : ''
    if (path !== undefined) {
      const isDirect = begins && path === 'direct'
      try {
        const check = isDirect ? direct(fence) : `${short(fence)}; ${READ_VERDICT}`
        if ((await this.#ask(request, opening + check))['verdict'] === 'usual') return true
        opening = ''
      } catch (error) {
        if (!isDirect || !SHORT_PATH_ERRORS.some((code) => driverError(error, code))) throw error
        this.#unreliable.add(client)
        opening = 'ROLLBACK; BEGIN; '
      }
      this.#shortPaths.delete(client)
    }
    const { verdict, pid } = await this.#ask(request, `${opening}${full(fence)}; ${READ_VERDICT}`)
    const keepsQueries = pid === String(processID) && !this.#unreliable.has(client)
    if (verdict === 'usual') this.#shortPaths.set(client, keepsQueries ? 'direct' : 'short')
    return verdict === 'usual' || verdict === 'accepted'
  }

  /** Resolves with the row of the last statement. */
  async #ask({ client, begins }: CheckRequest, statements: string): Promise<Fields> {
    const results = [await sendCheck(client, statements, this.#ifMissing)].flat()
    const row = fieldsOf(results.at(-1)?.rows?.[0])
    if (!begins && row['open'] !== 'true') throw outsideOfTransaction()
    return row
  }

  async #acceptsStandalone({ client, fence, begins }: CheckRequest): Promise<boolean> {
    const { standalone, isQuiet } = this.#statements
    if (begins) await client.query('BEGIN', [])
    await sendCheck(client, standalone(fence), this.#ifMissing)
    if (!isQuiet) return true
    return rowsOf(await client.query(`SELECT 1 WHERE ${NOTED_VERDICT} = 'accepted'`, [])).length > 0
  }
}
