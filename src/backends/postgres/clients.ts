/** Opens connections with the PostgreSQL client of the application. Only the members that are used are declared. */
import { MandateError } from '../../errors.ts'
import { KEEP_ALIVE_MS, storeSocket } from '../../system/store-lookup.ts'
import { borrowAlive } from '../database/borrow-alive.ts'
import { destroySoon, POOL_HINT } from '../database/link.ts'
import type { Row, SqlConnection } from '../database/sql-table.ts'
import { pgOptions } from '../database/client-tls.ts'
import { loadPg } from './load-client.ts'

/** A connected client of `pg`. */
export interface PgClient {
  query(text: string, values?: unknown[]): Promise<{ readonly rows: readonly unknown[] }>
  /** `I`: outside of a transaction. Older versions have no such method. */
  getTransactionStatus?(): unknown
  on(event: 'notification', listener: (notice: { readonly payload?: string | undefined }) => void): unknown
  on(event: 'error' | 'end', listener: (error?: Error) => void): unknown
  off(event: 'notification', listener: (notice: { readonly payload?: string | undefined }) => void): unknown
  off(event: 'error' | 'end', listener: () => void): unknown
}

/** A pool of `pg`. */
export interface PgPool {
  readonly totalCount: number
  readonly idleCount?: number
  connect(): Promise<PgClient & { release(destroy?: boolean): void }>
}

/** The function that the package `postgres` returns. */
export interface PostgresJs {
  unsafe(
    text: string,
    values?: never[],
    options?: { readonly prepare: boolean },
  ): PromiseLike<readonly unknown[]>
  listen(
    channel: string,
    received: (payload: string) => void,
    listening?: () => void,
  ): Promise<{ unlisten(): Promise<void> }>
}

interface Opening {
  /** Closes a connection of our own, also while a statement waits for a silent server. */
  readonly signal?: AbortSignal
}

export interface ConnectionEvents extends Opening {
  notice(payload: string): void
  /** The connection has ended, and no more notices arrive. May be called twice. */
  lost(): void
}

export interface ListeningConnection extends SqlConnection {
  /** The id of the server process, as told at the login. A pooler makes one up. */
  readonly loginPid?: unknown
}

export interface ConnectionSource {
  /** Listens to the channel. */
  connect(channel: string, on: ConnectionEvents): Promise<ListeningConnection>
  /** Opens another connection, which does not listen. Absent if there is only one. */
  connectAside?(o: Opening): Promise<SqlConnection>
  /** True if all statements of a connection reach the same session of the server, which keeps locks. */
  readonly hasSessions: boolean
  /** A likely reason why no connection opens. */
  readonly hint?: string
}

export type PostgresDatabase = string | PgPool | PgClient | PostgresJs

export function sourceOf(database: PostgresDatabase, connectMs: number): ConnectionSource {
  if (typeof database === 'string') return fromClients(() => openUrl(database, connectMs))
  if ('unsafe' in database) return fromPostgresJs(database)
  if ('totalCount' in database) return { ...fromClients((signal) => lend(database, signal)), hint: POOL_HINT }
  const client = { client: database, isShared: true, close: () => Promise.resolve() }
  const hint = 'perhaps connect() was not called on the Client, or it is busy'
  return { connect: (channel, on) => listenBy(client, channel, on), hasSessions: true, hint }
}

interface OpenClient {
  readonly client: PgClient
  readonly isShared?: boolean
  close(): Promise<void>
}

function fromClients(open: (signal: AbortSignal | undefined) => Promise<OpenClient>): ConnectionSource {
  const openUntil = async ({ signal }: Opening): Promise<OpenClient> => {
    const opened = await open(signal)
    let closing: Promise<void> | undefined
    const giveUp = (): void => void close().catch(() => undefined)
    const close = async (): Promise<void> => {
      signal?.removeEventListener('abort', giveUp)
      await (closing ??= opened.close())
    }
    if (signal?.aborted === true) giveUp()
    else signal?.addEventListener('abort', giveUp)
    return { ...opened, close }
  }
  return {
    hasSessions: true,
    connect: async (channel, on) => listenBy(await openUntil(on), channel, on),
    connectAside: async (o) => connectionOf(await openUntil(o)),
  }
}

