import { MandateError, messageOf } from '../../errors.ts'
import { invalidOption, REDACTED } from '../../input/invalid-option.ts'
import { inCurrentContext } from '../../waiting/async-context.ts'

/** Returns the URL of a database. It is called for each new connection, so the password may be a short-lived token. */
export type UrlProvider = () => string | Promise<string>

export type UrlSource = string | UrlProvider

/** The client of the package `postgres` is a function, too, and so are some query builders. */
export function isUrlSource(database: unknown): database is UrlSource {
  if (typeof database !== 'function') return typeof database === 'string'
  return !('unsafe' in database || 'raw' in database)
}

/** Returns the `database` option. A function is bound to the async context in which the backend is created. */
export function withCallersContext<Database>(database: Database): Database {
  return isUrlSource(database) && typeof database === 'function'
    ? (inCurrentContext(database) as Database)
    : database
}

/**
 * @throws BACKEND_UNAVAILABLE if the function fails, which may be temporary; INVALID_OPTIONS if it returns no string
 */
export async function urlFrom(source: UrlSource): Promise<string> {
  let url: unknown
  try {
    url = typeof source === 'string' ? source : await source()
  } catch (cause) {
    const message = `the function in \`database\` failed: ${messageOf(cause)}`
    throw new MandateError('BACKEND_UNAVAILABLE', message, {}, { cause })
  }
  if (typeof url === 'string') return url
  throw invalidOption('database', REDACTED, 'a function that returns the URL as a string')
}
