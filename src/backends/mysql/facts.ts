import type { StoreFacts } from '../../contract/store-facts.ts'
import { isTlsOptional, mysqlOptions } from '../database/client-tls.ts'
import { loadMysql } from './load-client.ts'
import { openSocket, type StreamRequest } from './socket.ts'

const CACHED_LOGIN = {
  name: 'login',
  found: 'without TLS this login works only until the server restarts (caching_sha2_password)',
  fix: 'add sslmode=verify-full to the URL: see docs/reference/urls.md',
}

export async function mysqlFacts(uri: string): Promise<StoreFacts> {
  const { createConnection } = await loadMysql()
  const stream = (request: StreamRequest) => openSocket(request, isTlsOptional(uri))
  const connection = await createConnection({ ...mysqlOptions(uri), stream, connectTimeout: 3000 })
  try {
    const [rows] = await connection.query('select version() version, unix_timestamp(now(3)) * 1000 ms')
    const [row] = rows as { readonly version: string; readonly ms: string }[]
    const facts = { version: row?.version, wallMs: Number(row?.ms) }
    const [user] = await connection.query('show create user current_user()').catch(() => [])
    return {
      ...facts,
      problems: isLoginCached(JSON.stringify(user), connection.config) ? [CACHED_LOGIN] : [],
    }
  } finally {
    await connection.end()
  }
}

/**
 * Without TLS, `mysql2` can log in with `caching_sha2_password` only while the server has the password in its cache.
 * Older versions have no `allowPublicKeyRetrieval`, and always can.
 */
export function isLoginCached(createUser: string | undefined, config: object): boolean {
  const isSet = (key: string): boolean => Boolean(Reflect.get(config, key))
  const otherWays = ['ssl', 'socketPath', 'serverPublicKey', 'allowPublicKeyRetrieval']
  if (!('allowPublicKeyRetrieval' in config) || otherWays.some(isSet)) return false
  return isSet('password') && createUser?.includes('caching_sha2_password') === true
}
