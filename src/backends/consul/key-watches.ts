/**
 * Follows the keys of elections with blocking queries. A few keys get one query each, and more than that share one
 * query for the whole prefix. A Consul agent allows 200 connections per client, which is too few for a thousand
 * elections.
 */
import { backOffMs } from '../../waiting/back-off.ts'
import { pause, pauseAtMost } from '../../waiting/pause.ts'
import type { KvEntry } from '../../clients/consul/answers.ts'
import type { ConsulApi } from '../../clients/consul/api.ts'
import { belongsToLocks } from '../../lock-contract/stored-names.ts'
import { MandateError } from '../../errors.ts'
import type { BackendEnv } from '../../contract/backend.ts'
import { isForbidden, isRefusal } from '../../runtime/session/failures.ts'
import { SharedReads } from './shared-reads.ts'

/** The state of one key, as returned by a linearizable read. */
export interface KeyState {
  readonly entry: KvEntry | undefined
  /** The index of the store at that state. */
  readonly index: bigint
  /**
   * The number of the request that returned this state. If it is above a number that `now()` returned, the state
   * includes everything that was done before that call.
   */
  readonly request: number
}

export interface KeyFollower {
  /** Called after every answer, even without a change. Never called from inside `follow`. */
  state(state: KeyState): void
  /** The query failed, so the last state may be outdated. The query is retried until `close`. */
  failed(error: unknown): void
}

export interface KeyWatchesOptions {
  readonly api: ConsulApi
  readonly env: BackendEnv
  /** The prefix with a trailing slash, or '' for the root of the store. */
  readonly root: string
  /** How long one query waits for a change, in ms. A broken connection goes unnoticed for that long. */
  readonly waitMs: number
}

/** Up to this many keys get a query each. Beyond that, one query covers the whole prefix. */
const OWN_QUERIES = 4
/** The limit on single-key queries where a shared query is forbidden, or would read the whole store. */
const OWN_QUERIES_MAX = 12

const RETRY_MIN_MS = 50
const RETRY_MAX_MS = 2000
/** Consul adds up to a sixteenth to the wait, so that not all clients come back at once. */
const WAIT_SPREAD = 17 / 16
/**
 * Report after this many consecutive failures, which take about ten seconds. Nothing else would explain why
 * candidates are waiting, as long as their renewals work.
 */
const REPORTED_FAILURES = 10
const REQUEST_TIMEOUT_MS = 3000

interface Follower {
  readonly on: KeyFollower
  /** The follower gets only states of requests with a higher number. */
  since: number
}

export class KeyWatches {
  readonly reads: SharedReads<string, KvEntry | undefined>
  readonly #options: KeyWatchesOptions
  readonly #followers = new Map<string, Set<Follower>>()
  /** The running queries by key, where '' stands for the whole prefix. */
  readonly #queries = new Map<string, Query>()
  readonly #over = new AbortController()
  /** Whether the ACL token may list the keys under the prefix. */
  #mayList: boolean
  #requests = 0

