import type { Client, ClientConfig } from 'pg'

/**
 * What `pg.Client` is under NODE_PG_FORCE_NATIVE, as far as Mandate can tell. The real `pg-native` needs a compiler and
 * the headers of libpq. Its class has none of the JavaScript client's internals, and in a pipeline it refuses a text
 * with several statements.
 */
export function nativeStandIn(JavaScriptClient: typeof Client): unknown {
  return function NativeClient(config: ClientConfig & { readonly pipeline?: boolean }) {
    const client = new JavaScriptClient(config)
    const send = client.query.bind(client) as (statement: unknown, values: unknown) => Promise<unknown>
    const query = (statement: unknown, values: unknown): Promise<unknown> =>
      config.pipeline === true && typeof statement === 'string' && /;\s*\S/.test(statement)
        ? Promise.reject(new Error('cannot insert multiple commands into a prepared statement'))
        : send(statement, values)
    return Object.assign(client, { native: {}, query })
  }
}
