/** Elections in tables of MySQL or MariaDB. */
import { MandateError } from '../../errors.ts'
import type { Metadata } from '../../contract/backend.ts'
import type { Bid, Call, Claimed, LivingSession, SeenElection } from '../database/election-table.ts'
import type { NewSession, SessionIdentity } from '../database/election-table.ts'
import { codeOf } from '../database/sql-failure.ts'
import type { SqlServer } from '../database/sql-failure.ts'
import { SqlTable } from '../database/sql-table.ts'
import type { Row, SqlTableOptions } from '../database/sql-table.ts'
import type { Connection } from './clients.ts'
import { IS_WRITABLE, type Statements } from './statements.ts'

export const MYSQL: SqlServer = {
  name: 'MySQL',
  codes: {
    login: /^(ER_ACCESS_DENIED_ERROR|PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED)$/,
    rights: /^ER_(DB|TABLE|COLUMN)ACCESS_DENIED/,
    missing: /^ER_NO_SUCH_TABLE$/,
    foreign: /^ER_(BAD_FIELD_ERROR|WRONG_VALUE_COUNT_ON_ROW)$/,
    database: /^ER_(BAD|NO)_DB_ERROR$/,
    locked: /^ER_LOCK_WAIT_TIMEOUT$/,
    readOnly: /^ER_(OPTION_PREVENTS_STATEMENT|CANT_EXECUTE_IN_READ_ONLY|READ_ONLY_MODE)/,
  },
  // A node of Galera that has lost its cluster answers with the second one.
  spoilt: /^ER_(MUST_CHANGE_PASSWORD|UNKNOWN_COM_ERROR)$/,
  hints: {
    PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED:
      "it takes this password over TLS only. Add 'ssl={}' to the URL, or 'ssl: {}' to the options of the pool. " +
      'If the server made its own certificate, also name its ca.pem in NODE_EXTRA_CA_CERTS',
  },
}

/** Another transaction holds a row, or was faster. Nothing was written. */
const isConflict = (error: unknown): boolean =>
  ['ER_LOCK_WAIT_TIMEOUT', 'ER_LOCK_DEADLOCK', 'ER_CHECKREAD'].includes(codeOf(error))

export class MysqlTable extends SqlTable<Connection, Statements> {
  /**
   * Elections with a `take` whose answer is missing. Its transaction may still hold the row. The next `take` would wait
   * for it, and delay the renewals of this process.
   */
  readonly #unanswered = new Set<string>()
  #hasJoined = false
  #wasWritable = false
  /** When a read last left a server that had become read-only, by `performance.now()`. */
  #leftAtMs = -Infinity

  constructor(options: SqlTableOptions<Connection, Statements>) {
    super(options, MYSQL)
  }

  override async join(session: NewSession, o: Call): Promise<number> {
    const hasLeft = !this.#hasJoined && this.#leftAtMs !== -Infinity
    this.#hasJoined = true
    // A connection that was opened on a read-only server stays read-only.
    if (hasLeft) await this.#abandon(o)
    return super.join(session, o)
  }

  override async renew(session: LivingSession, o: Call): Promise<string | undefined> {
    const server = await super.renew(session, o)
    if (server !== undefined) await this.#lock('hold', session.id, o)
    return server
  }

  override async leave(session: SessionIdentity, o: Call): Promise<void> {
    await super.leave(session, o)
    void this.#lock('drop', session.id, o)
  }

  async make(election: string, o: Call): Promise<void> {
    await this.ask(this.options.statements.make, [election], o)
  }

  override async take(bid: Bid, o: Call): Promise<bigint | undefined> {
    const { election, seen } = bid
    const { test } = this.options.statements
    if (this.#unanswered.has(election) && (await this.ask(test, [election, seen], o)).length === 0)
      return undefined
    this.#unanswered.add(election)
    try {
      const token = await super.take(bid, o)
      this.#unanswered.delete(election)
      return token
    } catch (error) {
      if (!isConflict((error as Error).cause)) throw error
      return undefined
    }
  }

  override async free(claimed: Claimed, o: Call): Promise<boolean> {
    const wasHeld = await super.free(claimed, o)
    void this.#lock('ring', claimed.session, o)
    return wasHeld
  }

  override async publish(claimed: Claimed, metadata: Metadata, o: Call): Promise<boolean> {
    const isWritten = await super.publish(claimed, metadata, o)
    void this.#lock('ring', claimed.session, o)
    // Some servers count only the rows that a statement has really changed.
    return isWritten || (await this.read(claimed.election, o)).session === claimed.session
  }

  /** A write that has changed nothing may have met a server that only reads. */
  protected override async ask(text: string, values: readonly unknown[], o: Call): Promise<readonly Row[]> {
    const rows = await super.ask(text, values, o)
    if (rows.length > 0 || !text.includes(IS_WRITABLE)) return rows
    if ((await super.ask(this.options.statements.isReadOnly, [], o)).length === 0) return rows
    this.options.onReadOnly?.()
    await this.#abandon(o)
    const message = 'this server only reads, as a replica does: read_only is set'
    throw new MandateError('BACKEND_UNAVAILABLE', message, {}, { kind: 'read-only' })
  }

  protected override async inspect(o: Call): Promise<void> {
    // The variable is deprecated, and a proxy may refuse it.
    const found = await this.ask(this.options.statements.logsStatements, [], o).catch(() => [])
    if (found.length === 0) return
    const reason =
      'binlog_format is STATEMENT, so a replica computes other tokens, and after a fail-over nobody may be elected: set it to ROW or MIXED'
    const error = new MandateError('INVALID_OPTIONS', reason, { option: 'database' })
    this.options.env.report({ during: 'reading the settings of the server', error })
  }

  /** An observer writes nothing that could be refused. True at most once a lease, and never for a replica from the start. */
  protected override isDemoted(row: Row): boolean {
    const readOnly = row['read_only'] as string | undefined
    // A single connection reaches no other server.
    if (readOnly === undefined || this.#hasJoined || this.options.lockWait === undefined) return false
    const isWritable = ['0', 'OFF'].includes(readOnly)
    this.#wasWritable ||= isWritable
    if (isWritable || !this.#wasWritable || performance.now() - this.#leftAtMs < this.options.leaseMs)
      return false
    this.#leftAtMs = performance.now()
    return true
  }

  protected override watch(leader: Claimed, row: Row): Partial<SeenElection> {
    return { isNoticed: row['can_hear'] === '1' && this.options.lockWait?.covers(leader) === true }
  }

  /** The next statement gets a new connection, which may reach the new primary. */
  async #abandon({ signal }: Call): Promise<void> {
    await this.options.link.run(signal, async (_, abandon) => abandon()).catch(() => undefined)
  }

  /**
   * Releases the lock of a session for a moment (`ring`) or for good (`drop`), or takes it again (`hold`): a lock ends
   * with its connection. No caller waits for the answer to a release, because the write before it counts in any case.
   */
  async #lock(how: 'hold' | 'ring' | 'drop', session: string, { signal }: Call): Promise<void> {
    const { link, statements } = this.options
    const lock = async ({ locks, query }: Connection): Promise<void> => {
      if (locks.has(session) !== (how !== 'hold')) return
      const [row] = await query(statements[how], [session])
      // A connection that was lost may still hold it.
      if (row?.['is_held'] === '1') locks.add(session)
      else locks.delete(session)
    }
    // If a cluster refuses locks, elections are read at short intervals.
    await link.run(signal, lock).catch(() => undefined)
  }
}
