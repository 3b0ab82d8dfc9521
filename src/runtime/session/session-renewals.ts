/** Renews one session at the store, and notices when the store does not answer any more. */
import type { BackendEnv, OngoingFailure, Renewal } from '../../contract/backend.ts'
import { lastingCause } from '../../errors.ts'
import type { Clock, Instant, Timer } from '../../seams/clock.ts'
import { unreferencedClock } from '../../system/clock.ts'
import { sessionGone, wrongAnswer } from './failures.ts'
import type { SessionDriver } from './store-driver.ts'

/** The fraction of the lease after which the session is renewed. */
const RENEW_SHARE = 1 / 3
/**
 * The fraction of the lease after which a failed renewal is retried. Connections may break several times in one lease.
 */
const RENEW_AGAIN_SHARE = 1 / 20
/** With `endsBySilence`, the session counts as ended after this many leases without a renewal. */
const SILENT_LEASES = 3

interface RenewalOptions {
  readonly env: BackendEnv
  /** The lease to assume, unless the store grants a different one. */
  readonly leaseMs: number
  /** An instant before the session was requested. */
  readonly sentAt: Instant
  /** Aborts when the session has ended. `stop` must be called first. */
  readonly over: AbortSignal
}

interface RenewalEvents {
  renewed(renewal: Renewal): void
  /** The store has ended the session. */
  ended(): void
  /** The store was silent for too long. It may still have the session. */
  silent(): void
}

export class SessionRenewals {
  /** The lease that the store granted most recently. */
  leaseMs: number
  newest: Renewal | undefined
  readonly #driver: SessionDriver
  readonly #env: BackendEnv
  readonly #on: RenewalEvents
  readonly #over: AbortSignal
  readonly #openedAt: Instant
  #failure: OngoingFailure | undefined
  #unreferenced: Clock | undefined
  #renewTimer: Timer | undefined
  #silenceTimer: Timer | undefined
  /** The causes that were reported since the last successful renewal. */
  readonly #reported = new Set<string | undefined>()

  constructor(driver: SessionDriver, options: RenewalOptions, on: RenewalEvents) {
    const { env, leaseMs, sentAt, over } = options
    const { grantedMs, openingRenews } = driver
    this.#driver = driver
    this.#env = env
    this.#over = over
    this.#on = on
    this.#openedAt = env.clock.holderInstant()
    this.leaseMs = grantedMs ?? leaseMs
    if (grantedMs !== undefined && openingRenews !== false) this.newest = { sentAt, grantedMs }
    // The lease counts from the request, and a program that was still loading may have read the reply late.
    const usedMs = env.clock.monotonicMs() - sentAt.monotonicMs
    this.#renewIn(Math.max(0, this.leaseMs * RENEW_SHARE - usedMs))
    this.#awaitRenewal()
  }

  /** Why the session is not being renewed. Drivers that renew by themselves report no error, so silence counts too. */
  get failure(): OngoingFailure | undefined {
    if (this.#failure !== undefined || this.#driver.grantedMs === undefined) return this.#failure
    const { monotonicMs, wallMs } = this.newest?.sentAt ?? this.#openedAt
    const isSilent = this.#env.clock.monotonicMs() - monotonicMs > SILENT_LEASES * this.leaseMs
    return isSilent ? { error: sessionGone(), since: wallMs } : undefined
  }

  /** Sends the next renewal immediately. */
  renewNow(): void {
    this.#renewIn(0)
  }

  /** From now on, the pause between two renewals does not keep the process alive. */
  unref(): void {
    if (this.#unreferenced !== undefined) return
    this.#unreferenced = unreferencedClock(this.#env.clock)
    this.renewNow()
  }

  renewed(renewal: Renewal): void {
    // Answers may arrive out of order. The deadline never moves back.
    if (this.#over.aborted || renewal.sentAt.monotonicMs < (this.newest?.sentAt.monotonicMs ?? 0)) return
    this.newest = renewal
    this.leaseMs = renewal.grantedMs
    this.#failure = undefined
    this.#reported.clear()
    this.#awaitRenewal()
    this.#on.renewed(renewal)
  }

  stop(): void {
    this.#renewTimer?.cancel()
    this.#silenceTimer?.cancel()
  }

  #renewIn(delayMs: number): void {
    if (this.#driver.renew === undefined || this.#over.aborted) return
    this.#renewTimer?.cancel()
    this.#renewTimer = (this.#unreferenced ?? this.#env.clock).setTimer(delayMs, () => void this.#renew())
  }

  async #renew(): Promise<void> {
    const sentAt = this.#env.clock.holderInstant()
    // Schedule the next renewal first, so that an unanswered call cannot delay it.
    this.#renewIn(this.leaseMs * RENEW_SHARE)
    try {
      const grantedMs = await this.#driver.renew?.({ signal: this.#over })
      if (grantedMs === undefined) return this.#on.ended()
      // A driver written in JavaScript may signal the end with null, false or a time that is not positive.
      if (grantedMs <= 0) return this.#on.ended()
      // `true` would count as 1 ms.
      if (typeof grantedMs === 'boolean' || !(grantedMs > 0))
        throw wrongAnswer('renew', grantedMs, 'the time to live in ms, or undefined if the session has ended')
      this.renewed({ sentAt, grantedMs })
    } catch (error) {
      this.#failure = { error, since: this.#failure?.since ?? sentAt.wallMs }
      const kind = lastingCause(error)
      if (!this.#reported.has(kind) && !this.#over.aborted) this.#env.report({ during: 'renewal', error })
      this.#reported.add(kind)
      this.#renewIn(this.leaseMs * RENEW_AGAIN_SHARE)
    }
  }

  #awaitRenewal(): void {
    if (this.#driver.endsBySilence !== true || this.#over.aborted) return
    this.#silenceTimer?.cancel()
    this.#silenceTimer = this.#env.clock.setTimer(this.leaseMs * SILENT_LEASES, () => this.#on.silent())
  }
}
