/** The version and the clock of a store, if it reports them to a client with these rights. */
import type { ClusterAccess } from '../../../backends/kubernetes/access/access.ts'
import { loadIoRedis } from '../../../backends/redis/client-of-url.ts'
import { settledOrAborted } from '../../../waiting/abort.ts'
import { once } from 'node:events'
import { connect } from 'node:net'
import type { BackendDescription, KubernetesDescription, TlsFiles } from '../../../url/description.ts'
import { readTls } from '../../../url/tls-files.ts'
import { parseEndpoint } from '../../../input/address.ts'
import { mysqlOptions, pgOptions, redisOptions } from '../../../backends/database/client-tls.ts'

export interface StoreFacts {
  readonly version?: string | undefined
  /** Unix time. */
  readonly wallMs?: number | undefined
  /** Kubernetes reads a Lease in such a namespace as a vacant one. */
  readonly missingNamespace?: string | undefined
  /** MySQL takes this login only until its next restart. */
  readonly isLoginCached?: boolean | undefined
}

const TEXT_MAX_BYTES = 1024 * 1024

/** Returns nothing for a store that reports nothing. @throws the error of its client */
export async function storeFacts(description: BackendDescription, signal: AbortSignal): Promise<StoreFacts> {
  switch (description.type) {
    case 'etcd': {
      const { endpoints, tls } = description
      const answer = await get(endpoints[0] ?? '', '/version', { tls, signal })
      return { version: fieldOf(answer.text, 'etcdserver'), wallMs: answer.wallMs }
    }
    case 'consul': {
      const { consulSettings } = await import('../../../backends/consul/options.ts')
      const { address, tls } = description
      const { host, port, secure, token } = consulSettings({ address })
      const headers = token === undefined ? {} : { 'x-consul-token': token }
      const options = { tls: tls ?? (secure ? true : undefined), signal, headers }
      const answer = await get(
        `${host.includes(':') ? `[${host}]` : host}:${port}`,
        '/v1/agent/self',
        options,
      )
      return { version: fieldOf(answer.text, 'Version'), wallMs: answer.wallMs }
    }
    case 'kubernetes':
      return ofKubernetes(description, signal)
    case 'zookeeper':
      return description.tls === undefined ? ofZooKeeper(description.servers[0] ?? '', signal) : {}
    case 'postgres':
      return ofPostgres(description.url)
    case 'mysql':
      return ofMysql(description.url)
    case 'redis':
      return ofRedis(description.url, signal)
    default:
      return {}
  }
}

interface Get {
  readonly tls: true | TlsFiles | undefined
  readonly signal: AbortSignal
  readonly headers?: Readonly<Record<string, string>>
}

async function get(
  address: string,
  path: string,
  { tls, signal, headers = {} }: Get,
): Promise<{ readonly text: string; readonly wallMs: number }> {
  const { agentWith, destroyAgents, exchange, textOf } = await import('../../../clients/http.ts')
  const split = parseEndpoint(address)
  if (!split.ok) throw new Error(split.problem)
  const { scheme, host, port } = split.value
  const texts = await readTls(scheme === 'https' ? (tls ?? true) : tls)
  const agent = agentWith(texts === true ? {} : texts)
  try {
    const answer = await exchange({ host, port, path, headers, signal, agent }, undefined)
    return { text: await textOf(answer, TEXT_MAX_BYTES), wallMs: dateOf(answer.headers.date) }
  } finally {
    await destroyAgents([agent])
  }
}

/** The header has whole seconds, so half of one is the best guess. */
const dateOf = (header: string | undefined): number => Date.parse(header ?? '') + 500

const fieldOf = (json: string, name: string): string | undefined =>
  new RegExp(`"${name}"\\s*:\\s*"([^"]+)"`).exec(json)?.[1]

export async function kubernetesAccess(
  context: string | undefined,
  ended: AbortSignal,
): Promise<ClusterAccess> {
  const { findAccess } = await import('../../../backends/kubernetes/access/find-access.ts')
  const clocks = { nowMs: () => performance.now(), wallMs: () => Date.now() }
  return findAccess({ env: process.env, context, ended, ...clocks })
}

async function ofKubernetes(
  { context, namespace }: KubernetesDescription,
  signal: AbortSignal,
): Promise<StoreFacts> {
  const { ApiClient } = await import('../../../backends/kubernetes/api-client.ts')
  const { textOf } = await import('../../../clients/http.ts')
  const client = new ApiClient(await kubernetesAccess(context, signal))
  try {
    const answer = await client.stream({ method: 'GET', path: '/version', signal })
    const text = await textOf(answer.body, TEXT_MAX_BYTES)
    const facts = { version: fieldOf(text, 'gitVersion'), wallMs: dateOf(answer.headers.date) }
    if (namespace === undefined) return facts
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}`
    const isMissing = await client.stream({ method: 'GET', path, signal }).then(
      (found) => textOf(found.body, TEXT_MAX_BYTES).then(() => false),
      (error: unknown) => (error as { readonly status?: number }).status === 404,
    )
    return isMissing ? { ...facts, missingNamespace: namespace } : facts
  } finally {
    await client.close()
  }
}

/** `srvr` is the one command that servers answer by default. */
async function ofZooKeeper(address: string, signal: AbortSignal): Promise<StoreFacts> {
  const split = parseEndpoint(address)
  if (!split.ok) return {}
  const socket = connect({ host: split.value.host, port: split.value.port ?? 2181 })
  try {
    await once(socket, 'connect', { signal })
    socket.write('srvr')
    const [text] = (await once(socket, 'data', { signal })) as [Buffer]
    return { version: /version: ([\d.]+)/.exec(String(text))?.[1] }
  } finally {
    socket.destroy()
  }
}

async function ofPostgres(url: string): Promise<StoreFacts> {
  const { default: pg } = await import('pg')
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

async function ofMysql(uri: string): Promise<StoreFacts> {
  const { createConnection } = await import('mysql2/promise')
  const connection = await createConnection({ ...mysqlOptions(uri), connectTimeout: 3000 })
  try {
    const [rows] = await connection.query('select version() version, unix_timestamp(now(3)) * 1000 ms')
    const [row] = rows as { readonly version: string; readonly ms: string }[]
    const facts = { version: row?.version, wallMs: Number(row?.ms) }
    const [user] = await connection.query('show create user current_user()').catch(() => [])
    return { ...facts, isLoginCached: isLoginCached(JSON.stringify(user), connection.config) }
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

async function ofRedis(url: string, signal: AbortSignal): Promise<StoreFacts> {
  const Redis = await loadIoRedis()
  const { address, options } = redisOptions(url)
  const client = new Redis(address, { ...options, lazyConnect: true, retryStrategy: () => null })
  client.on('error', () => undefined)
  try {
    const [info, [seconds]] = await settledOrAborted(
      Promise.all([client.info('server'), client.time()]),
      signal,
    )
    return { version: /redis_version:(\S+)/.exec(info)?.[1], wallMs: Number(seconds) * 1000 + 500 }
  } finally {
    client.disconnect()
  }
}
