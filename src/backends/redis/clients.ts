/**
 * Opens connections with the Redis client of the application. It duplicates that client, and leaves the original
 * unchanged.
 */
import { messageOf } from '../../errors.ts'
import { clientOfUrl } from './client-of-url.ts'
import { firstToOpen } from './first-to-open.ts'
import { keySlot } from './key-slot.ts'
import { clientOfNode, ended, opened, type Client, type Closable } from './opening.ts'
import { SentinelContact } from './sentinel-contact.ts'
import {
  dialledBy,
  listenToSentinels,
  masterOf,
  sentinelCount,
  optionsOf,
  SENTINEL_RECONNECT_MS,
  sentinelsFrom,
  subscribeToSentinels,
} from './sentinels.ts'
import { unrefOf } from './unref.ts'
import { isRedisError } from './failures.ts'
import { isUrlSource, urlFrom, type UrlProvider } from '../database/url-source.ts'

/** `Redis` or `Cluster` of the package `ioredis`. */
export interface IoRedis {
  readonly defineCommand: unknown
  duplicate(): unknown
}

/** The result of `createClient` or `createCluster` of the package `redis`. */
export interface NodeRedis {
  readonly evalSha: unknown
  duplicate(): unknown
}

export type RedisDatabase = string | UrlProvider | IoRedis | NodeRedis

export interface Connection {
  run(script: string, keys: readonly string[], args: readonly string[]): Promise<unknown>
  /** Like `run`, for a script that the server has cached. */
  runHash(hash: string, keys: readonly string[], args: readonly string[]): Promise<unknown>
  /** Writes a script to the socket before it returns. Absent if the client defers its writes. */
  readonly runNow?: ((...request: Parameters<Connection['run']>) => void) | undefined
  /** Sends a command without keys to the server that runs the scripts. */
  command(name: string, ...args: readonly string[]): Promise<unknown>
  readonly isSubscribed: boolean
  /** Stops keeping the process alive. Absent if the client cannot do that. */
  readonly unref?: (() => void) | undefined
  close(): Promise<void>
}

export interface ConnectOptions {
  readonly database: RedisDatabase
  readonly channel: string
  readonly signal: AbortSignal
  heard(election: string): void
  /** May be called several times. */
  lost(): void
  warn(error: Error): void
}

interface IoRedisClient extends Client {
  readonly isCluster?: boolean
  readonly options?: {
    readonly host?: string | undefined
    readonly port?: number | undefined
    readonly role?: string | undefined
  }
  /** By slot, `host:port` of its master and its replicas. */
  readonly slots?: readonly (readonly string[] | undefined)[]
  nodes?(role: 'master'): IoRedisClient[]
  duplicate(...options: readonly object[]): IoRedisClient
  eval(script: string, keyCount: number, ...rest: readonly string[]): Promise<unknown>
  evalsha: IoRedisClient['eval']
  call(name: string, ...args: readonly string[]): Promise<unknown>
  subscribe(channel: string): Promise<unknown>
}
interface NodeRedisClient extends Client {
  readonly slots?: readonly ({ readonly master: { readonly id?: string } } | undefined)[]
  nodeClient?(node: object): Promise<NodeRedisClient>
  readonly options?: { readonly legacyMode?: boolean }
  /** A private member of a cluster, from version 5 on. */
  readonly _options?: { readonly defaults?: object }
  duplicate(overrides?: object): NodeRedisClient
  withTypeMapping?(mapping: object): NodeRedisClient
  eval(
    script: string,
    options: { readonly keys: readonly string[]; readonly arguments: readonly string[] },
  ): Promise<unknown>
  evalSha: NodeRedisClient['eval']
  sendCommand(words: readonly string[]): Promise<unknown>
  /** The form for a cluster. */
  sendCommand(firstKey: string | undefined, isReadonly: boolean, words: readonly string[]): Promise<unknown>
  subscribe(channel: string, heard: (message: string) => void): Promise<unknown>
}

/**
 * Opens one connection for scripts and one for notifications. In a cluster both lead to the master of the keys, so the
 * loss of another master closes neither.
 */
