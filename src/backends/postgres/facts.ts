import type { StoreFacts } from '../../contract/store-facts.ts'
import { pgOptions } from '../database/client-tls.ts'
import { loadPg } from './load-client.ts'

/** The server does not apply a connection limit to superusers. */
const FACTS = `SELECT current_setting('server_version') AS version, extract(epoch FROM clock_timestamp()) * 1000 AS ms,
  rolname AS login, CASE WHEN rolconnlimit >= 0 AND NOT rolsuper THEN rolconnlimit END AS "limit",
  (SELECT count(*)::int FROM pg_stat_activity WHERE usename = rolname AND datid IS NOT NULL) AS open
FROM pg_roles WHERE rolname = session_user`

type FactsRow = NonNullable<StoreFacts['connections']> & { readonly version: string; readonly ms: string }

export async function postgresFacts(url: string): Promise<StoreFacts> {
  const { default: pg } = await loadPg()
  const client = new pg.Client({ ...pgOptions(url), connectionTimeoutMillis: 3000 })
  client.on('error', () => undefined)
  await client.connect()
  try {
    const [row] = (await client.query(FACTS)).rows as [FactsRow]
    const { version, ms, login, open, limit } = row
    return { version, wallMs: Number(ms), connections: { login, open, limit } }
  } finally {
    await client.end()
  }
}
