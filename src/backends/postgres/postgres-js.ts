/**
 * Opens a private connection with the settings of an instance of Postgres.js. The instance's own pool will not do:
 * while the application's transactions fill it, renewals would wait, and so would a lock that those transactions need.
 */
import { EventEmitter } from 'node:events'
import { fieldsOf } from '../../clients/foreign-data.ts'
import { codeOf } from '../database/sql-failure.ts'
import { POSTGRES } from './error-codes.ts'
import { textOf, withValues } from './lock-timeout.ts'
import { pathInOptions, type Login } from './survey.ts'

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

interface PrivateInstance extends PostgresJs {
  end(options: { readonly timeout: number }): Promise<void>
}

/** The package's default export. It also accepts the parsed options of an instance, as `listen()` passes them. */
export type PostgresJsFactory = (options: object) => PrivateInstance

/**
 * Finds the function that has created `sql`. An instance does not reveal it, but the two share their error class.
 * Another copy of the package is of no use, because its version may read the options differently.
 */
export async function factoryOf(sql: PostgresJs): Promise<PostgresJsFactory | undefined> {
  const errorClass: unknown = Reflect.get(sql, 'PostgresError')
  if (errorClass === undefined) return undefined
  const isFactory = (each: unknown): each is PostgresJsFactory =>
    typeof each === 'function' &&
    Object.hasOwn(each, 'toCamel') &&
    Reflect.get(each, 'PostgresError') === errorClass
  // Version 3 has a separate build for `require()`.
  const { cache } = process.getBuiltinModule('node:module').createRequire(process.execPath)
  const required = Object.values(cache).map((loaded): unknown => loaded?.exports)
  return required.find(isFactory) ?? [await imported()].find(isFactory)
}

async function imported(): Promise<unknown> {
  try {
    const loaded = await import('postgres')
    return loaded.default
  } catch {
    return undefined
  }
}

/** The `search_path` that the instance sends at each login. */
export function requestedPathOf(sql: PostgresJs): string | undefined {
  const { search_path: path, options } = fieldsOf(fieldsOf(Reflect.get(sql, 'options'))['connection'])
  return typeof path === 'string' ? path : pathInOptions(options)
}

/**
 * One connection, which behaves like a client of `pg`: it emits notifications, and does not reconnect. It also emits
 * `read-only` if its server refuses to write.
 */
export class PostgresJsClient extends EventEmitter {
  /** Postgres.js sends each statement at once, like a client of `pg` with this option. */
  readonly pipeline = true
  login: Login = {}
  readonly #sql: PrivateInstance
  readonly #requestedPath: string | undefined
  #ending: Promise<void> | undefined

  /** `address` replaces the hosts and ports of the original. */
  constructor(create: PostgresJsFactory, original: PostgresJs, address: object) {
    super()
    const options = fieldsOf(Reflect.get(original, 'options'))
    this.#requestedPath = requestedPathOf(original)
    this.#sql = create({
      ...options,
      ...address,
      max: 1,
      min: 0,
      idle_timeout: null,
      max_lifetime: null,
      // Requests have their own time limits, and the wait for a leader's lock is meant to be long.
      query_timeout: 0,
      queue_timeout: 0,
      fetch_types: false,
      types: {},
      transform: { column: {}, value: {}, row: {} },
      no_subscribe: true,
      parameters: {},
      shared: { ...fieldsOf(options['shared']), retries: 0 },
      onnotice: () => undefined,
      onnotify: (_channel: string, payload: string) => this.emit('notification', { payload }),
      // The next statement would silently open a session without our locks and settings.
      onclose: () => void this.end(),
    })
  }

  /** Postgres.js connects for its first statement. */
  async connect(): Promise<void> {
    const state: unknown = Reflect.get(await this.#sql.unsafe('SELECT 1'), 'state')
    this.login = { loginPid: fieldsOf(state)['pid'], requestedPath: this.#requestedPath }
  }

  /** Values are inlined unless the statement is prepared, because Postgres.js would first ask for their types. */
  async query(
    statement: string | { readonly text: string },
    values: unknown[] = [],
  ): Promise<{ readonly rows: readonly unknown[] }> {
    if (this.#ending !== undefined) throw new Error('the connection was closed')
    const mayPrepare = fieldsOf(Reflect.get(this.#sql, 'options'))['prepare'] !== false
    const text = typeof statement === 'string' ? statement : statement.text
    const answer =
      typeof statement !== 'string' && mayPrepare
        ? this.#sql.unsafe(text, values.map(textOf) as never[], { prepare: true })
        : this.#sql.unsafe(withValues(text, values))
    const results = await Promise.resolve(answer).catch((error: unknown) => {
      if (POSTGRES.codes.readOnly.test(codeOf(error))) this.emit('read-only')
      throw error
    })
    // A text with several statements has several results.
    const last = results.at(-1)
    return { rows: Array.isArray(last) ? last : [...results] }
  }

  end(): Promise<void> {
    if (this.#ending !== undefined) return this.#ending
    this.#ending = this.#sql.end({ timeout: 0 }).catch(() => undefined)
    this.emit('end')
    return this.#ending
  }
}