async function openUrl(url: string, connectMs: number): Promise<OpenClient> {
  const { default: pg } = await loadPg()
  const client = new pg.Client({
    ...pgOptions(url),
    connectionTimeoutMillis: connectMs,
    stream: storeSocket,
    keepAlive: true,
    keepAliveInitialDelayMillis: KEEP_ALIVE_MS,
    application_name: 'mandate',
  })
  // Without a listener, the end of a connection would end the process.
  client.on('error', () => undefined)
  await client.connect().catch((error: unknown) => {
    // After a login that it could not even try, `pg` leaves the socket open.
    client.end().catch(() => undefined)
    throw error
  })
  const close = (): Promise<void> => {
    destroySoon(client)
    return client.end()
  }
  return { client, close }
}

async function lend(pool: PgPool, signal: AbortSignal | undefined): Promise<OpenClient> {
  const borrow = async (): Promise<LentClient> => {
    const lent = await pool.connect()
    // The pool handles errors only while the connection is not lent.
    lent.on('error', () => undefined)
    return lent
  }
  // The last user may have left a transaction open, in which no win would be committed. A needless ROLLBACK is logged.
  const ask = async (lent: LentClient): Promise<void> => {
    const isOutside = (): boolean => lent.getTransactionStatus?.() === 'I'
    // A BEGIN may still be under way. If its transaction has failed, so does this statement.
    if (isOutside()) await lent.query('SELECT 1').catch(() => lent.query('ROLLBACK'))
    if (!isOutside()) await lent.query('ROLLBACK')
  }
  const client = await borrowAlive({ borrow, ask, destroy, hasIdle: () => pool.idleCount !== 0 }, signal)
  // The connection is destroyed. Otherwise its next user would get our notices.
  return { client, close: async () => destroy(client) }
}

type LentClient = Awaited<ReturnType<PgPool['connect']>>

function destroy(lent: LentClient): void {
  destroySoon(lent)
  lent.release(true)
}

/** The application may use its client, too. Its rollback would undo a renewal that was counted. */
function assertNoTransaction(client: PgClient): void {
  if ((client.getTransactionStatus?.() ?? 'I') === 'I') return
  const message =
    'the Client is in a transaction of the application; give postgres() a URL, a Pool or a Client of its own'
  throw new MandateError('BACKEND_UNAVAILABLE', message, {})
}

/** The client of an application may rename `is_held` to `isHeld`, `IsHeld` or `is-held`. */
function withColumnNames(row: unknown): Row {
  const nameOf = (key: string): string => key.replaceAll(/-|\B(?=[A-Z])/g, '_').toLowerCase()
  return Object.fromEntries(Object.entries(row as Row).map(([key, value]) => [nameOf(key), value]))
}

function connectionOf({ client, close, isShared = false }: OpenClient): SqlConnection {
  return {
    query: async (text, values = []) => {
      if (isShared) assertNoTransaction(client)
      // A text with several statements has several results.
      const result = [await client.query(text, [...values])].flat().at(-1)
      // A transaction may have begun while the statement waited in the queue of the client.
      if (isShared) assertNoTransaction(client)
      return (result?.rows ?? []).map(withColumnNames)
    },
    close,
  }
}

async function listenBy(
  open: OpenClient,
  channel: string,
  on: ConnectionEvents,
): Promise<ListeningConnection> {
  const { client } = open
  const notice = ({ payload = '' }: { readonly payload?: string | undefined }): void => on.notice(payload)
  const lost = (): void => on.lost()
  client.on('notification', notice)
  client.on('error', lost)
  client.on('end', lost)
  const close = async (): Promise<void> => {
    client.off('notification', notice)
    client.off('end', lost)
    await open.close()
    client.off('error', lost)
  }
  try {
    await client.query(`LISTEN "${channel}"`)
    return { ...connectionOf(open), close, loginPid: Reflect.get(client, 'processID') }
  } catch (error) {
    // A standby refuses to listen.
    await close()
    throw error
  }
}

function fromPostgresJs(sql: PostgresJs): ConnectionSource {
  const query: SqlConnection['query'] = async (text, values = []) =>
    // A text with several statements has several results.
    (await sql.unsafe(text, values as never[], { prepare: false })).flat().map(withColumnNames)
  let hasListened = false
  return {
    hasSessions: false,
    connect: async (channel, on) => {
      // The client listens again by itself after a loss, and may have missed notices.
      const listening = sql.listen(channel, on.notice, () => on.notice(''))
      const unlisten = async (): Promise<void> => (await listening).unlisten()
      // The client listens on one connection, which we cannot replace. After a reconnect, statements do not wait for it.
      if (hasListened) {
        listening.catch(() => {
          hasListened = false
          on.lost()
        })
        return { query, close: async () => void unlisten().catch(() => undefined) }
      }
      await listening
      hasListened = true
      return { query, close: unlisten }
    },
    connectAside: () => Promise.resolve({ query, close: () => Promise.resolve() }),
  }
}
