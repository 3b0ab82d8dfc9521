/**
 * Keeps the newest token in a row of PostgreSQL, and checks it in the transaction that writes. So only writes of the
 * newest leader are committed. No clock is involved.
 */
import { fieldsOf } from '../clients/foreign-data.ts'
import { MandateError, shown } from '../errors.ts'
import { checkFence, checkOptionNames, foreignScope, staleToken, warnOnce } from './guard.ts'
import type { Fence, FenceJson } from './guard.ts'
import { isRecord } from '../input/values.ts'
import { NOT_SHOWN, invalidOption } from '../input/invalid-option.ts'

/** The members of a `pg` client that are used. It must be one connection, not a pool. */
export interface PostgresClient {
  query(text: string, values: unknown[]): Promise<{ readonly rows: readonly unknown[] }>
  /** `I`: outside of a transaction, as far as the client knows. Older versions have no such method. */
  getTransactionStatus?(): unknown
}

export interface PostgresGuardOptions {
  /** The name of the table, perhaps with its schema. @default 'mandate_fence' */
  readonly table?: string | undefined
  /**
   * For an election of `postgres()` in the same database: the `prefix` of that backend, by default 'mandate'. The guard
   * then reads the election itself, in one statement, and needs no table of its own. Call it before your writes.
   */
  readonly elections?: string | undefined
  /**
   * How long a checked transaction may be idle, in ms, unless the server has a limit already. Then PostgreSQL ends the
   * connection, because a frozen leader would otherwise block its successor. 0: no limit.
   * @default 5000
   */
  readonly idleMs?: number | undefined
}

export interface PostgresGuard {
  /** The statement that creates the table, for use in a migration. Empty with `elections`. */
  readonly schema: string
  /**
   * Call it inside your transaction, before you read what your writes depend on: an older leader may write until then. Let its
   * error roll the transaction back. Until the end of the transaction no newer leader is accepted. Transactions of one
   * leader do not wait for each other.
   * @throws LEADERSHIP_LOST, CLUSTER_MISMATCH; INVALID_OPTIONS outside of a transaction, or for an unfit client; errors of the client
   */
  check(client: PostgresClient, fence: Fence | FenceJson): Promise<void>
}

/** @throws INVALID_OPTIONS */
export function postgresGuard(options: PostgresGuardOptions = {}): PostgresGuard {
  checkOptionNames(options, ['table', 'elections', 'idleMs'])
  const { table: named = 'mandate_fence', elections, idleMs = 5000 } = options
  for (const [option, name] of Object.entries({ table: named, elections: elections ?? 'mandate' }))
    if (typeof name !== 'string' || !/^[a-z_][a-z0-9_]{0,62}(\.[a-z_][a-z0-9_]{0,62})?$/.test(name))
      throw new MandateError(
        'INVALID_OPTIONS',
        `${option} is '${name}': expected a lower-case name, with its schema or without`,
        { option, value: name },
      )
  if (!Number.isInteger(idleMs) || idleMs < 0 || idleMs >= 2 ** 31)
    throw new MandateError(
      'INVALID_OPTIONS',
      `idleMs is ${shown(idleMs)}: expected a whole number of ms, or 0`,
      {
        option: 'idleMs',
        value: idleMs,
      },
    )
  // Set until the end of the transaction, in the statement that locks the row, so that it costs no round trip.
  const limitIdle =
    idleMs === 0
      ? '1'
      : `CASE current_setting('${IDLE_SETTING}') WHEN '0' THEN set_config('${IDLE_SETTING}', '${idleMs}', true) END`
  if (elections !== undefined) return { schema: '', check: electionCheck(quoteSchema(elections), limitIdle) }
  const table = quoteSchema(named)
  return {
    schema: `CREATE TABLE IF NOT EXISTS ${table} (election text PRIMARY KEY, scope text NOT NULL, token bigint NOT NULL)`,
    check: tokenCheck(table, limitIdle, Math.min(idleMs + LONG_WAIT_MS, 2 ** 31 - 1)),
  }
}

