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
import { sourceOf } from './postgres/clients.ts'
import type { PostgresDatabase } from './postgres/clients.ts'
import { migrationFor } from './postgres/schema.ts'
import { PostgresTable } from './postgres/table.ts'

export type { UrlProvider } from './database/url-source.ts'
export type { PgClient, PgPool, PostgresDatabase, PostgresJs } from './postgres/clients.ts'

export interface PostgresOptions extends DatabaseOptions {
  /**
   * A URL or a function that returns one, which need `pg` to be installed; a `Pool` or a connected `Client` of `pg`; or
   * the function of the package `postgres`. A pool only provides the settings for a private connection. A `Client` is
   * not connected again when it breaks.
   */
  readonly database: PostgresDatabase
  /** The prefix of the table names, which may begin with a schema: `ops.mandate`. A missing schema is created. @default 'mandate' */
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
    'a postgres:// URL or a function that returns one, a Pool or a Client of pg, or the function of postgres, but not that of reserve() or begin()',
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
  const create = (o: TableEnv): PostgresTable => new PostgresTable(sourceOf(database, o.connectMs), prefix, o)
  return defineDatabase(options, create, postgresCapabilities)
}

/** The statements that create the tables, for use in a migration. `prefix` as in the options. @throws INVALID_OPTIONS */
export function postgresSchema(prefix = 'mandate'): string {
  checkSchemaPrefix(prefix)
  return `${migrationFor(prefix).join(';\n')};`
}
