import type { StoreFacts } from '../../contract/store-facts.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { redisOptions } from '../database/client-tls.ts'
import { loadIoRedis } from './client-of-url.ts'

export async function redisFacts(url: string, signal: AbortSignal): Promise<StoreFacts> {
  const Redis = await loadIoRedis()
  const { address, options } = redisOptions(url)
  const client = new Redis(address, { ...options, lazyConnect: true, retryStrategy: () => null })
  client.on('error', () => undefined)
  try {
    const [info, [seconds]] = await settledOrAborted(
      Promise.all([client.info('server'), client.time()]),
      signal,
    )
    // Valkey also reports the version of Redis that it was forked from.
    const [, product, version] =
      /(valkey)_version:(\S+)/.exec(info) ?? /(redis)_version:(\S+)/.exec(info) ?? []
    return { product, version, wallMs: Number(seconds) * 1000 + 500 }
  } finally {
    client.disconnect()
  }
}