/** Each statement takes the election, the scope and the token. */
function tokenStatements(table: string, limitIdle: string) {
  // New shared locks of a row pass a transaction that waits for it, so a busy old leader would keep the new one out. An
  // advisory lock has a queue. Its result is cast, because Prisma cannot read `void`.
  const queue = `(${LOCK_CLASS}, hashtext(tableoid::text || election))::text`
  const row = 'election = $1 AND scope = $2'
  return {
    /** Keeps newer tokens out, and allows other writes of this leader. */
    share: `SELECT ${limitIdle}, pg_advisory_xact_lock_shared${queue} FROM ${table} WHERE ${row} AND token = $3 FOR SHARE`,
    findNewer: `SELECT 1 FROM ${table} WHERE election = $1 AND (scope <> $2 OR token > $3)`,
    /** DO UPDATE would wait for the row outside of the queue, also if the row has this token already. */
    insert: `INSERT INTO ${table} (election, scope, token) VALUES ($1, $2, $3) ON CONFLICT (election) DO NOTHING RETURNING ${limitIdle}`,
    lockOlder: `SELECT ${limitIdle}, pg_advisory_xact_lock${queue} FROM ${table} WHERE ${row} AND token < $3`,
    /** A SELECT, because TypeORM answers an UPDATE with `[rows, count]`. */
    raise: `WITH raised AS (UPDATE ${table} SET token = $3 WHERE ${row} AND token < $3 RETURNING 1) SELECT 1 FROM raised`,
  }
}

/** Locks the row of the newest token until the end of the transaction. Stores a token that is newer still. */
function tokenCheck(table: string, limitIdle: string, warnMs: number): PostgresGuard['check'] {
  const sql = tokenStatements(table, limitIdle)
  let warnedToken: bigint | undefined
  const warnOfToken = (fence: Fence): void => {
    if (fence.token !== warnedToken) warnOfWait(fence)
    warnedToken = fence.token
  }
  return async (client, given) => {
    const fence = checkFence(given)
    const values = [fence.election, fence.scope, fence.token.toString()]
    const hasRow = async (text: string): Promise<boolean> =>
      rowsOf(await client.query(text, values)).length > 0
    await assertInside(client, table, 'run guard.schema in a migration')
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      if (await hasRow(sql.share)) return
      // Old transactions that waited in the queue hold a shared lock by now. At the row they would wait for each other.
      if (await hasRow(sql.findNewer)) break
      const warning = setTimeout(() => warnOfToken(fence), warnMs).unref()
      try {
        if (await hasRow(sql.insert)) return
        if ((await hasRow(sql.lockOlder)) && (await hasRow(sql.raise))) return
      } finally {
        clearTimeout(warning)
      }
    }
    throw await refusal(client, table, fence)
  }
}

/** `idleMs` does not end a leader that is frozen while a statement waits for it, as a cursor does. */
function warnOfWait({ election }: Fence): void {
  const holders = `SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = ${LOCK_CLASS} AND granted`
  const text =
    `postgresGuard: the leader of '${election}' waits for an open transaction of an earlier leader, or for its own first one. ` +
    `If an earlier leader hangs, end it, or call pg_terminate_backend for its connection, which is among: ${holders}`
  process.emitWarning(text, { type: 'MandateWarning' })
}

function otherBackend(scope: string): MandateError<'CLUSTER_MISMATCH'> {
  const message = `the token is of '${scope}', and \`elections\` is only for those of postgres(): leave that option out`
  return new MandateError('CLUSTER_MISMATCH', message, { expected: 'postgres:', actual: scope })
}

/** TypeORM returns the rows themselves. Sequelize's `[rows, metadata]` must not count as two rows. */
function rowsOf(result: { readonly rows: readonly unknown[] }): readonly unknown[] {
  if (Array.isArray(result?.rows)) return result.rows
  if (Array.isArray(result) && result.every(isRecord)) return result
  throw invalidOption('client', NOT_SHOWN, 'one whose query() returns { rows }, or the rows themselves')
}

/** A schema may be named as a keyword is, such as `user`. */
const quoteSchema = (name: string): string => name.replace(/^(\w+)\./, '"$1".')

