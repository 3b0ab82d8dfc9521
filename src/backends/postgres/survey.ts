/** Asks the server, in one request, for the facts by which `placement.ts` decides. */
import { block, nameLiteral, SCHEMA_MAX_BYTES } from '../../clients/postgres/sql-text.ts'
import type { Row } from '../database/sql-rows.ts'
import type { Survey } from './placement.ts'

/** What the client knows about its connection. */
export interface Login {
  /** The server process's pid as reported at login. Most poolers make one up. */
  readonly loginPid?: unknown
  /** The `search_path` that the client sent at login, whether or not it arrived. */
  readonly requestedPath?: string | undefined
}

const setsOf = (name: string): string =>
  `FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relname = '${name}_store' AND relkind = 'r'`

const factsOf = (name: string): string => `'path', current_setting('search_path'), 'role', current_user::text,
  'sets', ARRAY(SELECT nspname::text ${setsOf(name)} ORDER BY 1),
  'usable', current_schemas(false)::text[] || ARRAY(SELECT nspname::text ${setsOf(name)} AND has_schema_privilege(n.oid, 'USAGE'))`

const LOGIN_FACTS = `'pid', pg_backend_pid(), 'login', reset_val, 'source', source,
  'defaults', ARRAY(SELECT split_part(entry, 'search_path=', 2) FROM pg_db_role_setting, unnest(setconfig) entry
    WHERE entry LIKE 'search_path=%' AND (setrole = 0 OR pg_get_userbyid(setrole) = session_user)
      AND (setdatabase = 0 OR setdatabase = (SELECT oid FROM pg_database WHERE datname = current_database())))`

/** `name` is a valid prefix without a schema. `basic` is for a server that hides its settings. */
export const surveySql = (name: string) => ({
  full: `SELECT json_build_object(${factsOf(name)}, ${LOGIN_FACTS})::text AS answer FROM pg_settings WHERE name = 'search_path'`,
  basic: `SELECT json_build_object(${factsOf(name)})::text AS answer`,
})

interface Facts extends Pick<Survey, 'sets' | 'usable'> {
  readonly path: string
  readonly role: string
  readonly pid?: number
  readonly login?: string
  readonly source?: string
  readonly defaults?: readonly string[]
}

export function surveyIn(rows: readonly Row[], { loginPid, requestedPath }: Login): Survey {
  const facts = JSON.parse(String(rows.at(-1)?.['answer'])) as Facts
  const { sets, usable, role, path, login = path, defaults = [] } = facts
  // Most roles have no schema of their own, and `$user` then stands for nothing.
  const own = usable.includes(role) || sets.includes(role) ? [role] : []
  const resolved = (text: string): string[] =>
    schemasIn(text).flatMap((schema) => (schema === '$user' ? own : schema))
  // The server knows of an option that we could not read in the client.
  const requested = requestedPath ?? (facts.source === 'client' ? login : '')
  return {
    sets,
    usable,
    path: resolved(path),
    loginPath: resolved(login),
    defaults: ['$user', ...defaults].flatMap(resolved),
    requested: resolved(requested)[0],
    isDirect: loginPid !== undefined && facts.pid === loginPid,
  }
}

/** Reads a `search_path` as the server does, and leaves out the system's schemas, which can hold no tables of ours. */
export function schemasIn(path: string): string[] {
  return [...path.matchAll(/"((?:[^"]|"")*)"|[^\s,]+/g)]
    .map(
      ([plain, quoted]) =>
        quoted?.replaceAll('""', '"') ?? plain.replaceAll(/[A-Z]/g, (c) => c.toLowerCase()),
    )
    .map(truncated)
    .filter((schema) => schema !== '' && !schema.startsWith('pg_'))
}

/** The server cuts a name after 63 bytes, at the end of a character. Previews are often named after long branches. */
const truncated = (name: string): string =>
  name.slice(0, new TextEncoder().encodeInto(name, new Uint8Array(SCHEMA_MAX_BYTES)).read)

/** The `search_path` in startup options such as `-c search_path=shop,\ public`. The last one counts. */
export function pathInOptions(options: unknown): string | undefined {
  const words = typeof options === 'string' ? (options.match(/(?:\\.|\S)+/g) ?? []) : []
  const paths = words.flatMap((word) => /^(?:-c|--)?search[_-]path=(.*)/i.exec(word)?.[1] ?? [])
  return paths.at(-1)?.replaceAll(/\\(.)/g, '$1')
}

/** A statement that fails if `schema` has no tables, but one of `rivals` has. Undefined means any schema. */
export function noSecondSet(name: string, schema: string, rivals: readonly string[] | undefined): string {
  const among = rivals === undefined ? '' : `AND nspname IN (${rivals.map(nameLiteral).join(', ')})`
  return block(`BEGIN IF EXISTS (SELECT ${setsOf(name)} ${among})
  AND NOT EXISTS (SELECT ${setsOf(name)} AND nspname = ${nameLiteral(schema)})
THEN RAISE 'another schema has the tables'; END IF; END`)
}