export function connect(options: ConnectOptions): Promise<Connection> {
  const { database: client } = options
  const sentinels = isUrlSource(client) ? 0 : sentinelCount(client)
  if (isUrlSource(client) || sentinels < 2) return connectFrom(0, options)
  return firstToOpen({ ...options, client, sentinels }, (firstSentinel, attempt) =>
    connectFrom(firstSentinel, { ...options, ...attempt }),
  )
}

type Attempt = ConnectOptions & { readonly firstSentinel: number; readonly contact: SentinelContact }

async function connectFrom(firstSentinel: number, options: ConnectOptions): Promise<Connection> {
  const { database, signal, lost } = options
  const contact = new SentinelContact(options)
  const attempt = { ...options, firstSentinel, contact }
  const ours: Closable[] = [contact]
  const close = async (): Promise<void> => void (await Promise.allSettled(ours.map(ended)))
  const open = async <G extends Client>(client: G): Promise<G> => {
    ours.push(client)
    signal.throwIfAborted()
    await opened(client, lost)
    return client
  }
  const giveUp = (): void => void close()
  signal.addEventListener('abort', giveUp)
  try {
    const client = isUrlSource(database) ? await urlFrom(database) : database
    const isIoRedis = typeof client === 'string' || 'defineCommand' in client
    const over = await (isIoRedis ? overIoRedis(client, open, attempt) : overNodeRedis(client, open, attempt))
    const { run, runHash, command, isSubscribed, subscriber, others = [], hasMoved } = over
    ours.push(...others)
    const openedMs = performance.now()
    const refused = (error: unknown): never => {
      // A former master keeps its connections, whether it is now a replica, has no replicas, or has left its cluster. A
      // new connection may reach the new master. The real master may lack its replicas too, so that reconnect is
      // rate-limited.
      const isSettled = performance.now() - openedMs >= CHECK_MS
      const isIsolated = isSettled && isRedisError(error, 'no-replicas', 'cluster-down')
      if (isIsolated || isRedisError(error, 'read-only')) lost()
      // For a cluster client, a redirection means an outage rather than a wrong option.
      if (isCluster(database) && isRedisError(error, 'redirected'))
        throw new Error('the cluster still names a master that is gone, or moves the keys')
      throw error
    }
    const check = checkOf(subscriber, lost)
    const answered = ([answer]: readonly unknown[]): unknown => {
      // Reconnect, because the former master forwards notifications only until it is removed from the cluster.
      if (hasMoved()) lost()
      return check(answer)
    }
    const confirmed = (answer: Promise<unknown>): Promise<unknown> =>
      Promise.all([answer, contact.confirm()]).then(answered, refused)
    return {
      run: (...request) => confirmed(run(...request)),
      runHash: (...request) => confirmed(runHash(...request)),
      runNow: isIoRedis ? (...request) => void run(...request).catch(() => undefined) : undefined,
      command,
      isSubscribed,
      // The connections to sentinels are out of reach.
      unref: isUrlSource(database) || sentinelCount(database) === 0 ? unrefOf(ours) : undefined,
      close,
    }
  } catch (error) {
    await close()
    if (signal.aborted) throw signal.reason
    throw isRedisError(error, 'reset')
      ? new Error(`the connection was closed at once: ${messageOf(error)}`, { cause: error })
      : error
  } finally {
    signal.removeEventListener('abort', giveUp)
  }
}

/** The minimum time between two checks of the subscriber connection. */
const CHECK_MS = 5000

/**
 * Checks the subscriber connection with PING, because a proxy may drop an idle connection without telling either side.
 * Pass each reply on the command connection through the returned function. A refused PING counts as answered.
 */
export function checkOf(subscriber: Pick<Client, 'ping'>, lost: () => void): <T>(answer: T) => T {
  let askedMs = performance.now()
  let isAnswered = true
  const answered = (): void => void (isAnswered = true)
  // The client may have a time limit of its own.
  const refused = (error: unknown): void => void (isAnswered = !isRedisError(error, 'timeout'))
  return (answer) => {
    if (performance.now() - askedMs < CHECK_MS) return answer
    askedMs = performance.now()
    if (isAnswered) subscriber.ping().then(answered, refused)
    else lost()
    isAnswered = false
    return answer
  }
}

