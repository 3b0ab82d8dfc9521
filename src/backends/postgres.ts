/**
 * Elections in PostgreSQL: three small tables in the database that an application already has.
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
import type { DatabaseOptions, TableEnv } from './database/define-database.ts'
import type { Claimed } from './database/election-table.ts'
import { LockWait } from './database/lock-wait.ts'
import type { SqlConnection } from './database/sql-table.ts'
import { sourceOf } from './postgres/clients.ts'
import type { PostgresDatabase } from './postgres/clients.ts'
import { PostgresLink } from './postgres/link.ts'
import { channelOf, statementsFor } from './postgres/statements.ts'
import { PostgresTable } from './postgres/table.ts'

export type { PgClient, PgPool, PostgresDatabase, PostgresJs } from './postgres/clients.ts'

export interface PostgresOptions extends DatabaseOptions {
  /**
   * The database of the application: a `Pool` or a connected `Client` of `pg`, a function of the package `postgres`, or
   * a URL, which needs `pg` to be installed. The backend keeps one connection of a pool while it is in use. A `Client`
   * is not connected again when it breaks.
   */
  readonly database: PostgresDatabase
  /** The prefix of the table names, which may begin with a schema: `ops.mandate`. @default 'mandate' */
  readonly prefix?: string | undefined
}

export const postgresCapabilities: BackendCapabilities = {
  ...databaseCapabilities,
  exclusivity: ['time', 'token'],
}

const RULES = {
  database: databaseRule(
    /^postgres(ql)?:\/\//,
    [['unsafe', 'listen'], 'totalCount', 'processID'],
    'a postgres:// URL, a Pool or a Client of pg, or the function of postgres, but not that of reserve() or begin()',
  ),
  prefix: SQL_PREFIX,
}

/**
 * Does not connect yet. The tables are created on first use; `postgresSchema` gives the statements for a migration.
 *
 * @throws INVALID_OPTIONS; when used: BACKEND_UNAVAILABLE, UNAUTHORIZED, FORBIDDEN, DUPLICATE_ID, …
 */
export function postgres(options: PostgresOptions): Backend {
  checkDatabase(options, RULES)
  const { database, prefix = 'mandate' } = options
  const channel = channelOf(prefix)
  const statements = statementsFor(prefix)
  const create = (o: TableEnv): PostgresTable => {
    const source = sourceOf(database, o.connectMs)
    const link = new PostgresLink({ source, channel, lockStatement: statements.lock, ...o })
    const { connectAside, hasSessions } = source
    const wait = async ({ query }: SqlConnection, { session }: Claimed): Promise<readonly string[]> => {
      const [row] = await query(statements.succeed(session))
      return (row?.['answer'] as string | null)?.match(/.+/g) ?? []
    }
    const lockWait =
      connectAside && hasSessions
        ? new LockWait({ ...o, database, open: connectAside, wait, leaders: Infinity })
        : undefined
    return new PostgresTable({ link, lockWait, statements, prefix, env: o.env, leaseMs: o.leaseMs })
  }
  return defineDatabase(options, create, postgresCapabilities)
}

/** The statements that create the tables, for use in a migration. `prefix` as in the options. @throws INVALID_OPTIONS */
export function postgresSchema(prefix = 'mandate'): string {
  checkSchemaPrefix(prefix)
  return `${statementsFor(prefix).schema.join(';\n')};`
}
