/**
 * Reads what the URL of a database says about TLS. Every console and ORM spells it differently, and a client that does
 * not know a spelling connects without encryption. So Mandate reads all of them here, and configures the client itself.
 */
import type { DatabaseUrl } from './database-url.ts'

/** How much of the server's certificate is checked, from the strictest level down. */
const LEVELS = ['verify-full', 'verify-ca', 'encrypt'] as const

export interface UrlTls {
  /** `optional` allows an unencrypted connection. With `client`, the client's own settings or defaults apply. */
  readonly mode: (typeof LEVELS)[number] | 'off' | 'optional' | 'client'
  readonly caFile?: string | undefined
  readonly certFile?: string | undefined
  readonly keyFile?: string | undefined
  /** The URL without the keys that were read. */
  readonly rest: DatabaseUrl
}

/** What one key asks for. `on` requires TLS, and leaves the level of verification to the other keys. */
type Request = Exclude<UrlTls['mode'], 'client'> | 'on' | 'require'

// Keys and values are compared in lower case, without dashes and underscores.
const MODE_KEYS = ['sslmode', 'ssl', 'tls', 'usessl', 'requiressl', 'sslaccept']
const CA_KEYS = ['sslrootcert', 'sslca', 'tlsca']
const CERT_KEYS = ['sslcert', 'tlscert']
const KEY_KEYS = ['sslkey', 'tlskey']
const WORDS: readonly (readonly [Request, readonly string[]])[] = [
  ['off', ['disable', 'disabled', 'false', '0', 'off', 'no', 'null']],
  ['optional', ['allow', 'prefer', 'preferred']],
  ['on', ['true', '1', 'on', 'yes']],
  ['require', ['require', 'required']],
  ['encrypt', ['noverify', 'skipverify', 'acceptinvalidcerts']],
  ['verify-ca', ['verifyca']],
  ['verify-full', ['verifyfull', 'verifyidentity', 'strict']],
]

const normalized = (text: string): string => text.toLowerCase().replaceAll(/[-_\s]|#.*/g, '')
const requestIn = (value: string): Request | undefined =>
  WORDS.find(([, words]) => words.includes(normalized(value)))?.[0]

export const isTlsKey = (key: string): boolean =>
  [MODE_KEYS, CA_KEYS, CERT_KEYS, KEY_KEYS].some((keys) => keys.includes(normalized(key)))

export function tlsOf(url: DatabaseUrl): UrlTls {
  const clientKey = keyForClient(url)
  const rest = url.without((key) => isTlsKey(key) && key !== clientKey)
  if (clientKey !== undefined) return { mode: 'client', rest }
  const values = valuesOf(url)
  const first = (keys: readonly string[]) => keys.map((key) => values.get(key)).find(Boolean)
  const [ca, cert, keyFile] = [CA_KEYS, CERT_KEYS, KEY_KEYS].map(first)
  // Prisma's `sslcert` is the CA. Without a key, that file cannot be a client certificate anyway.
  const isPrisma = url.scheme === 'mysql' && ca === undefined && keyFile === undefined
  const [authority, certFile] = isPrisma ? [cert, undefined] : [ca, cert]
  const caFile = authority === 'system' ? undefined : authority
  const requests = requestsOf(url, values, authority !== undefined)
  const namesFile = (ca ?? cert ?? keyFile) !== undefined
  if (url.scheme === 'rediss' || (namesFile && !isDisabled(values))) requests.push('on')
  const mode = modeOfPg(url, values, authority !== undefined) ?? strictest(requests)
  // Anybody can get a certificate from a public authority, so without a private one the name must be checked too.
  const needsName = mode === 'verify-ca' && caFile === undefined
  return { mode: needsName ? 'verify-full' : mode, caFile, certFile, keyFile, rest }
}

/**
 * If `pg` finds one of its own keys, the URL means what it means to `pg`, whatever the keys of other clients say. Unlike
 * libpq, `pg` checks the certificate and the host name in every mode except `no-verify`, and its users rely on that.
 */
function modeOfPg(
  url: DatabaseUrl,
  values: ReadonlyMap<string, string>,
  hasAuthority: boolean,
): UrlTls['mode'] | undefined {
  if (!url.scheme.startsWith('postgres')) return undefined
  const sslmode = values.get('sslmode')
  if (sslmode === undefined) {
    const namesFile = ['sslrootcert', 'sslcert', 'sslkey'].some((key) => values.has(key))
    return namesFile || requestIn(values.get('ssl') ?? '') === 'on' ? 'verify-full' : undefined
  }
  const request = requestIn(sslmode)
  if (request === 'off') return 'off'
  if (values.get('uselibpqcompat') !== 'true') return request === 'encrypt' ? 'encrypt' : 'verify-full'
  if (sslmode === 'prefer') return 'encrypt'
  if (sslmode === 'require') return hasAuthority ? 'verify-ca' : 'encrypt'
  return sslmode === 'verify-ca' ? 'verify-ca' : 'verify-full'
}

/**
 * Returns the key that is left for the client to read, if any. `mysql2` takes JSON or a profile name in `ssl`, and
 * `ioredis` takes a profile in `tls`. Both then insist on TLS.
 */
function keyForClient(url: DatabaseUrl): string | undefined {
  const { ssl, tls } = Object.fromEntries(url.keys())
  if (url.scheme === 'mysql' && ssl && requestIn(ssl) === undefined) return 'ssl'
  return url.scheme.startsWith('redis') && tls?.startsWith('RedisCloud') === true ? 'tls' : undefined
}

/**
 * Reads the query leniently. A key also counts after a second `?` or after `&amp;`, because such a slip must not turn
 * encryption off.
 */
function valuesOf(url: DatabaseUrl): ReadonlyMap<string, string> {
  const values = new Map<string, string>()
  for (const [key, value] of url.keys()) {
    for (const pair of `${key.replace(/^amp;/, '')}=${value}`.split(/\?(?=[\w-]+=)/)) {
      const [name = '', text = ''] = pair.split(/=(.*)/s)
      if (text !== '') values.set(normalized(name), text)
    }
  }
  return values
}

const isDisabled = (values: ReadonlyMap<string, string>): boolean =>
  requestIn(values.get('sslmode') ?? '') === 'off'

function requestsOf(url: DatabaseUrl, values: ReadonlyMap<string, string>, hasAuthority: boolean): Request[] {
  if (isDisabled(values)) return ['off']
  const isPostgres = url.scheme.startsWith('postgres')
  // MySQL defines `require` as encryption without verification.
  const isLenient = url.scheme === 'mysql'
  const lenient = hasAuthority ? 'verify-ca' : 'encrypt'
  return MODE_KEYS.flatMap((key): Request[] => {
    const value = values.get(key)
    if (value === undefined) return []
    // A misspelt value gets the strictest mode.
    const request = requestIn(value) ?? 'verify-full'
    // Only `ssl`, which is one of `pg`'s own keys, may override PGSSLMODE to turn TLS off.
    if (request === 'off') return key === 'ssl' ? ['off'] : []
    if (request === 'optional' && isPostgres) return ['on']
    const isJdbc = ['usessl', 'requiressl'].includes(key) && values.get('verifyservercertificate') !== 'true'
    if (request === 'require' || isJdbc) return [isLenient ? lenient : 'on']
    return [request]
  })
}

function strictest(requests: readonly Request[]): UrlTls['mode'] {
  const order = [...LEVELS, 'on', 'optional', 'off'] as const
  const found = order.find((request) => requests.includes(request)) ?? 'client'
  return found === 'on' ? 'verify-full' : found
}