function isCluster(database: RedisDatabase): boolean {
  const client = Object(database) as Partial<IoRedisClient & NodeRedisClient>
  return client.isCluster === true || client.nodeClient !== undefined
}

/** How long to wait for a silent server before a socket is destroyed. */
const DISCONNECT_MS = 200

interface Opened extends Pick<Connection, 'run' | 'runHash' | 'command' | 'isSubscribed'> {
  /** The subscriber connection, which receives the notifications. */
  readonly subscriber: Client
  /** Further connections to close. */
  readonly others?: readonly Closable[] | undefined
  /** Whether the keys have moved to another master in their cluster. */
  readonly hasMoved: () => boolean
}

/** False if the server refuses SUBSCRIBE, as Redis 8 does when its memory is full. The backend then polls. */
async function hasSubscribed(request: Promise<unknown>): Promise<boolean> {
  try {
    await request
    return true
  } catch (error) {
    if (isRedisError(error, 'no-permission', 'refused', 'memory-full')) return false
    throw error
  }
}

type Open = <G extends Client>(client: G) => Promise<G>

async function overIoRedis(
  database: string | IoRedis,
  open: Open,
  { channel, heard, contact, firstSentinel }: Attempt,
): Promise<Opened> {
  // The client must not reconnect by itself, because it would resend requests in flight and hide that notifications
  // were missed.
  const own = {
    lazyConnect: true,
    retryStrategy: null,
    autoResendUnfulfilledCommands: false,
    disconnectTimeout: DISCONNECT_MS,
    connectionName: 'mandate',
    stringNumbers: false,
    enableAutoPipelining: false,
    // The ready check needs INFO, and only with Sentinel does it reveal more than the first script would.
    ...((typeof database === 'string' || sentinelCount(database) === 0) && { enableReadyCheck: false }),
    // After a planned failover of Sentinel, the old master renews leases for ten more seconds.
    failoverDetector: true,
    sentinelReconnectStrategy: () => SENTINEL_RECONNECT_MS,
  }
  const given = typeof database === 'string' ? undefined : (database as unknown as IoRedisClient)
  // In version 5 these options replace the application's, including its password, so those are copied in.
  const redisOptions = {
    ...(Reflect.get(given?.options ?? {}, 'redisOptions') as object | undefined),
    ...own,
  }
  const ofCluster = {
    lazyConnect: true,
    clusterRetryStrategy: null,
    enableAutoPipelining: false,
    redisOptions,
  }
  const commands: IoRedisClient =
    given === undefined
      ? await clientOfUrl(database as string, own)
      : given.isCluster === true
        ? given.duplicate([], ofCluster)
        : given.duplicate({ ...own, ...sentinelsFrom(firstSentinel, given.options) })
  // The connections to the sentinels start at 'connect'. Version 5 prints their errors until they have a listener.
  commands.on('connect', () => subscribeToSentinels(commands, contact))
  commands.on('+node', ignoreFailedAsking)
  await open(commands)
  const masters = commands.nodes?.('master') ?? []
  const ownerNow = (): string | undefined => commands.slots?.[keySlot(channel)]?.[0]
  const owner = ownerNow()
  const node = masters.find(({ options }) => `${options?.host}:${options?.port}` === owner) ?? masters[0]
  // The second lookup comes after the subscription, so it reveals a failover that ended before it.
  await contact.confirm()
  const subscriber = await open((node ?? commands).duplicate({ ...own, failoverDetector: false }))
  if (
    sentinelCount(commands) > 0 &&
    commands.options?.role === 'master' &&
    dialledBy(subscriber) !== dialledBy(commands)
  )
    throw new Error('the sentinels have named another master in the meantime')
  subscriber.on('message', (_channel: string, election: string) => heard(election))
  const isSubscribed = await hasSubscribed(subscriber.subscribe(channel))
  const hasMoved = (): boolean => ownerNow() !== owner
  return {
    subscriber,
    hasMoved,
    isSubscribed,
    command: (...words) => (node ?? commands).call(...words),
    run: (script, keys, args) => commands.eval(script, keys.length, ...keys, ...args),
    runHash: (hash, keys, args) => commands.evalsha(hash, keys.length, ...keys, ...args),
  }
}

