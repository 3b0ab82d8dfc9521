/**
 * Reads the leader of an election. It is computed from the whole list of children, as the native peers do. All
 * observers share one ZooKeeper session, which is opened again when it expires.
 */
import { isMetadata, jsonIn } from '../../clients/foreign-data.ts'
import { electionPath, ownPath } from '../../clients/zookeeper/layout.ts'
import { MandateError } from '../../errors.ts'
import type { Timer } from '../../seams/clock.ts'
import type { BackendEnv, LeaderRecord, Metadata, ObserveEvents } from '../../contract/backend.ts'
import type { ClientEvents, ZooKeeperClient } from '../../clients/zookeeper/client.ts'
import { isZooKeeperError, unlessRefused } from '../../clients/zookeeper/error-codes.ts'
import { endError, refusalOf } from '../../clients/zookeeper/refusals.ts'
import { LeaderUpdates } from '../../runtime/leader-updates.ts'
import { dialectAmong, tagOf, type Dialect } from './dialects.ts'
import { strayText } from './stray-node.ts'

/** Reads one election for one observer. */
class Observation {
  readonly #election: string
  readonly #updates: LeaderUpdates
  readonly #host: ZooKeeperObservers
  #isPolling = false
  #isOutdated = false
  #isClosed = false
  #retry: Timer | undefined
  #watched: { readonly client: ZooKeeperClient; readonly path: string }[] = []

  constructor(election: string, on: ObserveEvents, host: ZooKeeperObservers) {
    this.#election = election
    this.#updates = new LeaderUpdates(on)
    this.#host = host
  }

  close(): void {
    this.#isClosed = true
    this.#retry?.cancel()
    this.#unwatch()
  }

  /** Contact is lost, so the last state may be outdated. */
  lost(cause: unknown): void {
    this.#updates.unknown(cause)
  }

  /** Reads the election, one read at a time. A change during a read triggers another. */
  readonly poll = (): void => {
    this.#isOutdated = true
    if (this.#isPolling) return
    this.#isPolling = true
    void this.#pollWhileOutdated().finally(() => {
      this.#isPolling = false
      if (this.#isOutdated && !this.#isClosed) this.poll()
    })
  }

  async #pollWhileOutdated(): Promise<void> {
    for (let { client } = this.#host; this.#isOutdated && !this.#isClosed; { client } = this.#host) {
      this.#isOutdated = false
      this.#retry?.cancel()
      if (client === undefined) return
      try {
        const leader = await this.#read(client)
        if (client.end !== undefined) return
        if (leader === undefined) this.#updates.vacant()
        else this.#updates.led(leader)
      } catch (error) {
        if (client.end !== undefined) return
        // The election changed during the read, or the connection broke.
        if (isZooKeeperError(error, 'NONODE', 'CONNECTIONLOSS')) this.#isOutdated = true
        else
          this.#refused(await refusalOf(error, client, { what: 'read the election', path: this.#election }))
      }
    }
    if (this.#isClosed) this.#unwatch()
  }

  /** Polls after a refused read, which leaves no watch behind. ZooKeeper sends no event when an ACL changes. */
  #refused(cause: unknown): void {
    const { env, silenceMs } = this.#host.options
    if (!this.#isClosed) this.#retry = env.clock.setTimer(silenceMs, this.poll)
    this.lost(cause)
  }

