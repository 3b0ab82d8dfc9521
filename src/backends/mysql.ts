/**
 * Elections in MySQL and MariaDB: three small tables in the database that an application already has.
 *
 * @module
 */
import type { Backend, BackendCapabilities } from '../contract/backend.ts'
import {
  checkDatabase,
  databaseCapabilities,
  databaseRule,
  checkSchemaPrefix,
  defineDatabase,
  SQL_PREFIX,
} from './database/define-database.ts'
import type { DatabaseOptions } from './database/define-database.ts'
import type { Claimed } from './database/election-table.ts'
import { Link } from './database/link.ts'
import { LOCK_WAIT_S, LockWait } from './database/lock-wait.ts'
import { sourceOf } from './mysql/clients.ts'
import type { Connection, MysqlDatabase } from './mysql/clients.ts'
import { statementsFor } from './mysql/statements.ts'
import { MysqlTable } from './mysql/table.ts'
import { withTlsBackOff } from './mysql/tls-back-off.ts'

export type { MysqlConnection, MysqlDatabase, MysqlPool, MysqlWithCallbacks } from './mysql/clients.ts'

export interface MysqlOptions extends DatabaseOptions {
  /**
   * The database of the application: a pool or a connection of `mysql2`, with callbacks or promises, or a URL, which
   * needs `mysql2` to be installed. A connection must have no other use, and is not opened again when it breaks.
   */
  readonly database: MysqlDatabase
  /** The prefix of the table names, which may begin with a database: `ops.mandate`. @default 'mandate' */
  readonly prefix?: string | undefined
}

export const mysqlCapabilities: BackendCapabilities = databaseCapabilities

const [isClient, EXPECTED] = databaseRule(
  /^mysql:\/\//,
  ['promise', 'getConnection', 'threadId'],
  'a mysql:// URL, or a pool or a connection of mysql2',
)

/** The clients of `mariadb` and `mysql` look alike, and answer in another form. So does a pool cluster with callbacks. */
const isOtherClient = (client: object): boolean =>
  !('promise' in client) &&
  ['importFile', '_allConnections', '_protocol', '_cluster', '_nodes'].some((member) => member in client)

const RULES = {
  database: [
    (value: unknown) => isClient(value as never) && !isOtherClient(Object(value)),
    EXPECTED,
    'secret',
  ] as const,
  prefix: SQL_PREFIX,
}

/**
 * Does not connect yet. The tables are created on first use; `mysqlSchema` gives the statements for a migration.
 *
 * @throws INVALID_OPTIONS; when used: BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, DUPLICATE_ID, …
 */
export function mysql(options: MysqlOptions): Backend {
  checkDatabase(options, RULES)
  const { database, prefix = 'mandate' } = options
  const statements = statementsFor(prefix)
  const source = sourceOf(database)
  const open = withTlsBackOff(source.connect)
  return defineDatabase(options, (o, history) => {
    const link = new Link({ clock: o.env.clock, open, hint: source.hint, ...o })
    const wait = async ({ query }: Connection, { election, seen }: Claimed): Promise<readonly string[]> => {
      await query(statements.hear, [election, seen, LOCK_WAIT_S])
      return []
    }
    const lockWait = source.isPool ? new LockWait({ ...o, database, open, wait, leaders: 1 }) : undefined
    // Another server may grant leases meanwhile, and this one may never hear of them.
    const onReadOnly = (): void => history.seen('read-only', o.env.clock.monotonicMs())
    return new MysqlTable({ link, lockWait, statements, onReadOnly, leaseMs: o.leaseMs, env: o.env })
  })
}

/** The statements that create the tables, for use in a migration. `prefix` as in the options. @throws INVALID_OPTIONS */
export function mysqlSchema(prefix = 'mandate'): readonly string[] {
  checkSchemaPrefix(prefix)
  return statementsFor(prefix).schema
}
