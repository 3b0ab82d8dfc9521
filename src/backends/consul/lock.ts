/**
 * The key of one election as a lock. Every transaction that can take it names the index of the entry that it was based
 * on, and an index never returns. So a request that was abandoned has no effect once the entry has changed, and
 * `release` changes it if nothing else did. For the same reason a missing key is created first and locked afterwards: a
 * key can be missing twice.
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
  readonly server: LockValue['server']
  /** Aborts when the session is closed. */
  readonly closed: AbortSignal
  /** Called if the servers don't know the session. */
  readonly sessionGone: () => void
}

interface Acquired {
  /** ModifyIndex of the acquisition. */
  readonly index: bigint
  /** The ModifyIndex of the present entry. It grows when the value is rewritten. */
  current: bigint
  /** States of earlier requests may be from before the acquisition. */
  readonly since: number
}

/** How soon the next attempt follows. */
interface Pace {
  /** Another session held the key in the last state, so other candidates may wait for it too. */
  isContested: boolean
  jitterMs: number
  delayedMs: number
  /** The entry in which this session holds the key without a claim, and when it is freed. */
  own?: { readonly index: bigint; readonly untilMs: number }
}

/** All waiting candidates wake together. One that loses the race waits a random time, which grows with each attempt. */
const JITTER_FIRST_MS = 2
const JITTER_MAX_MS = 250
/** The pause between two attempts during a lock delay. Consul does not report its end. */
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
    // The states may be outdated, which is harmless: every write names the index that it was based on.
    this.#followed = new FollowedKey(watches, key, (state) => {
      if (this.#acquired !== undefined) this.#check(this.#acquired, state)
    })
    claim.signal.addEventListener('abort', () => this.#followed.close(), { once: true })
  }

  /**
   * Resolves with the ModifyIndex of the acquisition. Later `claim.lost` is called when another session has the key.
   */
  async acquire(): Promise<bigint> {
    const { signal, waiting } = this.#claim
    const { clock } = this.#options.env
    const call = { timeoutMs: this.#options.requestMs, signal }
    const pace: Pace = { isContested: false, jitterMs: 0, delayedMs: DELAYED_FIRST_MS }
    this.#acquired = undefined
    for (;;) {
      signal.throwIfAborted()
      const { latest: state, refusal } = this.#followed
      if (refusal !== undefined) throw refusal
      let retryMs: number | undefined
      if (state !== undefined) {
        const { entry } = state
        this.#refuseForeign(entry)
        if (entry?.session === this.#options.session) {
          // A transaction whose answer was lost took the key. An older state may still show an earlier candidacy of
          // this session.
          if (this.#isTakenUnanswered(entry)) return this.#record(entry.modifyIndex)
          retryMs = await this.#freeRestored(entry, pace)
        } else if (entry?.session !== undefined) {
          waiting()
          pace.isContested = true
        } else if (pace.isContested && (entry === undefined || pace.jitterMs > 0)) {
          pace.isContested = false
          // Consul keeps a lock delay when an operator ends a session, but not when one deletes its key.
          const { env, lockDelayMs } = this.#options
          retryMs = entry === undefined ? lockDelayMs : between(env.random, 0, pace.jitterMs)
        } else if ((retryMs = await this.#leftServer.leftMs(entry, call)) > 0) waiting()
        else {
          signal.throwIfAborted()
          const result = await this.#take(entry)
          if (result.is === 'applied') return this.#record(result.index())
          retryMs = this.#retryMs(result.why, pace)
        }
      }
      await this.#followed.next(state, retryMs, { clock, signal })
    }
  }

  /**
   * A restored snapshot may bring back a lock of this session, which would never expire. The leader from before the restore
   * may still count on its lease, so the lock stays for that long. Resolves with the time until the next look.
   */
  async #freeRestored({ modifyIndex }: KvEntry, pace: Pace): Promise<number> {
    const { env, leaseMs, lockDelayMs } = this.#options
    const nowMs = env.clock.monotonicMs()
    if (pace.own?.index !== modifyIndex)
      pace.own = { index: modifyIndex, untilMs: nowMs + leaseMs + lockDelayMs }
    if (nowMs < pace.own.untilMs) return pace.own.untilMs - nowMs
    await this.#transact([supposing(modifyIndex), this.#lock('unlock')], this.#claim.signal)
    return leaseMs
  }

  /** The pause after a refusal. Undefined: wait until the key has changed. */
  #retryMs(why: TxnRefusal, pace: Pace): number | undefined {
    if (why === 'no-session') {
      this.#options.sessionGone()
      throw sessionGone()
    }
    if (this.#unanswered === undefined) this.#claim.waiting()
    if (why === 'lock-delay') {
      const { delayedMs } = pace
      pace.delayedMs = Math.min(DELAYED_MAX_MS, delayedMs * 1.5)
      return between(this.#options.env.random, delayedMs / 2, delayedMs)
    }
    pace.isContested = true
    pace.jitterMs = Math.min(JITTER_MAX_MS, Math.max(JITTER_FIRST_MS, pace.jitterMs * 2))
    return undefined
  }

  /** Makes one attempt. */
  async release(): Promise<'released' | 'absent'> {
    this.#followed.close()
    // This claim holds nothing, so no request is sent. Consul may have refused the key, and a forbidden release ends
    // the session.
    if (this.#acquired === undefined && this.#unanswered === undefined) return 'released'
    if (this.#isOverwritten) {
      this.#isOverwritten = false
      // The work may still be stopping, and an unlock has no lock delay.
      const { env, lockDelayMs, closed } = this.#options
      await pauseAtMost(env.clock, lockDelayMs, closed)
      if (closed.aborted) return 'absent'
    }
    for (let held = this.#acquired?.current; ;) {
      // A released key keeps the flags and the value that the release wrote. Without the flags no Go candidate would
      // accept it as a lock.
      if (
        held !== undefined &&
        (await this.#transact([supposing(held), this.#lock('unlock')])).is === 'applied'
      )
        return 'released'
      const entry = await this.#read()
      held = entry?.session === this.#options.session ? entry.modifyIndex : undefined
      if (held !== undefined) continue
      if (entry === undefined || entry.modifyIndex !== this.#unanswered) break
      // The entry is still the one that the unanswered transaction was based on. Writing the same value would not
      // change its index.
      if ((await this.#transact([supposing(entry.modifyIndex), this.#vacate()])).is === 'applied') break
    }
    // The lock was taken away, unless the claim was only waiting for it.
    return this.#acquired === undefined ? 'released' : 'absent'
  }

  /** Rewrites the value under the lock. Resolves with false if this session has lost the key. */
  async updateMetadata(metadata: Metadata, signal: AbortSignal | undefined): Promise<boolean> {
    const { session: Session } = this.#options
    for (;;) {
      const acquired = this.#acquired
      if (acquired === undefined) return false
      // `lock` by the holder keeps LockIndex. `set` would reset it to 0.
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

  /** Checks that the key is still ours, if this state cannot be older than the acquisition. */
  #check(acquired: Acquired, { entry, index, request }: KeyState): void {
    if (request <= acquired.since && index < acquired.index) return
    if (entry?.session === this.#options.session) {
      // The acquisition stays noted, so that the release unlocks the key.
      if (entry.modifyIndex < acquired.index)
        this.#claim.lost(undefined, new Error(`the key ${this.key} was restored from a snapshot`))
      // Guards and observers would take the index of that write for a newer token.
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
      // A transaction that is refused for a lock delay leaves an earlier unanswered one possible.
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

  /** Makes an entry without a holder whose value is unique. */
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
