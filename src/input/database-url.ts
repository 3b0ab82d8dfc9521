import { MandateError } from '../errors.ts'

/** For errors that hide the password, which may be what is wrong. */
export const PASSWORD_HINT =
  'it names one host, and its options follow a ?; in its password, write / as %2F, # as %23, ? as %3F and % as %25; in an option, write @ as %40'

/**
 * The login of `app:12?a=b@db/shop`, whose password reads as a port and a query. The values of a few keys often hold an
 * `@`, so they do not count.
 */
export const LOGIN_AS_QUERY =
  /^(\w+:\/\/[^:/?]*:)\d*[?#].*?(?<![?&][\w-]*(?:user|pass|name|options|host|ssl|path)[\w-]*=[^&]*)@(?=(?:[\w.%,:[\]-]*[\w\]])?(?:[/?]|$))/is

/** Whether the clients of databases can read the URL. */
export function isDatabaseUrl(text: string): boolean {
  // Without a host, `pg` takes the one of the query.
  if (!URL.canParse(text.replace('@/', '@host/'))) return false
  const { protocol, username, password, host, pathname, search, hash } = new URL(text.replace('@/', '@host/'))
  // A /, ? or # in the password has ended the address early, and a part of the password would be the host.
  const isCut =
    hash.includes('@') ||
    /^[^=]*@/.test(search) ||
    LOGIN_AS_QUERY.test(text) ||
    (protocol.startsWith('redis') ? /@/ : /@[^/]*[/:]/).test(pathname)
  if (host !== '' && protocol !== 'local:' && isCut) return false
  // After a slip for the // or the ?, a login or a key would be a part of the database's name.
  const hasSlip =
    /^\w+:((?!\/\/)|\/{3}[^?]*:)[^?]*@/.test(text) || /(&[\w-]+|password|passphrase)=/i.test(pathname)
  if (hasSlip && protocol !== 'local:') return false
  if (protocol === 'local:') return true
  const [escaped = ''] = protocol.startsWith('redis') ? [`${username}:${password}`] : text.split(/[?#]/)
  // In a URL with a blank or a stray %, `pg` decodes only a % before two digits.
  const isLenient = protocol.startsWith('postgres') && / |%[\da-f]?[^\da-f]/i.test(text)
  return isDecodable(isLenient ? escaped.replaceAll(/%(?!\d\d)/g, '%25') : escaped)
}

export function isDecodable(text: string): boolean {
  try {
    // The bundler drops this call if its result is not used.
    return decodeURIComponent(text) !== ''
  } catch {
    return false
  }
}

/** Why a text was refused as the URL of a database. Errors do not show the text. */
export function mistakeIn(text: string): string {
  if (text.trim() === '') return 'this text is empty'
  if (/^[\s"']/.test(text)) return 'this text begins with a quote or a blank: leave it out'
  const [scheme] = /^[a-z][\w+:]{0,30}:\/\//i.exec(text) ?? []
  if (scheme === undefined) return 'this text has no scheme'
  return isDatabaseUrl(text) ? `this text begins with ${scheme}` : PASSWORD_HINT
}

/**
 * Other clients of PostgreSQL read `ssl=require`. `pg` throws for it in a socket's event, which ends the process.
 * @throws INVALID_OPTIONS
 */
export function checkSslKey(url: string): void {
  const keys = new URLSearchParams(url.split('?')[1])
  const value = keys.getAll('ssl').at(-1) ?? ''
  if (['', '0', '1', 'true', 'no-verify'].includes(value)) return
  if (['sslmode', 'sslcert', 'sslkey', 'sslrootcert'].some((key) => keys.get(key))) return
  const expected = 'sslmode=verify-full, sslmode=no-verify (TLS without a check) or sslmode=disable'
  const message = `the client of PostgreSQL cannot read ssl='${value}' in the URL: write ${expected}`
  throw new MandateError('INVALID_OPTIONS', message, { option: 'database', expected })
}

/**
 * An error for each key that the commands read in the URL, and the library does not. If it did, a program that is upgraded
 * would move to other tables, and lead beside its earlier version.
 */
export function ignoredKeys({
  database,
  prefix = 'mandate',
  leaseMs,
}: {
  readonly database?: unknown
  readonly prefix?: string | undefined
  readonly leaseMs?: number | undefined
}): readonly MandateError[] {
  const url = typeof database === 'string' ? database.trimEnd() : ''
  const keys = new URLSearchParams(url.split('?')[1])
  const problems = [
    (keys.get('prefix') ?? prefix) !== prefix &&
      `prefix=${keys.get('prefix')} counts only for the commands, so they and this program elect a leader each: give the option \`prefix\`, too`,
    /^rediss?:\/\/[^/?]*\/(?!\d*\/?(\?|$))/.test(url) &&
      'the path of a Redis URL is the number of a database, and text in it is ignored: to keep applications apart, give each a `prefix`',
    /^redis:.*[?&](ssl(mode|-mode)?|tls-ca)=(?!false|0|disable)/i.test(url) &&
      !keys.has('tls') &&
      'ssl= and tls-ca= have no effect on Redis, so the connection is not encrypted: for TLS write rediss://',
    /^postgres.*[?&](tls|tls-ca|ssl-mode|sslMode)=(?!false|0|disable)/.test(url) &&
      !/[?&]ssl(mode)?=/.test(url) &&
      'the client of PostgreSQL does not know the TLS key of this URL: for TLS write sslmode=verify-full, and sslrootcert=FILE',
    /^mysql.*[?&](ssl-?mode|useSSL|sslaccept)=(?!false|0|disable)/i.test(url) &&
      !keys.has('ssl') &&
      'mysql2 does not know the TLS key of this URL, so the connection is not encrypted: for TLS write ssl={"verifyIdentity":true}',
    url.startsWith('postgres') &&
      (keys.get('schema') ?? 'public') !== 'public' &&
      !prefix.includes('.') &&
      `schema= has no effect on the election, so all schemas share its leader: to keep them apart, give the prefix '${keys.get('schema')}.${prefix}' to all processes at once`,
    keys.has('lease') &&
      leaseMs === undefined &&
      'lease= counts only for the commands: give the option `leaseMs`, too',
  ]
  return problems
    .filter((problem) => problem !== false)
    .map((message) => new MandateError('INVALID_OPTIONS', message, { option: 'database' }))
}
