/**
 * Chooses the host with which a copy of an instance of Postgres.js begins. Postgres.js passes a host that refuses or
 * closes the connection, so each copy gets the whole list. But it waits for a silent host for longer than we wait for a
 * connection, and version 3 gives up at a host that answers with an error. So the next copy begins with another host.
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
  const rotations = rotationsOf(sql)
  const first = firstHosts.get(sql) ?? 0
  const startMs = performance.now()
  const errors: unknown[] = []
  for (const offset of rotations.keys()) {
    const index = (first + offset) % rotations.length
    const skipHost = (): void => void firstHosts.set(sql, index + 1)
    const client = new PostgresJsClient(create, sql, rotations[index]!)
    try {
      await settledOrAborted(client.connect(), signal)
      firstHosts.set(sql, index)
      return client.on('read-only', skipHost)
    } catch (error) {
      void client.end()
      errors.push(error)
      if (signal?.aborted !== true) continue
      // An early abort means that the connection is no longer needed, which says nothing about the host.
      if (performance.now() - startMs > connectMs / 2) skipHost()
      throw error
    }
  }
  // A server's own refusal, such as that of a password, says more than another host's failure to connect.
  throw errors.find((error) => fieldsOf(error)['severity'] !== undefined) ?? errors[0]
}

/** The list of hosts, rotated to begin with each of them. */
function rotationsOf(sql: PostgresJs): readonly object[] {
  const { host, port, path } = fieldsOf(Reflect.get(sql, 'options'))
  if (path || !Array.isArray(host) || !Array.isArray(port) || host.length < 2) return [{}]
  return host.map((_, first) => {
    const order = host.map((__, offset) => (first + offset) % host.length)
    return {
      host: order.map((index): unknown => host[index]),
      port: order.map((index): unknown => port[index] ?? port[0]),
    }
  })
}
