/**
 * Where the next copy of an application's client begins to connect. A copy knows only the addresses that the application
 * gave, and tries them in the same order each time.
 */

interface NodeAddress {
  readonly host?: string | undefined
  readonly port?: number | undefined
}

/** A cluster client: `nodes` is of `ioredis`, the others are of the package `redis`. */
interface KnowsNodes {
  nodes?(role: 'master' | 'all'): readonly { readonly options?: NodeAddress }[]
  readonly masters?: readonly NodeAddress[]
  readonly replicas?: readonly NodeAddress[]
}

/** By client of the application, the attempts to connect that failed. Those at the same time count once. */
const failures = new WeakMap<object, number>()
/** By cluster client of the application, the nodes that its last copy found. */
const foundNodes = new WeakMap<object, readonly NodeAddress[]>()

export const failuresOf = (database: string | object): number => failures.get(Object(database) as object) ?? 0

/** Call the result if the attempt that begins here fails. */
export function beginAttempt(database: string | object): () => void {
  const before = failuresOf(database)
  return () => void (typeof database === 'string' || failures.set(database, before + 1))
}

/** `ioredis` waits longer for a silent sentinel than an attempt may take. So the next attempt begins at the next one. */
export function sentinelsAfter(attempts: number, { options }: { readonly options?: object }): object {
  const all: unknown = Reflect.get(options ?? {}, 'sentinels')
  if (!Array.isArray(all)) return {}
  const first = attempts % all.length
  return { sentinels: [...all.slice(first), ...all.slice(0, first)] }
}

/** The start nodes of the application may be gone. So every second attempt tries the nodes that were found. None: not this one. */
export function otherNodes(given: KnowsNodes): readonly NodeAddress[] {
  if (failuresOf(given) % 2 === 0) return []
  const all = [...nodesOf(given), ...(foundNodes.get(given) ?? [])]
  return [...new Map(all.map((node) => [`${node.host}:${node.port}`, node])).values()]
}

/** The application may never connect its own client. */
export function rememberNodes(given: KnowsNodes, copy: KnowsNodes): void {
  foundNodes.set(given, nodesOf(copy))
}

function nodesOf(client: KnowsNodes): readonly NodeAddress[] {
  const nodes = client.nodes?.('all').map(({ options = {} }) => options)
  return (nodes ?? [...(client.masters ?? []), ...(client.replicas ?? [])]).map(({ host, port }) => ({
    host,
    port,
  }))
}
