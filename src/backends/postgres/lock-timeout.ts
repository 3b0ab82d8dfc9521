/**
 * A server that waits for a lock does not notice that its client has left. Without a time limit, abandoned statements
 * pile up until the server has no connection left.
 */
import type { SqlConnection } from '../database/sql-requests.ts'

/**
 * For a connection whose server session may be shared, as behind a pooler. The limit is sent with each request, which
 * is one transaction. A request with two statements cannot have parameters, so the values are inlined.
 */
export function withLockTimeout(connection: SqlConnection, timeoutMs: number): SqlConnection {
  return {
    ...connection,
    queryPrepared: undefined,
    query: (text, values = []) =>
      connection.query(`SET LOCAL lock_timeout = ${timeoutMs}; ${withValues(text, values)}`),
  }
}

export function withValues(text: string, values: readonly unknown[]): string {
  // The text may have had its values inlined already, and they may contain `$1`.
  if (values.length === 0) return text
  return text.replaceAll(/\$(\d+)/g, (_, n: string) => literalOf(values[Number(n) - 1]))
}

/** The values of statements are strings, numbers, bigints or null. */
export function textOf(value: unknown): string | null {
  const text = String(value)
  return value === null ? null : text
}

/** Returns a literal that means the same under any `standard_conforming_strings` and `backslash_quote`. */
function literalOf(value: unknown): string {
  const text = textOf(value)
  if (text === null) return 'NULL'
  const escaped = (sign: string): string => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`
  // oxlint-disable-next-line no-control-regex -- A zero byte would end the request.
  return `E'${text.replaceAll(/['\\\0]/g, escaped)}'`
}
