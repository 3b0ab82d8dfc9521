/**
 * Chooses the host with which a copy of an instance of Postgres.js begins. Postgres.js passes a host that refuses or
 * closes the connection, but it waits for a silent one for longer than we wait for a connection. A new copy would then
 * begin with that host again, so we rotate its list.
 */
import { fieldsOf } from '../../clients/foreign-data.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { PostgresJsClient, type PostgresJs, type PostgresJsFactory } from './postgres-js.ts'

/** The index of the host to try first. It outlasts a driver, because a start that fails closes its driver. */
const firstHosts = new WeakMap<PostgresJs, number>()

/** Resolves with a connection to the first host that accepts one. */
export async function openCopy(
  create: PostgresJsFactory,
  sql: PostgresJs,
  { signal, connectMs }: { readonly signal: AbortSignal | undefined; readonly connectMs: number },
): Promise<PostgresJsClient> {
  const first = firstHosts.get(sql) ?? 0
  const skipHost = (): void => void firstHosts.set(sql, first + 1)
  const startMs = performance.now()
  const client = new PostgresJsClient(create, sql, hostsFrom(first, sql))
  try {
    await settledOrAborted(client.connect(), signal)
    return client.on('read-only', skipHost)
  } catch (error) {
    void client.end()
    // An early abort means that the connection is no longer needed, which says nothing about the host.
    if (signal?.aborted === true && performance.now() - startMs > connectMs / 2) skipHost()
    throw error
  }
}

function hostsFrom(first: number, sql: PostgresJs): object {
  const { host, port, path } = fieldsOf(Reflect.get(sql, 'options'))
  if (path || !Array.isArray(host) || !Array.isArray(port) || host.length < 2) return {}
  const order = host.map((_, offset) => (first + offset) % host.length)
  return {
    host: order.map((index): unknown => host[index]),
    port: order.map((index): unknown => port[index] ?? port[0]),
  }
}
