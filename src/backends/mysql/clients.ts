/** Opens connections with the application's MySQL client. Only the members that are used are declared. */
import type { Socket } from 'node:net'
import { MandateError, messageOf } from '../../errors.ts'
import { destroySoon, POOL_HINT } from '../database/link.ts'
import { loadMysql } from './load-client.ts'
import type { SqlConnection } from '../database/sql-requests.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { HangingStatements } from './hanging-statements.ts'
import { isTlsOptional, mysqlOptions } from '../database/client-tls.ts'
import { isUrlSource, urlFrom, type UrlProvider } from '../database/url-source.ts'
import { queryBy, withValues } from './query.ts'
import { copierOf } from './pool.ts'
import { openSocket, type StreamRequest } from './socket.ts'

interface Field {
  buffer(): Buffer | null
}

/** A `mysql2/promise` connection. */
export interface MysqlConnection {
  readonly config?: { readonly database?: string | undefined }
  readonly threadId?: number | null | undefined
  query(options: {
    readonly sql: string
    readonly rowsAsArray: boolean
    readonly nestTables: boolean
    readonly typeCast: (field: Field) => unknown
  }): Promise<readonly [unknown, ...unknown[]]>
  on(event: 'error' | 'end', listener: (error?: Error) => void): unknown
  off(event: 'error' | 'end', listener: (error?: Error) => void): unknown
  destroy(): void
}

/** A `mysql2/promise` pool. */
export interface MysqlPool {
  readonly pool?: unknown
  getConnection(): Promise<MysqlConnection>
}

/** The callback pool behind a promise pool. */
interface CorePool {
  readonly config?: { readonly connectionConfig?: MysqlConnection['config'] }
}

/** A `mysql2` pool or connection with the callback API. */
export interface MysqlWithCallbacks {
  promise(): MysqlPool | MysqlConnection
}

export type MysqlDatabase = string | UrlProvider | MysqlPool | MysqlConnection | MysqlWithCallbacks

export interface Connection extends SqlConnection {
  /** The names of the locks that the connection holds. */
  readonly locks: Set<string>
  readonly threadId: number | undefined
}

export interface ConnectOptions {
  readonly signal: AbortSignal
  readonly lost: () => void
}

export interface ConnectionSource {
  connect(o: ConnectOptions): Promise<Connection>
  /** False if `connect` returns the same connection each time. */
  readonly isPool: boolean
  /** A likely reason why no connection opens. */
  readonly hint?: string
}

/**
 * Limits the wait for a row lock, because a hanging transaction would block all later statements on this connection.
 * The wait for a table is limited too, because MySQL keeps running the statement of a client that has left. The session
 * is made read-only on a read-only server, because `read_only` does not apply to users such as root, who would
 * otherwise elect on a replica. MySQL executes the comments with a number, and MariaDB those with M.
 */
const SETTINGS = `SET SESSION innodb_lock_wait_timeout = 1, lock_wait_timeout = 3, autocommit = 1,
  time_zone = '+00:00', sql_safe_updates = 0, /*!80000 transaction_isolation */ /*M! tx_isolation */ = 'REPEATABLE-READ',
  /*!80000 transaction_read_only = @@global.transaction_read_only */ /*M! tx_read_only = @@global.tx_read_only */
    OR concat(@@global.read_only) NOT IN ('0', 'OFF')`

const ROWS_AS_TEXT = {
  rowsAsArray: false,
  nestTables: false,
  typeCast: (field: Field) => field.buffer()?.toString() ?? null,
}

export function sourceOf(database: MysqlDatabase): ConnectionSource {
  const hanging = new HangingStatements()
  if (isUrlSource(database))
    return { isPool: true, connect: async (o) => byUrl(await urlFrom(database), hanging, o) }
  const client = 'promise' in database ? database.promise() : database
  if ('getConnection' in client) {
    const copy = copierOf(client)
    if (copy !== undefined) return { isPool: true, connect: (o) => byPool(copy(), hanging, o) }
    return { isPool: true, hint: POOL_HINT, connect: (o) => byPool(client, hanging, o) }
  }
  // The application's own connection stays open.
  return { isPool: false, connect: ({ lost }) => prepared(client, lost, () => undefined) }
}

