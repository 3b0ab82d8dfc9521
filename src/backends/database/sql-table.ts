/** Elections in the tables of a database that speaks SQL. */
import { MandateError } from '../../errors.ts'
import type { BackendEnv, MemoChange, Metadata } from '../../contract/backend.ts'
import type {
  Bid,
  Call,
  Claimed,
  ElectionTable,
  LivingSession,
  NewSession,
  ReadCall,
  SeenElection,
  SessionIdentity,
} from './election-table.ts'
import type { Link } from './link.ts'
import type { LockWait } from './lock-wait.ts'
import { codeOf, sqlFailure, TABLE_DROPPED } from './sql-failure.ts'
import type { SqlServer } from './sql-failure.ts'

export interface Row {
  readonly [column: string]: unknown
}

export interface SqlConnection {
  /** `$1` in the text stands for the first value. */
  query(text: string, values?: readonly unknown[]): Promise<readonly Row[]>
  close(): Promise<void>
}

/** Each database writes these in its own way. A single value is in the column `answer`. */
export interface SqlStatements {
  /** Create the tables. The last one also fills them if they were emptied. */
  readonly schema: readonly string[]
  /** Answers as `ElectionTable.prepare`, and with no row if the tables were emptied. */
  readonly scope: string
  /**
   * Until the longest lease has passed that any session may still rely on, nobody may win. $1: the lease of this
   * process in ms.
   */
  readonly quiet: string
  /**
   * $1: candidate, $2: session, $3: its life in ms, $4: its lease in ms. Answers with the time for which another session
   * of this candidate still lives.
   */
  readonly join: string
  /** $1: session, $2: its life in ms. Answers as `ElectionTable.renew`, and with no row if the session has expired. */
  readonly renew: string
  /** $1: session. */
  readonly leave: string
  /** $1: election, $2: a session to renew, $3: its life in ms. */
  readonly read: string
  /**
   * $1: election, $2: the token that was read, $3: session, $4: lease in ms, $5: candidate, $6: metadata, $7: a lower
   * bound of the new token, $8: -1 in token mode, else 0. Answers with the new token.
   */
  readonly take: string
  /**
   * $1: election, $2: session, $3: its token, or the one that it read. A late release of an earlier leadership names
   * neither. Answers whether the session held the election.
   */
  readonly free: string
  /** $1: election, $2: session, $3: metadata. */
  readonly publish: string
  /** $1: the row. */
  readonly readMemo: string
  /** $1: the row, $2: the text that was read, $3: the new one. */
  readonly writeMemo: string
}

export interface SqlTableOptions<Open extends SqlConnection, Statements extends SqlStatements> {
  readonly link: Pick<Link<Open>, 'run' | 'close'>
  /** Absent if there is only one connection. */
  readonly lockWait: LockWait<Open> | undefined
  readonly statements: Statements
  readonly leaseMs: number
  readonly env: BackendEnv
  /** Called when the server refuses a write, as a replica does. */
  readonly onReadOnly?: () => void
}

const EMPTIED = 'the table that ends in _store is empty'
const SEVERAL_ROWS =
  'the table that ends in _store has several rows, so tokens may be refused: stop all processes, keep the row whose scope your tokens have, and add the primary key'
const UNSEEN =
  'the tables were created, but a read does not find them: if a proxy sends reads to replicas, connect to the primary'

/** `true` in PostgreSQL is `1` in MySQL, and `t` in a pool that parses nothing. */
export const isTrue = (value: unknown): boolean => Number(value) === 1 || value === 't'

export abstract class SqlTable<
  Open extends SqlConnection,
  Statements extends SqlStatements,
