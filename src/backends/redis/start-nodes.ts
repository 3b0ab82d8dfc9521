/**
 * Where the next copy of an application's client begins to connect. A copy knows only the addresses that the application
 * gave, and tries them in the same order each time.
 */

interface NodeAddress {
  readonly host?: string | undefined
  readonly port?: number | undefined
}

/** `masters` and `replicas` are of the package `redis`, the others of `ioredis`. */
interface KnowsNodes {
  readonly options?: object
  /** Not documented. */
  readonly connector?: { readonly sentinelIterator?: { readonly sentinels?: readonly NodeAddress[] } }
  nodes?(role: 'master' | 'all'): readonly { readonly options?: NodeAddress }[]
  readonly masters?: readonly NodeAddress[]
  readonly replicas?: readonly NodeAddress[]
}

/** By client of the application, the attempts to connect that failed. Those at the same time count once. */
const failures = new WeakMap<object, number>()
/** By client of the application, the nodes or sentinels that its last copy found. */
const foundNodes = new WeakMap<object, readonly NodeAddress[]>()

export const failuresOf = (database: string | object): number => failures.get(Object(database) as object) ?? 0

/** Call the result if the attempt that begins here fails. */
export function beginAttempt(database: string | object): () => void {
  const before = failuresOf(database)
  return () => void (typeof database === 'string' || failures.set(database, before + 1))
}

/** `ioredis` waits longer for a silent sentinel than an attempt may take. So the next attempt begins at the next one. */
export function sentinelsAfter(attempts: number, given: KnowsNodes): object {
  const listed: unknown = Reflect.get(given.options ?? {}, 'sentinels')
  if (!Array.isArray(listed)) return {}
  const all = withFound(listed, given)
  const first = attempts % all.length
  return { sentinels: [...all.slice(first), ...all.slice(0, first)] }
}

/** The start nodes of a cluster client may be gone, so every second attempt tries those that were found. Otherwise empty. */
export function otherNodes(given: KnowsNodes): readonly NodeAddress[] {
  return failuresOf(given) % 2 === 0 ? [] : withFound([], given)
}

function withFound(listed: readonly NodeAddress[], given: KnowsNodes): readonly NodeAddress[] {
  const all = [...listed]
  for (const node of [...nodesOf(given), ...(foundNodes.get(given) ?? [])])
    if (!all.some(({ host, port }) => host === node.host && port === node.port)) all.push(node)
  return all
}

/** The application may never connect its own client. */
export function rememberNodes(given: KnowsNodes, copy: KnowsNodes): void {
  foundNodes.set(given, nodesOf(copy))
}

function nodesOf(client: KnowsNodes): readonly NodeAddress[] {
  const nodes =
    client.connector?.sentinelIterator?.sentinels ?? client.nodes?.('all').map(({ options = {} }) => options)
  return (nodes ?? [...(client.masters ?? []), ...(client.replicas ?? [])]).map(({ host, port }) => ({
    host,
    port,
  }))
}
