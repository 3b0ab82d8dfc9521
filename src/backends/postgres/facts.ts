import { formatTableName } from '../../clients/postgres/sql-text.ts'
import type { StoreFacts } from '../../contract/store-facts.ts'
import { pgOptions } from '../database/client-tls.ts'
import { loginOf } from './clients.ts'
import { loadPg } from './load-client.ts'
import { PREFIX } from './location.ts'
import { placementOf, rivalSchemas, rivalsOf, type Survey } from './placement.ts'
import { surveyIn, surveySql } from './survey.ts'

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
    const { rows } =
      isPrefix(prefix) && !prefix.includes('.') ? await client.query(surveySql(prefix).full) : {}
    const findings = rows && severalSets(surveyIn(rows, loginOf(client)), prefix)
    return { version, wallMs: Number(ms), connections: { login, open, limit }, problems: [], ...findings }
  } finally {
    await client.end()
  }
}

/** Sets that exist already go on working, but they may be those of one application. */
function severalSets(survey: Survey, name: string): Pick<StoreFacts, 'problems' | 'warnings'> {
  const { schema, doubt } = placementOf(survey)
  const rivals = rivalsOf(schema, survey)
  // The test election reports a refusal.
  if (doubt !== undefined || !survey.sets.includes(schema) || rivals.length === 0) return {}
  const finding = {
    name: 'tables',
    found: `the schemas ${[schema, ...rivals].join(', ')} each have their own tables and leaders, and only the search_path chooses between them`,
    fix: `to stay in ${schema}, set the prefix ${formatTableName({ schema, name })}. To join them, stop all replicas first, and give them all the same schema in their prefix`,
  }
  // A tenant that names its schema probably means to have its own leaders.
  return rivalSchemas(survey) === undefined ? { problems: [finding] } : { warnings: [finding] }
}
