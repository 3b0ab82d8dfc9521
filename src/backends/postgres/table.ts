/** Elections in tables of PostgreSQL. */
import { isMandateError, MandateError } from '../../errors.ts'
import type { Call, Claimed, SeenElection, SessionIdentity } from '../database/election-table.ts'
import { LOCK_WAIT_S } from '../database/lock-wait.ts'
import { codeOf, ROW_SECURITY_FIX } from '../database/sql-failure.ts'
import { isTrue, SqlTable } from '../database/sql-table.ts'
import type { Row, SqlConnection, SqlTableOptions } from '../database/sql-table.ts'
import type { PostgresLink } from './link.ts'
import type { Statements } from './statements.ts'

const UNKNOWN_AUTHORITY =
  "its certificate is self-signed, or of an unknown authority. Add 'sslrootcert=FILE' to the URL, with that authority as PEM in UTF-8"

const SERVER = {
  name: 'PostgreSQL',
  codes: {
    login: /^28/,
    rights: /^(42501|3F000)$/,
    missing: /^42P01$/,
    foreign: /^42703$/,
    database: /^3D000$/,
    locked: /^55P03$/,
    readOnly: /^(25006|55000)$/,
  },
  conflict: /^40001$/,
  otherRights: ', USAGE on their schema and CONNECT on the database',
  hints: {
    '3F000': 'this user sees no schema for the tables; if there is none, begin with CREATE SCHEMA',
    '42P10': 'a table of the elections has no primary key. Wait for the end of a restore, or add that key',
    DEPTH_ZERO_SELF_SIGNED_CERT: UNKNOWN_AUTHORITY,
    SELF_SIGNED_CERT_IN_CHAIN: UNKNOWN_AUTHORITY,
    UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNKNOWN_AUTHORITY,
    UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNKNOWN_AUTHORITY,
  },
}

interface PostgresTableOptions extends SqlTableOptions<SqlConnection, Statements> {
  readonly link: PostgresLink
  readonly prefix: string
}

export class PostgresTable extends SqlTable<SqlConnection, Statements> {
  readonly #link: PostgresLink
  readonly #prefix: string

  constructor(options: PostgresTableOptions) {
    super(options, SERVER)
    this.#link = options.link
    this.#prefix = options.prefix
  }

  protected override async inspect(o: Call): Promise<void> {
    await this.#refuseHiddenRows(o)
    await this.#reportOtherSchemas(o)
  }

  /** The server refuses only writes. An observer would find every election vacant. @throws FORBIDDEN */
  async #refuseHiddenRows(o: Call): Promise<void> {
    const [table] = await this.ask(this.options.statements.hidden, [], o).catch((error: unknown) => {
      // A login needs no right to the catalog of policies.
      if (isMandateError(error, 'FORBIDDEN')) return []
      throw error
    })
    if (table === undefined) return
    const reason = `row-level security hides the rows of ${String(table['answer'])}`
    throw new MandateError('FORBIDDEN', `${reason}: ${ROW_SECURITY_FIX}`, { reason })
  }

  /** Logins with another `search_path` find other tables of the same name, and elect a leader of their own. */
  async #reportOtherSchemas(o: Call): Promise<void> {
    const found = await this.ask(this.options.statements.schemas, [], o)
    const [own, ...others] = found.map((row) => String(row['answer']))
    if (others.length === 0) return
    const message =
      `this login elects in the schema ${own}, by the search_path of its connection, and the tables in ${others.join(', ')} have other leaders: ` +
      'if they belong together, stop all processes and name one schema in their prefix; ' +
      `otherwise write prefix=${own}.${this.#prefix}`
    const error = new MandateError('INVALID_OPTIONS', message, { option: 'prefix', value: this.#prefix })
    this.options.env.report({ during: 'looking for the tables', error })
  }

  override async leave(session: SessionIdentity, o: Call): Promise<void> {
    const wasLocked = this.#link.locked.delete(session.id) && this.#link.keepsLocks
    await super.leave(session, o)
    // The connection may outlive many sessions, and the server has room for some thousand locks.
    if (wasLocked) await this.ask(this.options.statements.unlock, [session.id], o)
  }

  /** New transactions of the guard pass a waiting release, so they could keep the row locked for ever. */
  override async free(claimed: Claimed, o: Call): Promise<boolean> {
    try {
      return await super.free(claimed, o)
    } catch (error) {
      const { election, session, seen } = claimed
      if (this.isLocked(error)) await this.ask(this.options.statements.resigned, [election, session, seen], o)
      throw error
    }
  }

  isLocked(error: unknown): boolean {
    return SERVER.codes.locked.test(codeOf((error as Error).cause))
  }

  async prove(session: string, o: Call): Promise<void> {
    const { locked, keepsLocks } = this.#link
    if (keepsLocks && !locked.has(session)) await this.ask(this.options.statements.lock, [session], o)
    locked.add(session)
  }

  protected override watch(leader: Claimed, row: Row): Partial<SeenElection> {
    if (!isTrue(row['is_by_token'])) return {}
    if (isTrue(row['is_unwatched'])) this.options.lockWait?.covers(leader)
    // The process that waits for the leader's lock may die. Then another one has to wait for it.
    const freeInMs = Math.min(Number(row['free_in_ms']), LOCK_WAIT_S * 500)
    return { exclusivity: 'token', freeInMs }
  }
}