  async #read(client: ZooKeeperClient): Promise<LeaderRecord | undefined> {
    this.#unwatch()
    const { dialect: own, tokenBase } = this.#host.options
    const parent = electionPath(this.#election)
    const [, children] = await Promise.all([client.sync('/'), this.#children(client, parent)])
    const dialect = dialectAmong(children, own)
    const [name] = dialect.order(children)
    if (name === undefined) return undefined
    const path = `${parent}/${name}`
    const guid = dialect.guidOf(name)
    const [{ data, stat }, metadata] = await Promise.all([
      client.getData(path, this.#watch(client, path)),
      guid === undefined || tagOf(guid) === undefined ? {} : this.#metadata(client, `${ownPath}/${guid}`),
    ])
    if (!stat.isEphemeral) {
      // The leader is unknown, because a candidate behind this znode may be waiting, or may have won before it was
      // created.
      if (children.some((child) => dialect.guidOf(child) !== undefined))
        throw new MandateError(
          'BACKEND_UNAVAILABLE',
          strayText(this.#election, path),
          {},
          { kind: 'foreign-data' },
        )
      return undefined
    }
    return { id: data.toString('utf8'), token: tokenBase + stat.czxid, metadata }
  }

  async #children(client: ZooKeeperClient, parent: string): Promise<readonly string[]> {
    const listed = await unlessRefused(client.getChildren(parent, this.#watch(client, parent)), 'NONODE')
    if (listed !== undefined) return listed.children
    // There was no candidate yet, or the servers removed the empty container. The watch reports the next candidate.
    const made = await unlessRefused(client.exists(parent, this.#watch(client, parent)), 'NONODE')
    if (made !== undefined) this.poll()
    return []
  }

  /** Reads a candidate's metadata, which is stored outside the election, where other libraries do not look. */
  async #metadata(client: ZooKeeperClient, path: string): Promise<Metadata> {
    const read = client.exists(path, this.#watch(client, path)).then(() => client.getData(path))
    const found = await unlessRefused(read, 'NONODE', 'NOAUTH')
    const metadata = found && jsonIn(found.data.toString())
    return isMetadata(metadata) ? metadata : {}
  }

  #watch(client: ZooKeeperClient, path: string): () => void {
    this.#watched.push({ client, path })
    return this.poll
  }

  #unwatch(): void {
    for (const { client, path } of this.#watched) client.unwatch(path, this.poll)
    this.#watched = []
  }
}

export interface ZooKeeperObserverOptions {
  readonly dialect: Dialect
  readonly tokenBase: bigint
  readonly env: BackendEnv
  readonly connect: (on: ClientEvents) => ZooKeeperClient
  /** After this time without a connection the last state counts as outdated, in ms. */
  readonly silenceMs: number
}

/** Opens its session with the first observer, and closes it after the last. */
export class ZooKeeperObservers {
  readonly options: ZooKeeperObserverOptions
  /** Undefined while there is no session. */
  client: ZooKeeperClient | undefined
  readonly #observations = new Set<Observation>()
  #silence: Timer | undefined
  #reconnect: Timer | undefined

  constructor(options: ZooKeeperObserverOptions) {
    this.options = options
  }

  observe(election: string, on: ObserveEvents): { close(): void } {
    const observation = new Observation(election, on, this)
    this.#observations.add(observation)
    // No event may come from inside `observe`.
    queueMicrotask(() => {
      if (!this.#observations.has(observation)) return
      if (this.client === undefined && this.#reconnect === undefined) this.#connect()
      observation.poll()
    })
    return {
      close: () => {
        observation.close()
        if (this.#observations.delete(observation) && this.#observations.size === 0) this.close()
      },
    }
  }

  close(): void {
    for (const observation of this.#observations) observation.close()
    this.#observations.clear()
    this.#contactRestored()
    this.#reconnect?.cancel()
    this.#reconnect = undefined
    const { client } = this
    this.client = undefined
    client?.close()
  }

  #connect(): void {
    this.#awaitServer()
    // A client that was replaced or is closing must not affect the observers of the next one.
    const ifCurrent = (event: () => void) => () => (this.client === client ? event() : undefined)
    const client: ZooKeeperClient = this.options.connect({
      attached: ifCurrent(() => {
        this.#contactRestored()
        for (const observation of this.#observations) observation.poll()
      }),
      detached: ifCurrent(() => this.#awaitServer()),
      ended: (end) => {
        if (this.client !== client) return
        this.client = undefined
        this.#lost(endError(end))
        const { env, silenceMs } = this.options
        this.#reconnect = env.clock.setTimer(end.why === 'expired' ? 0 : silenceMs, () => {
          this.#reconnect = undefined
          this.#connect()
        })
      },
    })
    this.client = client
    client.start()
  }

  #awaitServer(): void {
    const { env, silenceMs } = this.options
    this.#silence ??= env.clock.setTimer(silenceMs, () => {
      this.#contactRestored()
      this.#lost(new MandateError('BACKEND_UNAVAILABLE', 'no ZooKeeper server answers', {}))
    })
  }

  #contactRestored(): void {
    this.#silence?.cancel()
    this.#silence = undefined
  }

  #lost(cause: unknown): void {
    for (const observation of this.#observations) observation.lost(cause)
  }
}
