/**
 * The parts of a database's URL that do not have the effect that they suggest. Following one that names a place would
 * move an upgraded replica away from those that still run, and both would lead. So such a URL is refused, until `prefix`
 * says where the elections belong.
 */
import { MandateError } from '../../errors.ts'
import { DatabaseUrl } from '../../input/database-url.ts'
import { tlsOf } from '../../input/url-tls.ts'

/** An internal option that puts off `checkUrl` until the first session, so that commands which only read still work. */
export const MAY_ONLY_READ = Symbol('mayOnlyRead')

const KEEP = "To keep the elections where they are, pass prefix: 'mandate'"
const KEEP_IN_URL = `${KEEP}, or add prefix=mandate to the URL`
const MOVE = 'To move them, stop all replicas first'

const invalid = (message: string): MandateError =>
  new MandateError('INVALID_OPTIONS', message, { option: 'database' })

/** @throws INVALID_OPTIONS */
export function checkUrl(text: string, prefix: string | undefined): void {
  const url = DatabaseUrl.parse(text)
  if (url === undefined) return
  const problem = (prefix === undefined ? ignoredPlace(url) : undefined) ?? ignoredTls(url)
  if (problem !== undefined) throw invalid(problem)
}

function ignoredPlace(url: DatabaseUrl): string | undefined {
  const { prefix, schema } = Object.fromEntries(url.keys())
  if (prefix === 'mandate') return undefined
  if (prefix)
    return `prefix=${prefix} in the URL applies only to the CLI and backendFromUrl(), which would elect other leaders. ${KEEP}. ${MOVE}, and pass prefix: '${prefix}'`
  if (url.scheme.startsWith('postgres') && schema && schema !== 'public')
    return `schema=${schema} in the URL does not apply to elections, so all schemas would share their leaders. ${KEEP_IN_URL}. ${MOVE}, and use the prefix '${schema}.mandate'`
  if (url.scheme.startsWith('redis') && !/^\d*\/?$/.test(url.path()))
    return `the path of a Redis URL is the number of a database, so text in it does not keep applications apart. ${KEEP_IN_URL}. ${MOVE}, and give each application its own prefix`
  return undefined
}

/** These servers do not offer TLS on a plain connection, so a client cannot just prefer it. */
function ignoredTls(url: DatabaseUrl): string | undefined {
  return ['redis', 'mongodb'].includes(url.scheme) && tlsOf(url).mode === 'optional'
    ? 'the URL only prefers TLS, which this database cannot negotiate. Write sslmode=disable to stay unencrypted, or sslmode=require'
    : undefined
}

/** Another lease than the intended one is safe, so it only deserves a warning. */
export function ignoredLease(database: unknown, leaseMs: number | undefined): MandateError | undefined {
  if (typeof database !== 'string' || leaseMs !== undefined) return undefined
  if (DatabaseUrl.parse(database)?.keys().has('lease') !== true) return undefined
  return invalid(
    "lease= applies only to the CLI: open the URL with backendFromUrl() from 'mandate/url', or pass the option `leaseMs` too",
  )
}
