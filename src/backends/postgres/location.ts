/**
 * Says in which schema the tables are. If `prefix` names none, the `search_path` decides, but only once. Other clients
 * of a pooler, or the application itself, may change that path at any time. A candidate that followed it would miss its
 * tables, create them again elsewhere, and lead beside the others. So the schema in which the tables are first found is
 * named in every later statement.
 */
import { createHash } from 'node:crypto'
import {
  block,
  formatTableName,
  nameLiteral,
  parseTableName,
  SCHEMA_RULE,
  tableSql,
  type TableName,
} from '../../clients/postgres/sql-text.ts'
import type { OptionRule } from '../../contract/option-problems.ts'

/** Leaves room for the suffixes within PostgreSQL's 63 bytes. */
const NAME_MAX = 51

export const PREFIX = [
  (value: unknown) => (parseTableName(value)?.name.length ?? Infinity) <= NAME_MAX,
  `at most ${NAME_MAX} lower-case letters, digits and _, ${SCHEMA_RULE}`,
] as const satisfies OptionRule

/** All connections of a backend share one location. */
export class TableLocation {
  readonly prefix: TableName
  /** The channel for notifications. It depends on `prefix` alone, because a connection listens before it has looked. */
  readonly channel: string
  /** Undefined until the tables have been found, unless `prefix` names it. */
  schema: string | undefined

  /** `prefix` must satisfy `PREFIX`. */
  constructor(prefix: string) {
    this.prefix = parseTableName(prefix)!
    this.schema = this.prefix.schema
    const text = formatTableName(this.prefix)
    const isPlain = /^[\w.-]{1,63}$/.test(text)
    this.channel = isPlain ? text : createHash('sha256').update(text).digest('hex').slice(0, 32)
  }

  /** The prefix of the tables in SQL. */
  get sql(): string {
    return tableSql({ ...this.prefix, schema: this.schema })
  }
}

/** True if the connection has chosen its `search_path` when it logged in, as those of tenants and previews do. */
const CHOOSES_ITS_SCHEMA = `EXISTS (SELECT FROM pg_settings WHERE name = 'search_path' AND source = 'client')`

/** Queries about the sets of tables that a prefix without a schema could mean. */
export function searchesFor({ prefix, schema }: TableLocation) {
  const store = `${prefix.name}_store`
  const target = schema === undefined ? 'current_schema()' : nameLiteral(schema)
  const sets = `SELECT nspname::text AS schema, ${target}::text AS target FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
WHERE relname = '${store}' AND relkind = 'r' AND NOT ${CHOOSES_ITS_SCHEMA}`
  const rivals = `${sets} AND ${target} <> ALL (SELECT schema FROM (${sets}) sets)`
  return {
    /** The schema in which the `search_path` finds the tables. Fails if it finds none. */
    locate: `SELECT s::text AS schema FROM unnest(current_schemas(false)) s
WHERE to_regclass(quote_ident(s) || '.${store}') = '${store}'::regclass`,
    /** The schemas with such tables, that of this login first. A connection that chooses its schema finds none. */
    sets: `${sets} ORDER BY NOT pg_table_is_visible(c.oid), 1`,
    /** The same, unless one of them is the `target`, in which we would create the tables. */
    rivals: `${rivals} ORDER BY 1`,
    /** Fails if there are such schemas. */
    noRivals: block(`BEGIN IF EXISTS (${rivals}) THEN RAISE 'another schema has the tables'; END IF; END`),
  }
}