/** Locks the row of the election until the end of the transaction, so that no other candidate can win it meanwhile. */
function electionCheck(prefix: string, limitIdle: string): PostgresGuard['check'] {
  // Without the row the division fails. That also ends the transaction of a caller who ignores the error.
  // Without the session and the mark of a resignation, overlapping transactions of a former leader could keep the row locked for ever.
  const text = `SELECT 1 / count(*), ${limitIdle} FROM (
  SELECT FROM ${prefix}_election WHERE name = $1 AND token = $2
    AND EXISTS (SELECT FROM ${prefix}_session s WHERE s.id = session AND s.expires_at > now())
    AND NOT EXISTS (SELECT FROM ${prefix}_election r WHERE r.name = chr(2) || $1 AND r.token = $2)
    AND $3 = (SELECT 'postgres:' || scope FROM ${prefix}_store) FOR SHARE) held`
  const known = new WeakSet<PostgresClient>()
  return async (client, given) => {
    const { election, token, scope } = checkFence(given)
    // Asking the server costs a round trip. It is needed once for each client, and unless the client knows of a transaction.
    const mayBeOutside = !known.has(client) || (client.getTransactionStatus?.() ?? 'I') === 'I'
    if (mayBeOutside)
      await assertInside(client, `${prefix}_election`, 'use the database and the prefix of the backend')
    known.add(client)
    try {
      const answer: unknown = await client.query(text, [election, token.toString(), scope])
      if (answer === undefined)
        warnOfClient(
          'query() resolved with nothing, so its errors may be lost: return the result of the statement',
        )
    } catch (error) {
      if (!hasState(error, DIVISION_BY_ZERO)) throw error
      const fence = { election, token, scope }
      throw scope.startsWith('postgres:') ? staleToken(fence) : otherBackend(scope)
    }
  }
}

/**
 * Uses LOCK TABLE, because the server refuses it outside of a transaction. The lock is the same as that of a SELECT.
 * @throws INVALID_OPTIONS
 */
async function assertInside(client: PostgresClient, table: string, fixIfMissing: string): Promise<void> {
  if (typeof client?.query !== 'function')
    throw invalidOption(
      'client',
      NOT_SHOWN,
      'a connection with query(text, values), as a client of pg has it',
    )
  // An idle pool lends the same connection each time, so the server sees a transaction.
  if ('totalCount' in client)
    warnOfClient(
      'the client is a pool, so a write may miss the checked transaction: use a client of pool.connect()',
    )
  try {
    const locked = client.query(`LOCK TABLE ${table} IN ACCESS SHARE MODE`, []) as
      | PromiseLike<unknown>
      | undefined
    if (locked === undefined)
      throw invalidOption('client', NOT_SHOWN, 'one whose query() returns the promise of its result')
    await locked
  } catch (error) {
    // Programs may rely on the code in the error of the driver, so the advice is a warning.
    if (hasState(error, UNDEFINED_TABLE)) warnOfClient(`the client finds no table ${table}: ${fixIfMissing}`)
    throw hasState(error, NO_ACTIVE_TRANSACTION) ? outsideOfTransaction() : error
  }
}

/** These clients are not refused, because programs that use them may seem to work. */
function warnOfClient(text: string): void {
  warnOnce(`postgresGuard: ${text}`)
}

/** Sequelize has the error of the driver in `parent`, Prisma in `meta`, and other libraries in `cause`. */
function hasState(error: unknown, sqlState: string): boolean {
  const { parent, cause, meta } = fieldsOf(error)
  const ofAdapter = fieldsOf(fieldsOf(meta)['driverAdapterError'])['cause']
  return [error, parent, cause, meta, ofAdapter].some((each) => fieldsOf(each)['code'] === sqlState)
}

/** A check starts over if another transaction has stored a token, or deleted the row. */
const ATTEMPTS_MAX = 3
/** The first key of the advisory locks. */
const LOCK_CLASS = 7218
/** A wait that is so much longer than `idleMs` is reported. */
const LONG_WAIT_MS = 2000
const NO_ACTIVE_TRANSACTION = '25P01'
const UNDEFINED_TABLE = '42P01'
const DIVISION_BY_ZERO = '22012'
const IDLE_SETTING = 'idle_in_transaction_session_timeout'

async function refusal(client: PostgresClient, table: string, fence: Fence): Promise<MandateError> {
  const rows = rowsOf(
    await client.query(`SELECT scope, token::text AS token FROM ${table} WHERE election = $1`, [
      fence.election,
    ]),
  )
  const { scope, token } = (rows[0] ?? {}) as { readonly scope?: unknown; readonly token?: unknown }
  if (typeof scope === 'string' && scope !== fence.scope) return foreignScope(fence, scope)
  return staleToken(fence, typeof token === 'string' ? BigInt(token) : undefined)
}

function outsideOfTransaction(): MandateError<'INVALID_OPTIONS'> {
  return new MandateError(
    'INVALID_OPTIONS',
    'the token is checked outside of a transaction, where it protects nothing: send BEGIN before, on the same client ' +
      '(not a pool), and COMMIT after the writes',
    { option: 'client', expected: 'a client with an open transaction' },
  )
}