/**
 * While a slot moves, a cluster of `ioredis` sends ASKING to a node and drops the promise, so a rejection would end the
 * process. Nothing is hidden, because the request that follows ASKING then fails too.
 */
function ignoreFailedAsking(node: { asking(): Promise<unknown> }): void {
  const requesting = node.asking.bind(node)
  node.asking = () => requesting().catch(() => undefined)
}

async function overNodeRedis(
  database: NodeRedis,
  open: Open,
  { channel, heard, contact, lost, firstSentinel }: Attempt,
): Promise<Opened> {
  const given = database as unknown as NodeRedisClient
  const sentinel = 'getSentinelNode' in given ? optionsOf(given) : undefined
  // Otherwise version 6 follows a provider's maintenance notification to a new socket, and silently drops its
  // subscriptions.
  const stay = { maintNotifications: 'disabled' }
  // In the legacy mode of version 4, commands take callbacks.
  const modern = { ...stay, ...(given.options?.legacyMode && { legacyMode: false }) }
  const ofNodes = given._options && { defaults: { ...given._options.defaults, ...stay } }
  // Otherwise the copy of a cluster waits for every master, also for a dead one that has none of the keys.
  const ofCluster = { minimizeConnections: true, useReplicas: false, ...ofNodes }
  // Otherwise the copy of a sentinel hides a failure for 16 s, repeats requests, and fails with a dead replica.
  const ofSentinel = {
    maxCommandRediscovers: 0,
    replicaPoolSize: 0,
    nodeClientOptions: { ...sentinel?.nodeClientOptions, ...stay },
    ...sentinelsFrom(firstSentinel, sentinel),
  }
  const copy = given.duplicate(isCluster(database) ? ofCluster : sentinel ? ofSentinel : modern)
  await open(copy)
  // The copy of a sentinel stays open, because it notices a failover that the listeners miss while they connect.
  // Scripts use a connection of their own, because the copy delays all requests while it asks a silent sentinel.
  const master = sentinel && '_execute' in copy ? await masterOf<NodeRedisClient>(copy) : undefined
  const commands = master ? await open(master.duplicate({ keyPrefix: sentinel?.keyPrefix })) : copy
  const ownerNow = () => commands.slots?.[keySlot(channel)]?.master
  const owner = ownerNow()
  // The client would never ask again, so fail. The next attempt may start at another root node.
  if (commands.slots !== undefined && owner === undefined)
    throw new Error('a root node knows no master for the keys: perhaps it was removed from the cluster')
  const node = owner === undefined ? commands : await clientOfNode(commands, owner)
  const subscriber = await open((node ?? commands).duplicate())
  const isSubscribed = await hasSubscribed(subscriber.subscribe(channel, heard))
  // The application may have configured its client to return buffers.
  const plain = commands.withTypeMapping?.({}) ?? commands
  const hasMoved = (): boolean => ownerNow()?.id !== owner?.id
  const others = master && listenToSentinels(master, sentinel ?? {}, { contact, lost })
  // A cluster of version 4 sends `eval` to any master, whatever its keys are (node-redis#2811).
  const misroutes = owner !== undefined && commands.withTypeMapping === undefined
  const sender =
    (name: 'eval' | 'evalSha'): Connection['run'] =>
    (script, keys, args) =>
      misroutes
        ? commands.sendCommand(keys[0], false, [name, script, String(keys.length), ...keys, ...args])
        : plain[name](script, { keys, arguments: args })
  return {
    subscriber,
    others,
    hasMoved,
    isSubscribed,
    command: (...words) => (node ?? commands).sendCommand(words),
    run: sender('eval'),
    runHash: sender('evalSha'),
  }
}
