import type { StoreFacts } from '../../contract/store-facts.ts'
import { pgOptions } from '../database/client-tls.ts'
import { loadPg } from './load-client.ts'

export async function postgresFacts(url: string): Promise<StoreFacts> {
  const { default: pg } = await loadPg()
  const client = new pg.Client({ ...pgOptions(url), connectionTimeoutMillis: 3000 })
  client.on('error', () => undefined)
  await client.connect()
  try {
    const sql =
      "select current_setting('server_version') version, extract(epoch from clock_timestamp()) * 1000 ms"
    const [row] = (await client.query(sql)).rows as { readonly version: string; readonly ms: string }[]
    return { version: row?.version, wallMs: Number(row?.ms) }
  } finally {
    await client.end()
  }
}
