/**
 * The endpoints of one etcd cluster. One is in use, and a failure switches to the next. Calls are repeated until they
 * are answered, so each of them must be safe to repeat.
 */
import { unauthorized } from '../../clients/etcd/refusals.ts'
import { SharedLogin } from '../../clients/etcd/shared-login.ts'
import { MandateError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import { cancelled, linkSignals } from '../../waiting/abort.ts'
import { allowManyListeners } from '../../waiting/call-signal.ts'
import { Limiter } from '../../waiting/limiter.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { NoAnswer, requestWithin } from '../../waiting/within.ts'
import { shuffled, type Random } from '../../seams/random.ts'
import { retryDelayMs } from '../../runtime/session/failures.ts'
import { wentBack } from '../../runtime/store-history.ts'
import type { StoreHistory } from '../../runtime/store-history.ts'
import { checkAnyEtcd, failureOf, reasonOf, unavailable, type Failure } from './failures.ts'
import type { EtcdApi } from './grpc.ts'
import type { Link } from './link.ts'

export interface Endpoint {
  readonly link: Link
  readonly api: EtcdApi
}

export interface CallContext {
  readonly signal: AbortSignal
  readonly headers: Readonly<Record<string, string>>
}

type Ask<T> = (api: EtcdApi, context: CallContext) => Promise<T>

/** Each call is an HTTP/2 stream, and proxies commonly allow 100. Thousands at once would also delay the renewals. */
export const CALLS_MAX = 64

export interface CallLimits {
  /** `high` calls go before the waiting `normal` ones. `immediate` calls do not wait. @default 'normal' */
  readonly priority?: 'normal' | 'high' | 'immediate'
  /** Also ends an attempt that is under way. */
  readonly signal?: AbortSignal | undefined
  /** Checked after a wait in the queue, and before each further attempt. An attempt that is under way continues. */
  readonly wanted?: () => boolean
  /** Attempts begin within this time after the first. In an outage it also limits the wait in the queue. */
  readonly withinMs: number
  /** Called if an attempt ended without an answer. It may have taken effect, or may still do so. */
  readonly uncertain?: () => void
}

export interface EtcdClusterOptions {
  /** In any order. They are tried in a random one. */
  readonly endpoints: readonly Endpoint[]
  readonly credentials: { readonly user: string; readonly password: string } | undefined
  /** How long one attempt waits for its answer. */
  readonly attemptMs: number
  readonly clock: Clock
  readonly random: Random
  readonly history: StoreHistory
  /** The store was rebuilt, or restored from a backup. */
  readonly onWentBack: (error: MandateError) => void
}

/** The servers calculate a slow hash for each login, one after the other. */
const LOGIN_MS = 5000

/**
 * The store can take an election from a living leader: an operator deletes its key, or a server that was paused revokes
 * its lease (etcd#15247). Successors wait so long, while the leader's watch reports it.
 */
export const SETTLE_MS = 200

export class EtcdCluster {
  readonly clock: Clock
  readonly random: Random
  readonly attemptMs: number
  readonly history: StoreHistory
  readonly #endpoints: readonly Endpoint[]
  readonly #login: SharedLogin | undefined
  readonly #closed = new AbortController()
  readonly #queue = new Limiter(CALLS_MAX)
  #index = 0
  #silentLogins = 0
  /** The newest term of the servers' own election in any answer so far. */
  #term = 0n
  #leaseEndedMs = -Infinity
  #clusterId: bigint | undefined
  readonly #onWentBack: EtcdClusterOptions['onWentBack']

  constructor(options: EtcdClusterOptions) {
    const { endpoints, credentials, attemptMs, clock, random } = options
    this.history = options.history
    this.#onWentBack = options.onWentBack
    this.clock = clock
    this.random = random
    this.attemptMs = attemptMs
    this.#endpoints = shuffled(endpoints, random)
    if (credentials !== undefined) this.#login = new SharedLogin(() => this.#logIn(credentials))
    // Each call adds a listener.
    allowManyListeners(this.#closed.signal)
  }

  get current(): Endpoint {
    return this.#endpoints[this.#index % this.#endpoints.length]!
  }

  get closed(): boolean {
    return this.#closed.signal.aborted
  }

  /**
   * Repeats the request until there is an answer, each time at another endpoint.
   * @throws BACKEND_UNAVAILABLE with the failures, UNAUTHORIZED, FORBIDDEN, PROTOCOL_ERROR, CANCELLED, CLOSED, and
   * errors that `isLeaseGone` accepts
   */
  call<T>(ask: Ask<T>, limits: CallLimits): Promise<T> {
    const send = (hasWaited: boolean): Promise<T> => {
      if (hasWaited && limits.wanted?.() === false) throw cancelled(limits.signal)
      return this.#repeat(ask, limits)
    }
    if (limits.priority === 'immediate') return send(false)
    return this.#queue.run(send, {
      signal: limits.signal,
      isUrgent: limits.priority === 'high',
      deadlineMs: this.clock.monotonicMs() + limits.withinMs,
    })
  }

  async #repeat<T>(ask: Ask<T>, limits: CallLimits): Promise<T> {
    const { signal, withinMs, wanted, uncertain } = limits
    const endMs = this.clock.monotonicMs() + withinMs
    /** The last failure of each endpoint. */
    const tried = new Map<string, Failure>()
    for (let attempt = 0; ; attempt++) {
      this.#checkOpen(signal)
      const endpoint = this.current
      const { drops } = endpoint.link
      try {
        return await this.attempt(endpoint, ask, signal)
      } catch (error) {
        const failure = failureOf(error)
        if (failure.is === 'lease-gone') {
          this.leaseEnded()
          throw error
        }
        const isGivenUp = signal?.aborted === true
        // An abort of the caller says nothing about the server, so the connection stays open for other calls.
        if (!isGivenUp) this.failed(endpoint, failure, drops)
        if (isGivenUp || failure.is === 'broken' || failure.is === 'busy') uncertain?.()
        this.#checkOpen(signal)
        if (failure.is === 'final') throw failure.error
        if (wanted?.() === false) throw cancelled(signal)
        tried.set(endpoint.link.authority, failure)
        if (failure.is === 'busy' && failure.isFull) throw unavailable(tried)
        // An earlier answer of etcd proves that the addresses are right, so the call goes on trying.
        if (this.#clusterId === undefined) checkAnyEtcd(tried, this.#endpoints.length)
      }
      const waitMs = attempt === 0 ? 0 : retryDelayMs(this.random, attempt - 1)
      if (this.clock.monotonicMs() + waitMs >= endMs) {
        const error = unavailable(tried)
        this.#queue.rejectWaiting(error, this.clock.monotonicMs())
        throw error
      }
      await this.pause(waitMs, signal)
    }
  }

  /**
   * As `call`, for a request that reads the present state of the store. Its revisions only grow, unless the store went
   * back in time.
   */
  async read<T extends { readonly at: bigint }>(ask: Ask<T>, limits: CallLimits): Promise<T> {
    const before = this.history.revision
    const result = await this.call(ask, limits)
    if (this.history.wentBack(result.at, before))
      this.#onWentBack(wentBack("etcd's revision", before, result.at, this.history.tokenBase))
    return result
  }

  /** Makes one attempt at one endpoint. After the login it takes at most `attemptMs`. */
  async attempt<T>(endpoint: Endpoint, ask: Ask<T>, signal?: AbortSignal): Promise<T> {
    return this.withLogin(
      (headers) =>
        this.#within(this.attemptMs, signal, (limit) => ask(endpoint.api, { signal: limit, headers })),
      signal,
    )
  }

  /** Passes the auth token to `ask` if there is a user. Forgets a token that is refused. */
  async withLogin<T>(ask: (headers: Record<string, string>) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const login = this.#login
    if (login === undefined) return ask({}).catch(withoutUser)
    const token = await this.#within(LOGIN_MS, signal, () => login.token())
    try {
      return await ask(token === undefined ? {} : { token })
    } catch (error) {
      if (failureOf(error).is === 'login') login.refused(token)
      throw error
    }
  }

  /** Called with the header of every answer before the answer is used. @throws CLUSTER_MISMATCH */
  heard({ clusterId, raftTerm }: { readonly clusterId: bigint; readonly raftTerm: bigint }): void {
    if (clusterId !== 0n) this.#clusterId ??= clusterId
    if (clusterId !== 0n && clusterId !== this.#clusterId) throw mixed(this.#clusterId ?? 0n, clusterId)
    if (raftTerm > this.#term) this.#term = raftTerm
  }

  /**
   * A write that a majority has committed is answered in the present term. So a lower term than before shows that the
   * store was rebuilt, and its terms begin again.
   */
  async committed<T extends { readonly header?: { readonly raftTerm: bigint } | undefined }>(
    write: () => Promise<T>,
  ): Promise<T> {
    const before = this.#term
    const answer = await write()
    if (this.#term === before) this.#term = answer.header?.raftTerm ?? before
    return answer
  }

  /**
   * False for the answer of a server that was replaced as leader and does not know it: another answer had a later term.
   */
  isPresent(term: bigint): boolean {
    return term >= this.#term
  }

  /**
   * Switches to the next endpoint, unless another call has done so. Closes a broken connection. A busy server keeps its
   * streams. `drops` is the count of the link when the call began: a newer connection has not failed.
   */
  failed(endpoint: Endpoint, failure: Failure, drops = endpoint.link.drops): void {
    if (drops !== endpoint.link.drops) return
    const isForeign = failure.is === 'final' && failure.error.code === 'CLUSTER_MISMATCH'
    if (failure.is === 'broken') endpoint.link.drop()
    if (failure.is !== 'broken' && failure.is !== 'busy' && !isForeign) return
    if (endpoint === this.current) this.#index++
  }

  /** Called when the store ended a lease of this process. */
  leaseEnded(): void {
    this.#leaseEndedMs = this.clock.monotonicMs()
  }

  /** The lease of a leader may have ended together with one of this process. @throws CANCELLED, CLOSED */
  async settled(signal: AbortSignal | undefined): Promise<void> {
    await this.pause(this.#leaseEndedMs + SETTLE_MS - this.clock.monotonicMs(), signal)
  }

  /** @throws CANCELLED, CLOSED */
  async pause(ms: number, signal?: AbortSignal): Promise<void> {
    const ends = linkSignals([this.#closed.signal, signal && allowManyListeners(signal)])
    if (ms > 0) await pauseAtMost(this.clock, ms, ends.signal)
    ends.unlink()
    this.#checkOpen(signal)
  }

  /** Resolves when every socket is closed. All calls under way fail. */
  async close(): Promise<void> {
    this.#closed.abort(new MandateError('CLOSED', 'the backend was closed', { what: 'backend' }))
    await Promise.all(this.#endpoints.map(({ link }) => link.close()))
  }

  async #logIn({ user: name, password }: { readonly user: string; readonly password: string }) {
    const endpoint = this.current
    try {
      const reply = this.#within(LOGIN_MS, undefined, (signal) =>
        endpoint.api.auth.authenticate({ name, password }, { signal }),
      )
      reply.catch(() => undefined)
      // Only a server that has shown life gets the whole time. Otherwise none would be left for the others.
      await this.#within(this.attemptMs, undefined, () => reply).catch((error: unknown) => {
        if (!(error instanceof NoAnswer) || !endpoint.link.awaitsGreeting) return
        // If most servers seem silent, connections are slow to open.
        if (++this.#silentLogins <= this.#endpoints.length / 2) throw error
      })
      const { token } = await reply
      this.#silentLogins = 0
      return token
    } catch (error) {
      const failure = failureOf(error)
      // As etcd's own client does: if the cluster has no users, no token is needed.
      if (failure.is === 'no-users') return undefined
      // The whole time has not helped, so the servers were silent, and not slow. Of two servers, the same one
      // would then get the short time in each round.
      const { length } = this.#endpoints
      if (length > 2 && this.#silentLogins > length / 2) this.#silentLogins = 0
      this.failed(endpoint, failure)
      throw error
    }
  }

  #within<T>(
    timeoutMs: number,
    signal: AbortSignal | undefined,
    ask: (limit: AbortSignal) => Promise<T>,
  ): Promise<T> {
    return requestWithin(this.clock, { timeoutMs, signal, closed: this.#closed.signal }, ask)
  }

  #checkOpen(signal: AbortSignal | undefined): void {
    this.#closed.signal.throwIfAborted()
    if (signal?.aborted === true) throw cancelled(signal)
  }
}

function withoutUser(error: unknown): never {
  const failure = failureOf(error)
  throw failure.is === 'login' && failure.isAnonymous ? unauthorized(reasonOf(error)) : error
}

function mixed(expected: bigint, actual: bigint): MandateError<'CLUSTER_MISMATCH'> {
  return new MandateError(
    'CLUSTER_MISMATCH',
    `an endpoint belongs to the etcd cluster ${actual}, those before to ${expected}: give endpoints of one cluster, or start this process again if the cluster was rebuilt or restored`,
    { expected: expected.toString(), actual: actual.toString() },
  )
}
