/** Lets the process exit although connections of `ioredis` or `redis` are open. */

interface Unreferable {
  /** A client of `redis`. */
  unref?(): void
  /** A client of `ioredis`. */
  readonly stream?: { unref?(): void }
  /** A cluster of `ioredis`. */
  nodes?(): readonly Unreferable[]
  /** A cluster of `redis`. */
  readonly masters?: readonly { readonly client?: Unreferable }[]
  readonly options?: { readonly pingInterval?: number; readonly slotsRefreshInterval?: number }
}

/** Undefined if a client has a timer of its own, which would keep the process alive all the same. */
export function unrefOf(clients: readonly object[]): (() => void) | undefined {
  const all: readonly Unreferable[] = clients
  if (all.some(({ options }) => options?.pingInterval || options?.slotsRefreshInterval)) return undefined
  return () => all.forEach(unref)
}

function unref(client: Unreferable): void {
  const nodes = client.nodes?.() ?? client.masters?.flatMap((master) => master.client ?? [])
  if (nodes !== undefined) nodes.forEach(unref)
  else (client.stream ?? client).unref?.()
}
