import type { SqlConnection } from '../database/sql-requests.ts'
import type { Row } from '../database/sql-rows.ts'

/** Separates statements that should share a round trip. No literal contains it. */
export const THEN = ';\n'

/**
 * Sends a connection's first statement, and returns its `query` function. That resolves with the rows of all statements
 * in a text, where a write yields one row with `count`. Statements are sent one by one if a proxy or the client
 * requires it.
 */
export async function queryBy(
  send: (sql: string) => Promise<unknown>,
  first: string,
): Promise<SqlConnection['query']> {
  let takesSeveral = true
  await send(`${first}${THEN}SELECT 1`).catch((error: unknown) => {
    if (!('sqlState' in Object(error))) throw error
    takesSeveral = false
    return send(first)
  })
  return async (text, values = []) => {
    const sql = withValues(text, values)
    const results: unknown[] = []
    for (const part of takesSeveral ? [sql] : sql.split(THEN)) results.push(await send(part))
    return (results.flat(2) as Row[]).map((row) =>
      'affectedRows' in row ? { count: row['affectedRows'] } : row,
    )
  }
}

/** Inlines values into a statement. It avoids escapes, which depend on the server's SQL mode, and character sets. */
export function withValues(text: string, values: readonly unknown[]): string {
  return text.replaceAll(/\$(\d)/g, (_, index: string) => literal(values[Number(index) - 1]))
}

function literal(value: unknown): string {
  if (Array.isArray(value)) return Array.isArray(value[0]) ? table(value) : value.map(binary).join()
  return typeof value === 'string' && /^[\w ./:-]+$/.test(value) ? `'${value}'` : binary(value)
}

function table(rows: readonly (readonly unknown[])[]): string {
  const columns = (row: readonly unknown[]): string =>
    row.map((value, index) => `${binary(value)} c${index}`).join()
  return rows.map((row) => `SELECT ${columns(row)}`).join(' UNION ALL ')
}

function binary(value: unknown): string {
  return typeof value === 'string' ? `x'${Buffer.from(value).toString('hex')}'` : String(value)
}
