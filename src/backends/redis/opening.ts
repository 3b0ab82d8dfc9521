/** Opens and closes one client of `ioredis` or `redis`, and finds the cause of a failure in its events. */
import { isError, messageOf } from '../../errors.ts'
import { isRedisError } from './failures.ts'

/** The members that are used. */
export interface Client {
  /** Only `ioredis` has it. */
  readonly status?: string
  connect(): Promise<unknown>
  /** A sentinel of `redis` has only `destroy`. */
  disconnect?(): unknown
  destroy?(): unknown
  on(event: string, listener: (...args: never[]) => void): unknown
  ping(): Promise<unknown>
}
export type Closable = Partial<Client>

/** Rejects on the first failure. The cluster client itself would retry forever, and only emit the reason. */
export function clientOfNode<Node>(
  cluster: Client & { nodeClient?(node: object): Promise<Node> },
  node: object,
): Promise<Node | undefined> {
  return new Promise((resolve, reject) => {
    cluster.on('node-error', (error: unknown) => reject(nodeFailure(error)))
    Promise.resolve(cluster.nodeClient?.(node)).then(resolve, reject)
  })
}

/** The startup nodes may answer while the others have another password, or announce addresses in another network. */
const nodeFailure = (error: unknown): Error =>
  new Error(`${messageOf(error)} (at a node that the cluster names)`)

/** Rejects at the first failure, because some clients try forever. */
export function opened(client: Client, lost: () => void): Promise<unknown> {
  // A cluster or sentinel of the package `redis` emits an error for each dead root node, and then tries the next one.
  let skipped: unknown[] | undefined = 'nodeClient' in client || 'getSentinelNode' in client ? [] : undefined
  // The cluster client of `ioredis` emits the refusal of a node, and rejects with an error that hides it.
  let refusal: unknown
  let closed = new Error('the connection was closed')
  // A cluster of `ioredis` checks CLUSTER INFO after this event. If that check fails, it closes without an error.
  client.on('refresh', () => (closed = new Error('the cluster is not ready: see CLUSTER INFO')))
  client.on('node error', (error: unknown) => {
    if (isMisconfigured(error)) refusal ??= error
    else if (isRedisError(error, 'cannot-connect')) closed = nodeFailure(error)
  })
  return new Promise((resolve, reject) => {
    for (const event of ['error', 'close', 'end', 'reconnecting'])
      client.on(event, (error?: unknown) => {
        if (skipped !== undefined) return void skipped.push(error)
        lost()
        reject(refusal ?? (isError(error) ? error : closed))
      })
    client
      .connect()
      .then(resolve, (error: unknown) => reject(refusal ?? reasonOf(error, skipped)))
      .finally(() => (skipped = undefined))
  })
}

const isMisconfigured = (error: unknown): boolean =>
  isRedisError(error, 'wrong-login', 'no-permission', 'unknown-master')

/**
 * The root nodes' errors explain a failure only if all of them have failed. A refusal is more informative than a dead
 * node.
 */
function reasonOf(error: unknown, skipped: readonly unknown[] = []): unknown {
  const errors = skipped.filter(isError)
  const reason = errors.find(isMisconfigured) ?? errors.at(-1) ?? error
  if (isRedisError(error, 'no-sentinel'))
    return new Error(`All sentinels are unreachable. Last error: ${messageOf(reason)}`)
  return isRedisError(error, 'no-root-node') ? reason : error
}

/** Resolves when the sockets are closed. */
export async function ended(client: Closable): Promise<void> {
  const { status = 'end' } = client
  const end = status === 'end' ? undefined : new Promise((resolve) => client.on?.('end', resolve))
  await (client.disconnect ?? client.destroy)?.call(client)
  await end
}
