/**
 * The key of one election, used as a lock.
 *
 * Every transaction that can take the lock checks the ModifyIndex of the entry that it was based on, and an index
 * never repeats. An abandoned request therefore has no effect once the entry has changed, and `release` changes the
 * entry if nothing else has. For the same reason, a missing key is created first and locked afterwards: "missing" is
 * a state that can repeat.
 */
import type { KvEntry, TxnResult } from '../../clients/consul/answers.ts'
import { encode64 } from '../../clients/consul/api.ts'
import type { ConsulApi, KvOperation } from '../../clients/consul/api.ts'
import {
  encodeLockValue,
  foreignUse,
  LOCK_FLAG,
  ownLeaderIn,
  type LockValue,
} from '../../clients/consul/lock-value.ts'
import { MandateError } from '../../errors.ts'
import { between } from '../../seams/random.ts'
import type { BackendEnv, Metadata } from '../../contract/backend.ts'
import { isRefusal, sessionGone } from '../../runtime/session/failures.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { FollowedKey } from './followed-key.ts'
import type { KeyState, KeyWatches } from './key-watches.ts'
import { LeftServerWait } from './departed-server.ts'
import type { TxnRefusal } from '../../clients/consul/refusals.ts'

export interface LockOptions {
  readonly api: ConsulApi
  readonly env: BackendEnv
  readonly watches: KeyWatches
  readonly candidateId: string
  readonly session: string
  readonly key: string
  /** How long a request may take. */
  readonly requestMs: number
  readonly leaseMs: number
  readonly lockDelayMs: number
  readonly tokenBase: bigint
  readonly server: LockValue['server']
  /** Aborts when the session is closed. */
  readonly closed: AbortSignal
  /** Called if the servers don't know the session. */
  readonly sessionGone: () => void
}

interface Acquired {
  /** ModifyIndex of the acquisition. */
  readonly index: bigint
  /** The entry's current ModifyIndex, which grows when the value is rewritten. */
  current: bigint
  /** The watch's request number at the acquisition. States from requests up to this one may predate it. */
  readonly since: number
}

/** The state that decides how soon to try again. */
interface RetryState {
  /** Another session held the key in the last state, so other candidates may wait for it too. */
  isContested: boolean
  jitterMs: number
  delayedMs: number
  /** The ModifyIndex of the first state that this claim has seen, or 0 if the key was missing. */
  firstIndex?: bigint
  /** Set if this session holds the key without a claim: the entry's index, and when to unlock it. */
  own?: { readonly index: bigint; readonly untilMs: number }
}

/**
 * All waiting candidates wake together, so one that loses the race waits a random time that grows with each attempt.
 */
const JITTER_FIRST_MS = 2
const JITTER_MAX_MS = 250
/** The pause between attempts during a lock delay. We have to poll, because Consul does not report its end. */
const DELAYED_FIRST_MS = 25
const DELAYED_MAX_MS = 200

export class ConsulLock {
  readonly key: string
  readonly #claim: Claim
  readonly #options: LockOptions
  readonly #followed: FollowedKey
  readonly #leftServer: LeftServerWait
  #acquired: Acquired | undefined
  /** The ModifyIndex that an unanswered transaction was based on. That transaction may still take the key. */
  #unanswered: bigint | undefined
  #metadata: Metadata
  #isOverwritten = false

  /** @throws INVALID_NAME, LIMIT_EXCEEDED */
  constructor(claim: Claim, options: LockOptions) {
    const { key, watches } = options
    this.key = key
    this.#claim = claim
    this.#options = options
    this.#metadata = claim.metadata
    this.#leftServer = new LeftServerWait(options.api, options.env.clock)
    // An outdated state is harmless, because every write checks the index that it was based on.
    this.#followed = new FollowedKey(watches, key, (state) => {
      if (this.#acquired !== undefined) this.#check(this.#acquired, state)
    })
    claim.signal.addEventListener('abort', () => this.#followed.close(), { once: true })
  }

