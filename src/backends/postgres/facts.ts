import { formatTableName } from '../../clients/postgres/sql-text.ts'
import type { StoreFacts } from '../../contract/store-facts.ts'
import { pgOptions } from '../database/client-tls.ts'
import { loadPg } from './load-client.ts'
import { PREFIX, searchesFor, TableLocation } from './location.ts'

/** The server does not apply a connection limit to superusers. */
const FACTS = `SELECT current_setting('server_version') AS version, extract(epoch FROM clock_timestamp()) * 1000 AS ms,
  rolname AS login, CASE WHEN rolconnlimit >= 0 AND NOT rolsuper THEN rolconnlimit END AS "limit",
  (SELECT count(*)::int FROM pg_stat_activity WHERE usename = rolname AND datid IS NOT NULL) AS open
FROM pg_roles WHERE rolname = session_user`

type FactsRow = NonNullable<StoreFacts['connections']> & { readonly version: string; readonly ms: string }

export async function postgresFacts(url: string, prefix = 'mandate'): Promise<StoreFacts> {
  const { default: pg } = await loadPg()
  const client = new pg.Client({ ...pgOptions(url), connectionTimeoutMillis: 3000 })
  client.on('error', () => undefined)
  await client.connect()
  try {
    const [row] = (await client.query(FACTS)).rows as [FactsRow]
    const { version, ms, login, open, limit } = row
    // The prefix becomes part of the query, and `doctor` asks for the facts even if the backend refuses it.
    const [isPrefix] = PREFIX
    const found =
      isPrefix(prefix) && !prefix.includes('.')
        ? (await client.query<{ schema: string }>(searchesFor(new TableLocation(prefix)).sets)).rows
        : []
    const sets = found.map(({ schema }) => schema)
    const problems = sets.length > 1 ? [severalSets(sets, prefix)] : []
    return { version, wallMs: Number(ms), connections: { login, open, limit }, problems }
  } finally {
    await client.end()
  }
}

function severalSets(schemas: readonly string[], prefix: string) {
  return {
    name: 'tables',
    found: `the schemas ${schemas.join(', ')} each have their own tables and leaders, and only the search_path chooses between them`,
    fix: `to stay in ${schemas[0]}, set the prefix ${formatTableName({ schema: schemas[0], name: prefix })}. To join them, stop all replicas first, and give them all the same schema in their prefix`,
  }
}
