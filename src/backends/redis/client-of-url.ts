/** Makes a client of `ioredis` from a URL. */
import { isIP } from 'node:net'
import { storeLookup } from '../../system/store-lookup.ts'
import { loadFailure } from '../database/load-client.ts'
import { Connector } from './connector.ts'

export async function clientOfUrl(url: string, options: object) {
  const Redis = await loadIoRedis()
  const { address, typed } = typedKeys(url)
  const client = new Redis(address, { ...typed, ...options })
  const { tls, host = '', path, sentinels } = client.options
  if (path || sentinels) return client
  // Proxies choose the server by this name, and `ioredis` sends none.
  const servername = isIP(host) === 0 ? host : undefined
  const byName: object = tls
    ? { tls: { servername, ...(tls as object), lookup: storeLookup } }
    : { Connector }
  return client.duplicate(byName)
}

/** `ioredis` leaves the values of a query as text. So a timeout makes it throw, and 'false' counts as true. */
export function typedKeys(url: string): { readonly address: string; readonly typed: object } {
  const [start = '', query = ''] = url.split(/\?(.*)/s)
  const typed: Record<string, number> = {}
  const rest = query.split('&').filter((pair) => {
    const [, key, ms] = /^(\w+Timeout|keepAlive|family)=(\d+)$/.exec(pair) ?? []
    // People write 0 for no limit, and `ioredis` would give up at once.
    if (key !== undefined && !/^(command|socket)Timeout=0$/.test(pair)) typed[key] = Number(ms)
    return key === undefined && !/^(tls=(false|0))?$/.test(pair)
  })
  return { address: rest.length === 0 ? start : `${start}?${rest.join('&')}`, typed }
}

export async function loadIoRedis() {
  try {
    const loaded = await import('ioredis')
    // Before version 5.2.5, and in some bundles, there is only the default export.
    return 'Redis' in (loaded as object) ? loaded.Redis : (loaded.default as never)
  } catch (cause) {
    throw loadFailure('ioredis', cause)
  }
}