  /** Resolves with the ModifyIndex of the acquisition. If this session loses the key later, calls `claim.lost`. */
  async acquire(): Promise<bigint> {
    const { signal, waiting } = this.#claim
    const { clock } = this.#options.env
    const call = { timeoutMs: this.#options.requestMs, signal }
    const retry: RetryState = { isContested: false, jitterMs: 0, delayedMs: DELAYED_FIRST_MS }
    this.#acquired = undefined
    for (;;) {
      signal.throwIfAborted()
      const { latest: state, refusal } = this.#followed
      if (refusal !== undefined) throw refusal
      let retryMs: number | undefined
      if (state !== undefined) {
        const { entry } = state
        this.#refuseForeign(entry)
        retry.firstIndex ??= entry?.modifyIndex ?? 0n
        if (entry?.session === this.#options.session) {
          // We hold the key. That is a win only if one of our unanswered transactions took it, because an old state
          // may still show an earlier candidacy of this session.
          if (this.#isTakenUnanswered(entry)) return this.#record(entry.modifyIndex)
          retryMs = await this.#freeRestored(entry, retry)
        } else if (entry?.session !== undefined) {
          waiting()
          this.#reportRival(entry, retry.firstIndex)
          retry.isContested = true
        } else if (retry.isContested && (entry === undefined || retry.jitterMs > 0)) {
          retry.isContested = false
          // Consul applies the lock delay when an operator ends a session, but not when one deletes the key, so we
          // do.
          const { env, lockDelayMs } = this.#options
          retryMs = entry === undefined ? lockDelayMs : between(env.random, 0, retry.jitterMs)
        } else if ((retryMs = await this.#leftServer.leftMs(entry, call)) > 0) waiting()
        else {
          signal.throwIfAborted()
          const result = await this.#take(entry)
          if (result.is === 'applied') return this.#record(result.index())
          retryMs = this.#retryMs(result.why, retry)
        }
      }
      await this.#followed.next(state, retryMs, { clock, signal })
    }
  }

  /**
   * Frees a lock of this session that a restored snapshot has brought back, and that would otherwise never expire. It
   * waits first, because the leader from before the restore may still trust its lease. Resolves with the time until
   * the next check, in ms.
   */
  async #freeRestored({ modifyIndex }: KvEntry, retry: RetryState): Promise<number> {
    const { env, leaseMs, lockDelayMs } = this.#options
    const nowMs = env.clock.monotonicMs()
    if (retry.own?.index !== modifyIndex)
      retry.own = { index: modifyIndex, untilMs: nowMs + leaseMs + lockDelayMs }
    if (nowMs < retry.own.untilMs) return retry.own.untilMs - nowMs
    await this.#transact([supposing(modifyIndex), this.#lock('unlock')], this.#claim.signal)
    return leaseMs
  }

  /**
   * Reports to the candidate that another one has won while it waited. A job's standby then leaves the election if the
   * run has ended.
   */
  #reportRival(entry: KvEntry, firstIndex: bigint): void {
    const leader = ownLeaderIn(entry)
    if (leader !== undefined && leader.token > firstIndex)
      this.#claim.rivalIsAlive?.({ ...leader, token: this.#options.tokenBase + leader.token })
  }

  /** Returns the pause after a refused transaction, or undefined to wait until the key changes. */
  #retryMs(why: TxnRefusal, retry: RetryState): number | undefined {
    if (why === 'no-session') {
      this.#options.sessionGone()
      throw sessionGone()
    }
    if (this.#unanswered === undefined) this.#claim.waiting()
    if (why === 'lock-delay') {
      const { delayedMs } = retry
      retry.delayedMs = Math.min(DELAYED_MAX_MS, delayedMs * 1.5)
      return between(this.#options.env.random, delayedMs / 2, delayedMs)
    }
    retry.isContested = true
    retry.jitterMs = Math.min(JITTER_MAX_MS, Math.max(JITTER_FIRST_MS, retry.jitterMs * 2))
    return undefined
  }

  /** Makes one attempt to release the key. */
  async release(): Promise<'released' | 'absent'> {
    this.#followed.close()
    // Send no request if this claim holds nothing. Consul may have denied access to the key, and a denied release
    // would end the session.
    if (this.#acquired === undefined && this.#unanswered === undefined) return 'released'
    if (this.#isOverwritten) {
      this.#isOverwritten = false
      // Wait out the lock delay ourselves. The work may still be stopping, and Consul applies no delay after an
      // unlock.
      const { env, lockDelayMs, closed } = this.#options
      await pauseAtMost(env.clock, lockDelayMs, closed)
      if (closed.aborted) return 'absent'
    }
    for (let held = this.#acquired?.current; ;) {
      // The unlock writes the flags and the value too, because Go candidates reject a key without the lock flags.
      if (
        held !== undefined &&
        (await this.#transact([supposing(held), this.#lock('unlock')])).is === 'applied'
      )
        return 'released'
      const entry = await this.#read()
      held = entry?.session === this.#options.session ? entry.modifyIndex : undefined
      if (held !== undefined) continue
      if (entry === undefined || entry.modifyIndex !== this.#unanswered) break
      // The unanswered transaction could still take this entry, so change it. The value must be new, because writing
      // the same one would not change the index.
      if ((await this.#transact([supposing(entry.modifyIndex), this.#vacate()])).is === 'applied') break
    }
    // We do not hold the key. If we had acquired it, someone has taken it away.
    return this.#acquired === undefined ? 'released' : 'absent'
  }

  /** Rewrites the value under the lock. Resolves with false if this session has lost the key. */
  async updateMetadata(metadata: Metadata, signal: AbortSignal | undefined): Promise<boolean> {
    const { session: Session } = this.#options
    for (;;) {
      const acquired = this.#acquired
      if (acquired === undefined) return false
      // Use `lock`, which keeps LockIndex when the holder sends it. `set` would reset it to 0.
      const rewrite = [supposing(acquired.current), this.#lock('lock', metadata)]
      const result = await this.#transact([{ Verb: 'check-session', Session }, ...rewrite], signal)
      if (result.is === 'applied') {
        this.#metadata = metadata
        acquired.current = result.index()
        return true
      }
      const entry = await this.#read(signal)
      if (entry?.session !== Session) return false
      acquired.current = entry.modifyIndex
    }
  }

  // ---- the state of the key -------------------------------------------------------------------------------------

  #record(index: bigint): bigint {
    this.#unanswered = undefined
    this.#acquired = { index, current: index, since: this.#options.watches.now() }
    // A state that arrived during the request may be newer than the acquisition.
    const { latest } = this.#followed
    if (latest !== undefined) this.#check(this.#acquired, latest)
    return index
  }

  /** Reports a loss if the key is no longer ours. Ignores a state that may predate the acquisition. */
  #check(acquired: Acquired, { entry, index, request }: KeyState): void {
    if (request <= acquired.since && index < acquired.index) return
    if (entry?.session === this.#options.session) {
      // The entry is older than our win. Keep `#acquired`, so that the release still unlocks the key.
      if (entry.modifyIndex < acquired.index)
        this.#claim.lost(undefined, new Error(`the key ${this.key} was restored from a snapshot`))
      // Another program has rewritten the value, and guards and observers would take that write's index for a newer
      // token.
      else if ((ownLeaderIn(entry)?.token ?? entry.modifyIndex) !== acquired.index) {
        this.#isOverwritten = true
        this.#claim.lost(undefined, new Error(`the key ${this.key} was written by another program`))
      }
      if (entry.modifyIndex > acquired.current) acquired.current = entry.modifyIndex
      return
    }
    this.#acquired = undefined
    this.#claim.lost(undefined, new Error(`the key ${this.key} is no longer held by this session`))
  }

  #isTakenUnanswered({ modifyIndex }: KvEntry): boolean {
    return this.#unanswered !== undefined && modifyIndex > this.#unanswered
  }

  #refuseForeign(entry: KvEntry | undefined): void {
    const use = entry === undefined ? undefined : foreignUse(entry.flags)
    if (use === undefined) return
    const { election } = this.#claim
    throw new MandateError(
      'INVALID_NAME',
      `election '${election}' cannot use the key ${this.key}, which ${use}. It is left as it is: choose another name or prefix, ` +
        'or delete the key if nobody needs it',
      { name: election, reason: use },
    )
  }

  // ---- transactions ---------------------------------------------------------------------------------------------

  async #take(entry: KvEntry | undefined): Promise<TxnResult> {
    let basis = entry?.modifyIndex
    if (basis === undefined) {
      // The new key is not locked, so it does no harm if the answer is lost.
      const made = await this.#transact([{ Verb: 'check-not-exists' }, this.#vacate()])
      if (made.is === 'refused') return made
      basis = made.index()
    }
    const before = this.#unanswered
    this.#unanswered = basis
    try {
      const result = await this.#transact([supposing(basis), this.#lock('lock')], this.#claim.signal)
      // This transaction is settled, but an earlier unanswered one may still succeed if a lock delay refused this
      // one.
      this.#unanswered = before
      return result
    } catch (error) {
      if (isRefusal(error)) this.#unanswered = before
      throw error
    }
  }

  #read(signal?: AbortSignal): Promise<KvEntry | undefined> {
    const { api, requestMs: timeoutMs } = this.#options
    return api.getKey(this.key, { timeoutMs, signal })
  }

  #transact(steps: readonly Step[], signal?: AbortSignal): Promise<TxnResult> {
    const { api, requestMs: timeoutMs } = this.#options
    const operations = steps.map((step) => ({ ...step, Key: this.key }))
    return api.transact(operations, { timeoutMs, signal })
  }

  #lock(Verb: 'lock' | 'unlock', metadata = this.#metadata): Step {
    const { candidateId: id, session } = this.#options
    const server = Verb === 'lock' ? this.#options.server : undefined
    const value = encodeLockValue({ id, metadata, session, server, index: this.#acquired?.index ?? null })
    return { Verb, Value: encode64(value), Session: session, Flags: LOCK_FLAG }
  }

  /** Returns a step that writes an unlocked entry with a unique value. */
  #vacate(): Step {
    const value = JSON.stringify({ mandate: 1, vacant: this.#options.env.random.id() })
    return { Verb: 'set', Value: encode64(value), Flags: LOCK_FLAG }
  }
}

/** An operation on the key of the lock. */
type Step = Omit<KvOperation, 'Key'>

function supposing(Index: bigint): Step {
  return { Verb: 'check-index', Index }
}