async function byPool(
  pool: MysqlPool,
  hanging: HangingStatements,
  { signal, lost }: ConnectOptions,
): Promise<Connection> {
  // The last user of a borrowed connection may have left a transaction open, in which no win would be committed.
  const reset = async (lent: MysqlConnection): Promise<void> => {
    await lent.query({ sql: 'ROLLBACK AND NO CHAIN NO RELEASE', ...ROWS_AS_TEXT })
    // The last user may also have selected another database, which has its own elections. The pool's configuration
    // comes first, because `changeUser` overwrites the connection's.
    const { database = '' } =
      (pool.pool as CorePool | undefined)?.config?.connectionConfig ?? lent.config ?? {}
    if (database) await lent.query({ sql: `USE \`${database.replaceAll('`', '``')}\``, ...ROWS_AS_TEXT })
  }
  const lent = await pool.getConnection()
  try {
    await settledOrAborted(reset(lent), signal)
    // The connection is destroyed, because its settings must not reach the next user.
    const preparing = prepared(lent, lost, () => destroy(lent)).then((ready) => hanging.admit(ready))
    return endingStatements(await settledOrAborted(preparing, signal))
  } catch (error) {
    destroy(lent)
    throw error
  }
}

function destroy(lent: MysqlConnection): void {
  lent.destroy()
  destroySoon(lent)
}

/** `mysql2` never settles a statement whose connection was destroyed. */
function endingStatements(connection: Connection): Connection {
  const running = new Set<(error: Error) => void>()
  return {
    ...connection,
    query: (...statement) =>
      new Promise((resolve, reject) => {
        running.add(reject)
        void connection
          .query(...statement)
          .then(resolve, reject)
          .then(() => running.delete(reject))
      }),
    close: async () => {
      await connection.close()
      // Deferred, so that a statement that the server has refused rejects with the server's error.
      setImmediate(() => running.forEach((reject) => reject(new Error('the connection was closed'))))
    },
  }
}

async function byUrl(
  url: string,
  hanging: HangingStatements,
  { signal, lost }: ConnectOptions,
): Promise<Connection> {
  const options = mysqlOptions(url)
  const { createConnection } = await loadMysql()
  signal.throwIfAborted()
  let socket: Socket | undefined
  // `mysql2` never destroys a socket, so with an unresponsive server it would keep this process alive.
  const stream = (request: StreamRequest): Socket => (socket = openSocket(request, isTlsOptional(url)))
  const giveUp = (): void => void socket?.destroy(signal.reason as Error)
  const closed = async (): Promise<void> => {
    if (socket?.closed === false) await new Promise((resolve) => socket?.once('close', resolve))
  }
  try {
    const connecting = createConnection({ ...options, stream, multipleStatements: true })
    signal.addEventListener('abort', giveUp)
    const connection = await connecting
    const ready = await prepared(connection, lost, () => {
      void connection.end()
      socket?.destroySoon()
      return closed()
    })
    return await hanging.admit(ready)
  } catch (error) {
    if (socket === undefined) {
      // The value of `ssl` may hold a key or its passphrase.
      const reason = messageOf(error).replace(/^Unknown SSL profile.*/s, 'the value of ssl is not valid JSON')
      const forTls = '. For TLS write sslmode=verify-full'
      const message = `mysql2 refuses the URL: ${reason}${/[?&]ssl=/.test(options.uri) ? forTls : ''}`
      throw new MandateError('INVALID_OPTIONS', message, { option: 'database' })
    }
    socket.destroy()
    await closed()
    throw error
  } finally {
    signal.removeEventListener('abort', giveUp)
  }
}

const ignore = (): void => undefined

async function prepared(
  client: MysqlConnection,
  lost: () => void,
  end: () => void | Promise<void>,
): Promise<Connection> {
  client.on('error', lost)
  client.on('end', lost)
  const send = async (sql: string): Promise<unknown> => {
    const [result] = await client.query({ sql, ...ROWS_AS_TEXT }).catch((error: unknown) => {
      // If a statement is running, the client reports a lost connection only to that statement.
      if ((error as { readonly fatal?: unknown }).fatal === true) lost()
      throw error
    })
    return result
  }
  const stopListening = (): void => {
    client.off('end', lost)
    client.off('error', lost)
    // An error without a listener would crash the process. Removing it first avoids duplicates on a reused connection.
    client.off('error', ignore)
    client.on('error', ignore)
  }
  const query = await queryBy(send, SETTINGS).catch((error: unknown) => {
    stopListening()
    throw error
  })
  return {
    locks: new Set(),
    threadId: client.threadId ?? undefined,
    query,
    queryNow: (text, values) => writeQuery(client, withValues(text, values)),
    close: async () => {
      stopListening()
      await end()
    },
  }
}

/** Writes the packet itself, because `mysql2` would queue the statement behind one that is running. */
function writeQuery(client: MysqlConnection, sql: string): void {
  const COM_QUERY = 3
  const QUERY_ATTRIBUTES = 1 << 27
  const core = Reflect.get(client, 'connection') as {
    readonly config: { readonly clientFlags: number }
    readonly serverCapabilityFlags: number
    write(packet: Buffer): void
  }
  const hasAttributes = (core.config.clientFlags & core.serverCapabilityFlags & QUERY_ATTRIBUTES) !== 0
  const header = [0, 0, 0, 0, COM_QUERY, ...(hasAttributes ? [0, 1] : [])]
  const packet = Buffer.concat([Buffer.from(header), Buffer.from(sql)])
  packet.writeUIntLE(packet.length - 4, 0, 3)
  core.write(packet)
}
