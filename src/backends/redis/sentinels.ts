/** Listens to all sentinels of a client, because after a planned failover the old master renews leases for 10 s. */
import { getEventListeners } from 'node:events'
import type { SentinelContact } from './sentinel-contact.ts'

/** By default, `ioredis` takes a minute to reconnect to a restarted sentinel. */
export const SENTINEL_RECONNECT_MS = 500

const keyOf = (options: object): string =>
  'sentinelRootNodes' in options ? 'sentinelRootNodes' : 'sentinels'

/** 0 for a client without sentinels. */
export function sentinelCount(client: { readonly options?: object; duplicate(): unknown }): number {
  const options = 'getSentinelNode' in client ? optionsOf(client) : (client.options ?? {})
  const all: unknown = Reflect.get(options, keyOf(options))
  return Array.isArray(all) ? all.length : 0
}

/** Returns the option with the same sentinels, rotated to start at the index `first`. */
export function sentinelsFrom(first: number, options: object = {}): object {
  const all: unknown = Reflect.get(options, keyOf(options))
  return Array.isArray(all) ? { [keyOf(options)]: [...all.slice(first), ...all.slice(0, first)] } : {}
}

interface Sentinel {
  subscribe(channel: string): Promise<unknown>
  ping(): Promise<unknown>
  readonly options: { autoResubscribe?: boolean }
  readonly stream?: { setKeepAlive(isOn: boolean, idleMs: number): unknown }
  on(event: 'ready' | 'error' | 'close', listener: (error: unknown) => void): unknown
  on(event: 'message', listener: (channel: string, message: string) => void): unknown
}

/** Private members of the client, so each of them may be absent. */
interface Internals {
  readonly stream?: {
    readonly _host?: string | null
    readonly remoteAddress?: string
    readonly remotePort?: number
  }
  readonly options?: { readonly name?: string }
  readonly connector?: {
    readonly failoverDetector?: {
      readonly sentinels?: readonly { readonly client: Sentinel }[]
    }
  }
}

/** The server that a client of `ioredis` has dialled. Its name comes first, because a name may have several addresses. */
export function dialledBy(redis: object): string {
  const { stream } = redis as Internals
  return `${stream?._host ?? stream?.remoteAddress}:${stream?.remotePort}`
}

/** Firewalls drop idle connections, and version 5 of the client sends its first keep-alive only after two hours. */
const KEEP_ALIVE_MS = 10_000

/** `+promoted-slave` has the form `slave … @ NAME HOST PORT`. `+switch-master` has no `@`. */
const isPromotion = (notification: string, name: string | undefined): boolean =>
  notification.includes(` @ ${name} `)

/**
 * Subscribes again, because `ioredis` hides a refusal of its own subscription and gives up on a sentinel that starts
 * late.
 */
export function subscribeToSentinels(redis: object, contact: SentinelContact): void {
  const { connector, options } = redis as Internals
  for (const { client } of connector?.failoverDetector?.sentinels ?? []) {
    const { subscribed, failed, promoted } = contact.add(client)
    const subscribe = (): void => {
      client.stream?.setKeepAlive(true, KEEP_ALIVE_MS)
      client.subscribe('+switch-master').then(subscribed, failed)
      client.subscribe('+promoted-slave').catch(failed)
    }
    // Version 5 does not catch a refusal of its own attempt, which would end the process.
    client.options.autoResubscribe = false
    client.on('error', failed)
    client.on('message', (_, message) => isPromotion(message, options?.name) && promoted())
    client.on('close', failed)
    client.on('ready', subscribe)
    subscribe()
  }
}

interface Address {
  readonly host: string
  readonly port: number
}

/** The options of `createSentinel` of the package `redis`. */
interface SentinelOptions {
  readonly name?: string
  readonly RESP?: number
  readonly keyPrefix?: unknown
  readonly sentinelRootNodes?: readonly Address[]
  readonly nodeClientOptions?: object
  readonly sentinelClientOptions?: { readonly socket?: object }
  readonly nodeAddressMap?: Readonly<Record<string, Address>> | ((address: string) => Address | undefined)
}

/** A client of the package `redis`. */
interface Subscriber {
  readonly isOpen: boolean
  connect(): Promise<unknown>
  destroy(): unknown
  ping(): Promise<unknown>
  subscribe(channel: string, listener: (message: string) => void): Promise<unknown>
  on(event: string, listener: (error: unknown) => void): unknown
}

/** The client by which `createSentinel` reaches the master. `_execute` is private. */
export function masterOf<Client>(sentinel: object): Promise<Client> {
  const lender = sentinel as { _execute(isReadonly: false, use: (client: Client) => Client): Promise<Client> }
  return lender._execute(false, (client) => client)
}

/** `createSentinel` has no getter for its options, but `duplicate` passes them to the constructor. */
export function optionsOf(sentinel: { duplicate(): unknown }): SentinelOptions {
  const prototype: unknown = Object.create(sentinel, { constructor: { value: Object } })
  return sentinel.duplicate.call(Object.create(prototype as object)) as SentinelOptions
}

/**
 * Opens a client for each listed sentinel of `createSentinel`, which listens to only one of them. The caller destroys them.
 * Does not wait for the connections, because a sentinel may be silent.
 */
export function listenToSentinels(
  master: object,
  { name, RESP, sentinelRootNodes = [], sentinelClientOptions, nodeAddressMap = {} }: SentinelOptions,
  { contact, lost }: { readonly contact: SentinelContact; lost(): void },
): readonly { destroy(): void }[] {
  // This is the class of the application's own copy of the package, which an import might not find.
  // Its `create` would build another class with all commands for each client, which blocks the event loop.
  const Client = master.constructor as new (options: object) => Subscriber
  const switched = (notification: string): void => void (notification.startsWith(`${name} `) && lost())
  return sentinelRootNodes.map((node) => {
    const listed = `${node.host}:${node.port}`
    const mapped = typeof nodeAddressMap === 'function' ? nodeAddressMap(listed) : nodeAddressMap[listed]
    const { host, port } = mapped ?? node
    // `destroy` does not close a socket that is still connecting.
    const closed = new AbortController()
    const own = { host, port, signal: closed.signal, reconnectStrategy: () => beforeRetry(closed.signal) }
    const socket = { ...sentinelClientOptions?.socket, ...own }
    const client = new Client({ RESP, ...sentinelClientOptions, socket, disableOfflineQueue: false })
    const { subscribed, failed, promoted } = contact.add(client)
    client.on('error', failed)
    const noticed = (message: string): void => void (isPromotion(message, name) && promoted())
    client.on('ready', () => {
      client.subscribe('+switch-master', switched).then(subscribed, failed)
      client.subscribe('+promoted-slave', noticed).catch(failed)
    })
    client.connect().catch(failed)
    const destroy = (): void => {
      if (client.isOpen) client.destroy()
      closed.abort()
    }
    return { destroy }
  })
}

/**
 * Removes the listener that Node.js leaves on the signal for each failed socket, and returns the retry delay in ms.
 */
function beforeRetry(signal: AbortSignal): number {
  for (const listener of getEventListeners(signal, 'abort'))
    signal.removeEventListener('abort', listener as () => void)
  return SENTINEL_RECONNECT_MS
}