  constructor(options: KeyWatchesOptions) {
    this.#options = options
    this.reads = new SharedReads(options.env.clock, (key) =>
      options.api.getKey(key, { timeoutMs: REQUEST_TIMEOUT_MS, signal: this.#over.signal }),
    )
    this.#mayList = options.root !== ''
  }

  /** Returns the number of the latest request. Every later request has a higher one. */
  now(): number {
    return this.#requests
  }

  /**
   * Follows a key. With `isFresh`, the first state is read after this call, so it includes everything done before.
   * Otherwise it may be the last state that other followers received.
   * @throws LIMIT_EXCEEDED if too many keys need a query each
   */
  follow(key: string, on: KeyFollower, { isFresh }: { readonly isFresh: boolean }): { close(): void } {
    const followers = this.#followers.get(key) ?? new Set()
    const count = this.#followers.size + (followers.size === 0 ? 1 : 0)
    if (!this.#mayList && !this.#followers.has(key)) this.#checkRoom(key)
    this.#followers.set(key, followers)
    const follower: Follower = { on, since: isFresh ? Infinity : 0 }
    followers.add(follower)
    const known = this.#queries.get('') ?? this.#queries.get(key)
    if (known === undefined) this.#begin(this.#mayList && count > OWN_QUERIES ? '' : key)
    if (isFresh) void this.#readAnew(key, follower)
    else queueMicrotask(() => known?.repeatTo(key, follower))
    return {
      close: () => {
        follower.since = Infinity
        followers.delete(follower)
        queueMicrotask(() => this.#endIfIdle(key))
      },
    }
  }

  close(): void {
    this.#over.abort()
    for (const query of this.#queries.values()) query.end()
  }

  /** Locks are counted apart, so that they never cause an election to be refused. @throws LIMIT_EXCEEDED */
  #checkRoom(key: string): void {
    const isLock = isLockKey(key)
    const count = [...this.#followers.keys()].filter((each) => isLockKey(each) === isLock).length + 1
    if (count > OWN_QUERIES_MAX) throw tooMany(count, isLock ? 'locks' : 'elections', this.#options.root)
  }

  async #readAnew(key: string, follower: Follower): Promise<void> {
    const { env } = this.#options
    const isOpen = (): boolean => this.#followers.get(key)?.has(follower) === true
    // Read the key by itself first. A list silently omits keys that the ACL token may not read, whereas this read
    // fails.
    while (this.#queries.has('') && isOpen()) {
      try {
        await this.reads.read(key)
        break
      } catch (error) {
        if (this.#over.signal.aborted) return
        follower.on.failed(error)
        await pauseAtMost(env.clock, RETRY_MAX_MS, this.#over.signal)
      }
    }
    if (!isOpen()) return
    follower.since = this.now()
    const query = this.#queries.get('') ?? this.#queries.get(key)
    query?.askNow()
  }

  /** Starts a query for one key, or with '', a query for the whole prefix that replaces all others. */
  #begin(key: string): void {
    if (key === '') this.#endQueries()
    const query = new Query(this.#options, key, {
      next: () => ++this.#requests,
      emit: (answer) => {
        for (const name of key === '' ? [...this.#followers.keys()] : [key])
          for (const follower of this.#followers.get(name) ?? []) answer(name, follower)
      },
      forbidden: (error) => {
        const keys = [...this.#followers.keys()]
        if (key !== '' || keys.length > OWN_QUERIES_MAX) return false
        // The error names the missing rule. Until an operator adds it, each key has a query of its own.
        this.#options.env.report({ during: 'watching all elections with one query', error })
        this.#mayList = false
        this.#endQueries()
        for (const each of keys) this.#begin(each)
        return true
      },
    })
    this.#queries.set(key, query)
  }

  #endQueries(): void {
    for (const query of this.#queries.values()) query.end()
    this.#queries.clear()
  }

  #endIfIdle(key: string): void {
    if (this.#followers.get(key)?.size !== 0) return
    this.#followers.delete(key)
    for (const unused of this.#followers.size === 0 ? [key, ''] : [key]) {
      this.#queries.get(unused)?.end()
      this.#queries.delete(unused)
    }
  }
}

interface QueryHost {
  /** The number of the next request. */
  next(): number
  /** Calls `answer` for each follower of the query. */
  emit(answer: Answer): void
  /** Called when the query is denied. Returns true if single-key queries have replaced it. */
  forbidden(error: unknown): boolean
}

/** Passes the result of a request to a follower of `key`. */
type Answer = (key: string, follower: Follower) => void

/** A loop of blocking queries, each starting from the index of the previous answer. */
class Query {
  readonly #options: KeyWatchesOptions
  readonly #key: string
  readonly #host: QueryHost
  #isOver = false
  /** Aborts the current request, or the pause before it. */
  #wait = new AbortController()
  #last: Answer | undefined
  /**
   * True during a plain read. A new follower must not cancel it, or a steady stream of them would never get an
   * answer.
   */
  #isReading = false
  /** The next request must be a plain read, and not a blocking query. */
  #isAsked = false

  /** A `key` of '' means everything under the root. */
  constructor(options: KeyWatchesOptions, key: string, host: QueryHost) {
    this.#options = options
    this.#key = key
    this.#host = host
    void this.#run()
  }

  /** Sends the last answer to a new follower. */
  repeatTo(key: string, follower: Follower): void {
    this.#last?.(key, follower)
  }

  /** Reads now, instead of waiting for a change. */
  askNow(): void {
    this.#isAsked = true
    if (!this.#isReading) this.#wait.abort()
  }

  end(): void {
    this.#isOver = true
    this.#wait.abort()
  }

  async #run(): Promise<void> {
    const { api, env, root, waitMs } = this.#options
    const recurse = this.#key === ''
    const key = recurse ? root : this.#key
    let after = 0n
    for (let failures = 0; !this.#isOver;) {
      // Yield first, so that requests prompted by the last answer go out before this one, and so that all followers
      // that start in one turn share a request.
      await new Promise<void>((resolve) => void env.clock.afterPoll(resolve))
      if (this.#isOver) return
      this.#wait = new AbortController()
      const { signal } = this.#wait
      const request = this.#host.next()
      if (this.#isAsked) after = 0n
      this.#isAsked = false
      this.#isReading = after === 0n
      const timeoutMs = after === 0n ? REQUEST_TIMEOUT_MS : waitMs * WAIT_SPREAD + REQUEST_TIMEOUT_MS
      let delayMs = 0
      try {
        const { entries, index } = await api.watchKeys({ key, recurse, after, waitMs }, { timeoutMs, signal })
        if (signal.aborted) throw signal.reason
        failures = 0
        // The index goes backwards if the store was restored or Consul removed old tombstones. Start over then,
        // because waiting for the old index could take forever.
        after = index < after ? 0n : index
        const startMs = env.clock.monotonicMs()
        const byKey = new Map(entries.map((each) => [each.key, each]))
        this.#emit((name, { on, since }) => {
          if (request > since) on.state({ entry: byKey.get(name), index, request })
        })
        // Rest twice as long as the list took to process, so that a busy prefix uses at most a third of our time.
        const spentMs = env.clock.monotonicMs() - startMs + entries.length / 100
        delayMs = recurse && spentMs > 1 ? 2 * spentMs : 0
      } catch (error) {
        // The next connection may reach another server, whose index differs.
        after = 0n
        if (signal.aborted) continue
        if (isForbidden(error) && this.#host.forbidden(error)) return
        this.#emit((_name, { on, since }) => {
          if (since !== Infinity) on.failed(error)
        })
        failures++
        if (failures === REPORTED_FAILURES && !isRefusal(error))
          env.report({ during: `watching ${key}`, error })
        delayMs = backOffMs(env.random, failures + 1, RETRY_MIN_MS, RETRY_MAX_MS)
      } finally {
        this.#isReading = false
      }
      if (delayMs > 0) await pause(env.clock, delayMs, signal).catch(() => (after = 0n))
    }
  }

  #emit(answer: Answer): void {
    this.#last = answer
    this.#host.emit(answer)
  }
}

const isLockKey = (key: string): boolean => belongsToLocks(key.replace(/\/\.lock$/, ''))

function tooMany(count: number, what: 'elections' | 'locks', root: string): MandateError<'LIMIT_EXCEEDED'> {
  const [where, fix] =
    root === ''
      ? ["at the root of Consul's store", 'give the backend a prefix of its own']
      : [`under ${root}, whose keys may not be listed`, `allow key_prefix "${root}" { policy = "list" }`]
  return new MandateError(
    'LIMIT_EXCEEDED',
    `${count} ${what} ${where}; one process can follow at most ${OWN_QUERIES_MAX} there: ${fix}, so that one query covers them all`,
    { limit: `${what} without a common query`, value: count, max: OWN_QUERIES_MAX },
  )
}
