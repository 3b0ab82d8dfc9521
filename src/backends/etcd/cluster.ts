/**
 * The endpoints of one etcd cluster. One is in use at a time, and a failure switches to the next. Calls are retried
 * until they are answered, so each must be idempotent.
 */
import { unauthorized } from '../../clients/etcd/refusals.ts'
import { SharedLogin } from '../../clients/etcd/shared-login.ts'
import { MandateError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'
import { cancelled, linkSignals } from '../../waiting/abort.ts'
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

/**
 * The limit on concurrent calls. Each is an HTTP/2 stream, of which proxies commonly allow 100, and thousands at once
 * would also delay the renewals.
 */
export const CALLS_MAX = 64

export interface CallLimits {
  /**
   * A `high` call goes ahead of the queued `normal` ones, and an `immediate` call skips the queue. @default 'normal'
   */
  readonly priority?: 'normal' | 'high' | 'immediate'
  /** Cancels the call, including an attempt that is in flight. */
  readonly signal?: AbortSignal | undefined
  /**
   * Returns false to cancel the call after its wait in the queue or before a retry. An attempt in flight continues.
   */
  readonly wanted?: () => boolean
  /**
   * No retry begins later than this after the first attempt. During an outage, it also limits the wait in the queue.
   */
  readonly withinMs: number
  /** Called if an attempt ended without an answer. It may have taken effect, or may still do so. */
  readonly uncertain?: () => void
}

export interface EtcdClusterOptions {
  /** The endpoints are tried in random order. */
  readonly endpoints: readonly Endpoint[]
  readonly credentials: { readonly user: string; readonly password: string } | undefined
  /** How long one attempt waits for its answer. */
  readonly attemptMs: number
  readonly clock: Clock
  readonly random: Random
  readonly history: StoreHistory
  /** Called when the store turns out to have been rebuilt or restored from a backup. */
  readonly onWentBack: (error: MandateError) => void
}

/** The time limit for a login, which is long because a server computes its slow password hashes one at a time. */
const LOGIN_MS = 5000

/**
 * How long a successor waits, so that the old leader can learn from its watch that it has lost. A live leader loses
 * its key if an operator deletes it, or if a server that was paused revokes its lease (etcd#15247).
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
  /** The highest Raft term of etcd itself in any answer so far. */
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
  }

  get current(): Endpoint {
    return this.#endpoints[this.#index % this.#endpoints.length]!
  }

  get closed(): boolean {
    return this.#closed.signal.aborted
  }

  /**
   * Retries the request, at another endpoint each time, until it is answered.
   * @throws BACKEND_UNAVAILABLE with the failures, UNAUTHORIZED, FORBIDDEN, PROTOCOL_ERROR, CANCELLED, CLOSED, and
   *   errors that `isLeaseGone` accepts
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
        // A caller's abort says nothing about the server, so the connection stays open for other calls.
        if (!isGivenUp) this.failed(endpoint, failure, drops)
        if (isGivenUp || failure.is === 'broken' || failure.is === 'busy') uncertain?.()
        this.#checkOpen(signal)
        if (failure.is === 'final') throw failure.error
        if (wanted?.() === false) throw cancelled(signal)
        tried.set(endpoint.link.authority, failure)
        if (failure.is === 'busy' && failure.isFull) throw unavailable(tried)
        // If etcd has ever answered, the addresses are right, and the call keeps trying.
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
   * Like `call`, for a request that reads the store's current state. A revision lower than an earlier one means that
   * the store was rolled back, which is reported.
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

  /** Call this with the header of every answer, before the answer is used. @throws CLUSTER_MISMATCH */
  heard({ clusterId, raftTerm }: { readonly clusterId: bigint; readonly raftTerm: bigint }): void {
    if (clusterId !== 0n) this.#clusterId ??= clusterId
    if (clusterId !== 0n && clusterId !== this.#clusterId) throw mixed(this.#clusterId ?? 0n, clusterId)
    if (raftTerm > this.#term) this.#term = raftTerm
  }

  /**
   * Runs a write, and adopts the term of its answer even if it is lower. A committed write is always answered in the
   * current term, so a lower one means that the store was rebuilt and its terms have started over.
   */
  async committed<T extends { readonly header?: { readonly raftTerm: bigint } | undefined }>(
    write: () => Promise<T>,
  ): Promise<T> {
    const before = this.#term
    const answer = await write()
    if (this.#term === before) this.#term = answer.header?.raftTerm ?? before
    return answer
  }

  /** False if another answer had a later term, so this one comes from a deposed leader that has not noticed yet. */
  isPresent(term: bigint): boolean {
    return term >= this.#term
  }

  /**
   * Switches to the next endpoint after a failure, unless another call already has. A broken connection is closed,
   * while a busy server keeps its streams. `drops` is the link's count from when the call began. If it has changed,
   * the failure concerns an older connection, and is ignored.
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

  /**
   * Waits until `SETTLE_MS` has passed since the store ended a lease of this process, because it may have ended a
   * live leader's lease at the same time.
   * @throws CANCELLED, CLOSED
   */
  async settled(signal: AbortSignal | undefined): Promise<void> {
    await this.pause(this.#leaseEndedMs + SETTLE_MS - this.clock.monotonicMs(), signal)
  }

  /** @throws CANCELLED, CLOSED */
  async pause(ms: number, signal?: AbortSignal): Promise<void> {
    const ends = linkSignals([this.#closed.signal, signal])
    if (ms > 0) await pauseAtMost(this.clock, ms, ends.signal)
    ends.unlink()
    this.#checkOpen(signal)
  }

  /** Fails all calls in flight, and resolves when every socket is closed. */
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
      // Wait the full `LOGIN_MS` only for a server that has sent something. Otherwise a silent server would leave no
      // time for the others.
      await this.#within(this.attemptMs, undefined, () => reply).catch((error: unknown) => {
        if (!(error instanceof NoAnswer) || !endpoint.link.awaitsGreeting) return
        // If most servers seem silent, assume that connections are just slow to open, and keep waiting.
        if (++this.#silentLogins <= this.#endpoints.length / 2) throw error
      })
      const { token } = await reply
      this.#silentLogins = 0
      return token
    } catch (error) {
      const failure = failureOf(error)
      // If the cluster has no users, go on without a token, as etcd's own client does.
      if (failure.is === 'no-users') return undefined
      // Waiting the full time did not help, so the servers were silent rather than slow, and the count starts over.
      // Two servers are the exception: short and full waits would alternate, and one would always get the short one.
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
    `an endpoint belongs to etcd cluster ${actual}, but earlier answers came from ${expected}: list endpoints of one cluster only, or restart this process if the cluster was rebuilt or restored`,
    { expected: expected.toString(), actual: actual.toString() },
  )
}
