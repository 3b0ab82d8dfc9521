/**
 * A listening socket that stays open while its replica joins and leaves clusters. If it closed in between, the address
 * would refuse connections, and the others would conclude that no process runs there.
 */
import type { Connector, Listening } from '../../../seams/connector.ts'

type Target = Parameters<Connector['listen']>[1]

export interface LastingListener extends Connector {
  /** Where it listens. */
  readonly address: string
  close(): Promise<void>
}

/** The last caller of `listen` gets the connections. @throws ADDRESS_IN_USE, INSECURE_LISTENER, INVALID_OPTIONS */
export async function lastingListener(connector: Connector, address: string): Promise<LastingListener> {
  let target: Target | undefined
  const listening = await connector.listen(address, {
    // Without a target, accept and close, because a refused connection would look like a dead process.
    accepted: (connection) => (target === undefined ? connection.destroy() : target.accepted(connection)),
    refused: (remote, reason) => target?.refused?.(remote, reason),
    failed: (error) => target?.failed(error),
  })
  return {
    address: listening.address,
    expiries: connector.expiries,
    dial: connector.dial.bind(connector),
    listen: (_, next) => {
      target = next
      const close = (): Promise<void> => {
        if (target === next) target = undefined
        return Promise.resolve()
      }
      return Promise.resolve({ address: listening.address, close } satisfies Listening)
    },
    close: () => listening.close(),
  }
}