> implements ElectionTable {
  protected readonly options: SqlTableOptions<Open, Statements>
  readonly #server: SqlServer
  #hadTables = false
  #isInspected = false
  /** When a read first found the server replaced, by `clock.monotonicMs()`. Undefined: a candidate has noted that. */
  #movedAtMs: number | undefined
  /** The time at which a read first found the tables empty, by `clock.monotonicMs()`. */
  #emptySinceMs: number | undefined
  /** For each statement, the time of its first failure since its last success, by `clock.monotonicMs()`. */
  readonly #failingSinceMs = new Map<string, number>()

  constructor(options: SqlTableOptions<Open, Statements>, server: SqlServer) {
    this.options = options
    this.#server = server
  }

  /** Waits for the lock of a leader, if it holds one, and returns what `row` says beyond the columns of all databases. */
  protected abstract watch(leader: Claimed, row: Row): Partial<SeenElection>

  /** Reports a setup that works today, and does harm later. */
  protected abstract inspect(o: Call): Promise<void>

  /** True: the connection that gave this row leads to a former primary. */
  protected isDemoted?(row: Row): boolean

  async prepare(o: Call): Promise<string> {
    const { schema, scope } = this.options.statements
    const readScope = () =>
      this.ask(scope, [], o).catch((error: unknown) => {
        if (!this.#server.codes.missing.test(codeOf((error as Error).cause))) throw error
      })
    // The tables often exist, and this user may not have the right to create any.
    let found = await readScope()
    if (found?.[0] === undefined) {
      for (const statement of found === undefined ? schema : schema.slice(-1))
        await this.ask(statement, [], o)
      found = await readScope()
    }
    if (found?.[0] === undefined) throw new MandateError('BACKEND_UNAVAILABLE', UNSEEN, {})
    this.#hadTables = true
    if (!this.#isInspected && found.length > 1)
      this.options.env.report({ during: 'looking for the tables', error: new Error(SEVERAL_ROWS) })
    if (!this.#isInspected) await this.inspect(o)
    this.#isInspected = true
    return String(found[0]['answer'])
  }

  async join({ id, candidateId, forMs, leaseMs }: NewSession, o: Call): Promise<number> {
    const [row] = await this.ask(this.options.statements.join, [candidateId, id, forMs, leaseMs], o)
    return Number(row?.['answer'] ?? 0)
  }

  async renew({ id, forMs }: LivingSession, o: Call): Promise<string | undefined> {
    const [row] = await this.ask(this.options.statements.renew, [id, forMs], o)
    return row === undefined ? undefined : String(row['answer'])
  }

  async leave({ id }: SessionIdentity, o: Call): Promise<void> {
    await this.ask(this.options.statements.leave, [id], o)
  }

  async read(election: string, o: ReadCall): Promise<SeenElection> {
    const { statements, leaseMs, env } = this.options
    const { id = '', forMs = 0 } = o.standby ?? {}
    const [row] = (await this.ask(statements.read, [election, id, forMs], o)) as readonly ElectionRow[]
    if (row === undefined) throw this.#emptied()
    this.#emptySinceMs = undefined
    // Only a candidate notes the move. An observer may read a replica that is promoted later, and knows no lease.
    if (isTrue(row.is_moved) && o.leaseMs !== undefined) {
      await this.ask(statements.quiet, [Math.max(leaseMs, o.leaseMs)], o)
      return this.read(election, o)
    }
    const nowMs = env.clock.monotonicMs()
    this.#movedAtMs = isTrue(row.is_moved) ? (this.#movedAtMs ?? nowMs) : undefined
    // Until a candidate notes the move, an observer waits for one lease before it reports a vacant election.
    const quietMs = (this.#movedAtMs ?? -Infinity) + leaseMs - nowMs
    const { session, holder, metadata } = row
    const token = BigInt(row.token ?? 0)
    const free = {
      token,
      session,
      leader: null,
      history: row.history,
      freeInMs: Math.max(Number(row.free_in_ms), quietMs),
      isRenewed: isTrue(row.is_renewed),
    }
    if (!isTrue(row.is_held) || session === null || holder === null || metadata === null) return free
    const leasesLeft = Number(row.leases_left)
    const leader = { id: holder, token, metadata: JSON.parse(metadata) as Metadata }
    return { ...free, leader, leasesLeft, ...this.watch({ election, session, seen: token }, row) }
  }

  /** Waits a lease for a restore to fill the tables. After that the candidate ends, because only a start fills them. */
  #emptied(): MandateError {
    const nowMs = this.options.env.clock.monotonicMs()
    this.#emptySinceMs ??= nowMs
    if (nowMs - this.#emptySinceMs < this.options.leaseMs)
      return new MandateError('BACKEND_UNAVAILABLE', EMPTIED, {})
    const reason = `${EMPTIED}: ${TABLE_DROPPED}`
    return new MandateError('FORBIDDEN', reason, { reason }, { kind: 'tables-lost' })
  }

  async take(bid: Bid, o: Call): Promise<bigint | undefined> {
    const { election, seen, session, leaseMs, candidateId, metadata, above, exclusivity } = bid
    const candidate = [session, leaseMs, candidateId, JSON.stringify(metadata)]
    const values = [election, seen, ...candidate, above, exclusivity === 'token' ? -1 : 0]
    const [row] = await this.ask(this.options.statements.take, values, o)
    return row === undefined ? undefined : BigInt(String(row['answer']))
  }

  async free({ election, session, seen }: Claimed, o: Call): Promise<boolean> {
    const [row] = await this.ask(this.options.statements.free, [election, session, seen], o)
    return isTrue(row?.['answer'])
  }

  async publish({ election, session }: Claimed, metadata: Metadata, o: Call): Promise<boolean> {
    const values = [election, session, JSON.stringify(metadata)]
    return (await this.ask(this.options.statements.publish, values, o)).length > 0
  }

  async readMemo(row: string, o: Call): Promise<string | null> {
    const [found] = await this.ask(this.options.statements.readMemo, [row], o)
    return (found?.['metadata'] ?? null) as string | null
  }

  writeMemo(row: string, { from, to }: MemoChange, o: Call): Promise<unknown> {
    return this.ask(this.options.statements.writeMemo, [row, from ?? '', to], o)
  }

  async close(): Promise<void> {
    await Promise.all([this.options.link.close(), this.options.lockWait?.close()])
  }

  protected async ask(
    text: string,
    values: readonly unknown[],
    { signal }: Call,
    triesLeft = 10,
  ): Promise<readonly Row[]> {
    const { link, statements } = this.options
    const { codes, spoilt, conflict } = this.#server
    try {
      return await link.run(signal, (open, abandon) =>
        // A new connection to the same address may reach the new primary.
        open.query(text, values).then(
          (rows) => {
            this.#failingSinceMs.delete(text)
            if (rows[0] !== undefined && this.isDemoted?.(rows[0]) === true) abandon()
            return rows
          },
          (error: unknown) => {
            if (codes.readOnly.test(codeOf(error))) this.options.onReadOnly?.()
            const isSpoilt = [codes.readOnly, spoilt].some((each) => each?.test(codeOf(error)))
            if (this.#hasFailedForALease(text) || isSpoilt) abandon()
            throw error
          },
        ),
      )
    } catch (error) {
      if (triesLeft > 1 && conflict?.test(codeOf(error)))
        return this.ask(text, values, { signal }, triesLeft - 1)
      if (!this.#hadTables || !codes.missing.test(codeOf(error)))
        throw sqlFailure(error, this.#server, statements.schema)
      const reason = `${(error as Error).message}: ${TABLE_DROPPED}`
      throw new MandateError('FORBIDDEN', reason, { reason }, { kind: 'tables-lost', cause: error })
    }
  }

  /**
   * Counts a failed statement, and is true at most once a lease. A connection keeps the rights, limits and settings of its
   * login, so only a new one shows that an operator has mended them.
   */
  #hasFailedForALease(text: string): boolean {
    const { statements, env, leaseMs } = this.options
    // Other statements may fail while the process leads. A new connection would then cost the leader its locks.
    if (![statements.join, statements.renew, statements.read].includes(text)) return false
    const nowMs = env.clock.monotonicMs()
    const sinceMs = this.#failingSinceMs.get(text) ?? nowMs
    this.#failingSinceMs.set(text, sinceMs)
    if (nowMs - sinceMs < leaseMs) return false
    this.#failingSinceMs.clear()
    return true
  }
}

interface ElectionRow extends Row {
  readonly token: string | null
  readonly session: string | null
  readonly holder: string | null
  readonly metadata: string | null
  /** The database may have lost its newest writes. */
  readonly is_moved: unknown
  readonly is_held: unknown
  readonly free_in_ms: unknown
  readonly leases_left: unknown
  readonly history?: string | null
  /** The session that the statement named was renewed. */
  readonly is_renewed?: unknown
}
