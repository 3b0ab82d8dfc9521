/**
 * Drives the state machine in `lease/` for one candidacy: it runs the timers, sends the requests and feeds back the
 * results. The machine decides when to take, renew or give up the election's record.
 *
 * The release is not part of the machine. A candidate can leave while a write is under way, and that write may still
 * win. So after the end the machine gets the result of that request, although none of its effects are performed any
 * more, and `release` works out from its state what is left in the store.
 */
import { isError, isMandateError, MandateError, messageOf } from '../../errors.ts'
import { attemptLimitMs, type Latency } from '../../lease/latency.ts'
import { freeing, leftBehind } from '../../lease/leaving.ts'
import type {
  LeaseEffect,
  LeaseInput,
  LeaseSettings,
  LeaseState,
  TimerName,
} from '../../lease/machine-types.ts'
import { newCandidacy, stepLease } from '../../lease/machine.ts'
import type { Observation } from '../../lease/observation.ts'
import { isOwn, type VersionValue } from '../../lease/record.ts'
import { signOfLife } from '../../lease/sign-of-life.ts'
import { isUnlisted } from '../../contract/failure-names.ts'
import { publish } from '../../observability/channels.ts'
import type { Timer } from '../../seams/clock.ts'
import { between } from '../../seams/random.ts'
import type { BackendEnv, Metadata } from '../../contract/backend.ts'
import type { LeaseRecord, LeaseSeen, LeaseWrite } from './lease-store.ts'
import { isForbidden } from '../session/failures.ts'
import type { Claim } from '../session/store-driver.ts'
import type { RecordWatches, WatchShare } from './lease-watch.ts'
import type { Sightings } from './sightings.ts'
import type { StoreRequests } from './store-requests.ts'

export interface LeaseCandidacyHost<V extends VersionValue> {
  readonly requests: StoreRequests<V>
  readonly env: BackendEnv
  readonly watches: RecordWatches<V>
  readonly sightings: Sightings<V>
  readonly settings: LeaseSettings
  /**
   * The requests that are known to be permitted, as `read ELECTION` or `write ELECTION`. They are retried after a
   * refusal.
   */
  readonly allowed: Set<string>
}

export class LeaseCandidacy<V extends VersionValue> {
  readonly #host: LeaseCandidacyHost<V>
  readonly #claim: Claim
  readonly #timers = new Map<TimerName, Timer>()
  readonly #watch: WatchShare<V>
  readonly #closed = new AbortController()
  #state: LeaseState<V>
  #granted = Promise.withResolvers<bigint>()
  /** Settles when the request in flight has finished. */
  #answered: Promise<void> = Promise.resolve()
  #update: { readonly metadata: Metadata; readonly settle: (isPublished: boolean) => void } | undefined
  #lastSeen: LeaseSeen<V> | undefined
  /** Whether the candidacy was leading when it was stopped. */
  #wasLeading = false
  #lastRequest: 'read' | 'write' = 'read'

  constructor(host: LeaseCandidacyHost<V>, claim: Claim) {
    this.#host = host
    this.#claim = claim
    this.#state = newCandidacy(host.settings, claim.metadata)
    this.#watch = host.watches.share(claim.election, (seen) => this.#step({ type: 'hint', seen }))
    claim.signal.addEventListener('abort', () => this.#stop(), { once: true })
  }

  acquire(): Promise<bigint> {
    this.#granted = Promise.withResolvers()
    this.#step({ type: 'start' })
    return this.#granted.promise
  }

  updateMetadata(metadata: Metadata): Promise<boolean> {
    if (this.#state.phase.is !== 'leading') return Promise.resolve(false)
    return new Promise((settle) => {
      this.#update = { metadata, settle }
      this.#step({ type: 'proclaim', metadata })
    })
  }

  /**
   * Overwrites any record that this candidacy has written, or that a pending write may still produce, with a released
   * one.
   *
   * The write is conditional, so that it cannot free a successor's record. A conflict does not prove that there is a
   * successor, because a late write of our own changes the version too. So the record is read and judged again.
   */
  async release(successor: string | undefined): Promise<'released' | 'absent'> {
    await this.#answered
    const left = leftBehind(this.#state)
    if (left === 'nothing' && !this.#wasLeading) return 'released'
    let found = typeof left === 'string' ? await this.#read() : left
    for (;;) {
      const next = freeing(this.#state, found, successor)
      if (next === null) return this.#wasLeading && found.record?.holder !== '' ? 'absent' : 'released'
      const written = await this.#write(next, found.version)
      if (written.is === 'applied') return 'released'
      if (written.is !== 'conflict') {
        const { error } = written
        throw isError(error) ? error : new Error('the release got no answer', { cause: error })
      }
      const expected = found.version
      found = await this.#read()
      // The session repeats the release after a pause.
      if (found.version === expected)
        throw new Error('the write reported a conflict, but the record has not changed')
    }
  }

  /** Stops sending requests. An election that has not been released becomes free when its lease expires. */
  close(): void {
    this.#stop()
    this.#closed.abort()
  }

  #stop(): void {
    this.#wasLeading = this.#state.phase.is === 'leading'
    this.#cancelPending()
    this.#watch.stop()
    this.#granted.reject(this.#claim.signal.reason)
  }

  #cancelPending(): void {
    for (const timer of this.#timers.values()) timer.cancel()
    this.#timers.clear()
    this.#update?.settle(false)
  }

  /** Returns the reading with the time at which this process first saw it, which may be before this candidacy. */
  #saw(seen: LeaseSeen<V>): Observation<V> {
    const { sightings, settings, env } = this.#host
    this.#checkForRival(seen)
    return sightings.note(settings.election, seen, env.clock.monotonicMs())
  }

  #checkForRival(seen: LeaseSeen<V>): void {
    const alive = this.#lastSeen && signOfLife(this.#lastSeen, seen)
    this.#lastSeen = seen
    if (alive === undefined || alive.record === null || isOwn(alive.record, this.#host.settings)) return
    this.#claim.rivalIsAlive?.({
      id: alive.record.holder,
      token: alive.token,
      metadata: alive.record.metadata,
    })
  }

  #step(input: LeaseInput<V>): void {
    if (input.type === 'hint' && input.seen !== undefined) this.#saw(input.seen)
    if (input.type === 'read-done' && input.outcome.is === 'read') {
      const earliest = this.#saw(input.outcome)
      if (this.#state.observation === null) this.#state = { ...this.#state, observation: earliest }
    }
    const { clock } = this.#host.env
    const now = { monotonicMs: clock.monotonicMs(), elapsedMs: clock.elapsedMs.bind(clock) }
    const { state, effects } = stepLease({ ...this.#state, latency: this.#host.requests.latency }, input, now)
    this.#state = state
    for (const effect of effects) if (!this.#claim.signal.aborted) this.#perform(effect)
  }

  #perform(effect: LeaseEffect<V>): void {
    const { env, settings } = this.#host
    switch (effect.type) {
      case 'read':
        if (
          this.#state.phase.is === 'leading' &&
          this.#state.phase.uncertain &&
          !isUnlisted(settings.election)
        )
          publish('mandate:slow-renewal', () => ({ election: settings.election, candidateId: settings.id }))
        return this.#sendRead(effect)
      case 'write':
        return this.#sendWrite(effect)
      case 'arm':
        return this.#arm(effect)
      case 'waiting':
        // A standby has not written yet, but it should keep trying if its takeover is refused.
        this.#host.allowed.add(`write ${settings.election}`)
        return this.#claim.waiting()
      case 'won':
        this.#claim.renewed({ sentAt: effect.sentAt, grantedMs: effect.leaseMs })
        return this.#granted.resolve(effect.token)
      case 'renewed':
        if (this.#update?.metadata === effect.metadata) this.#update.settle(true)
        return this.#claim.renewed({ sentAt: effect.sentAt, grantedMs: effect.leaseMs })
      case 'failed':
        return this.#fail(effect.error)
      case 'lost':
        this.#cancelPending()
        return this.#claim.lost(effect.reason, effect.cause)
      case 'report':
        return env.report({ during: `${effect.during} of ${settings.election}`, error: effect.error })
      default:
        return effect satisfies never
    }
  }

  /**
   * Rejects `acquire`. A refusal, such as a missing permission, ends the candidacy, which is right for a new
   * candidate, whose setup must be wrong. But permissions can also be missing for a while, and that must not end
   * candidates that have already led or waited. For them the refusal is passed on as an outage, so they keep trying.
   */
  #fail(error: unknown): void {
    // A `store` that returns an invalid result may have applied the write, so retries would keep other candidates out.
    const isInvalid = isMandateError(error, 'INVALID_OPTIONS') && error.details.option !== 'store'
    const isDenied = isForbidden(error) || (this.#lastRequest === 'write' && isInvalid)
    const hasRun = this.#host.allowed.has(`${this.#lastRequest} ${this.#claim.election}`)
    this.#granted.reject(isDenied && hasRun ? asTemporary(error) : error)
  }

  #sendRead({ request, timeoutMs }: Extract<LeaseEffect<V>, { type: 'read' }>): void {
    this.#disarm('look')
    this.#lastRequest = 'read'
    this.#answered = this.#read(timeoutMs).then(
      (seen) => this.#step({ type: 'read-done', request, outcome: { is: 'read', ...seen } }),
      (error: unknown) => this.#step({ type: 'read-done', request, outcome: { is: 'failed', error } }),
    )
  }

  #sendWrite({ request, next, expect, timeoutMs }: Extract<LeaseEffect<V>, { type: 'write' }>): void {
    this.#disarm('look')
    this.#lastRequest = 'write'
    // The lease counts from before the request, because the store may apply the write at any time after this.
    const sentAt = this.#host.env.clock.holderInstant()
    this.#answered = this.#write(next, expect, timeoutMs).then((outcome) =>
      this.#step({ type: 'write-done', request, sentAt, outcome }),
    )
  }

  #limitMs(kind: keyof Latency): number {
    const { settings, requests } = this.#host
    return attemptLimitMs(settings.attemptMs, requests.latency[kind])
  }

  async #read(timeoutMs = this.#limitMs('read')): Promise<LeaseSeen<V>> {
    const { requests, settings, allowed } = this.#host
    const limits = { timeoutMs, signal: this.#closed.signal }
    const seen = await requests.read(settings.election, limits)
    allowed.add(`read ${settings.election}`)
    this.#watch.seen(seen.version)
    return seen
  }

  async #write(next: LeaseRecord, expect: V, timeoutMs = this.#limitMs('write')): Promise<LeaseWrite<V>> {
    const { requests, settings, allowed } = this.#host
    const limits = { timeoutMs, signal: this.#closed.signal }
    try {
      const written = await requests.write(settings.election, next, expect, limits)
      if (written.is === 'applied') {
        allowed.add(`write ${settings.election}`)
        this.#watch.seen(written.version)
      }
      return written
    } catch (error) {
      // Only the store can say that a write had no effect. After an exception it may have had one.
      return { is: 'unknown', error }
    }
  }

  #arm({ timer, afterMs }: Extract<LeaseEffect<V>, { type: 'arm' }>): void {
    const { clock, random } = this.#host.env
    this.#disarm(timer)
    const fire = (): void => {
      this.#timers.delete(timer)
      this.#step({ type: 'timer', timer })
    }
    // After a stall, a standby reads pending input before it considers a takeover. A leader's timers are never delayed.
    const due = timer === 'look' ? () => this.#timers.set(timer, clock.afterPoll(fire)) : fire
    this.#timers.set(timer, clock.setTimer(between(random, afterMs[0], afterMs[1]), due))
  }

  #disarm(timer: TimerName): void {
    this.#timers.get(timer)?.cancel()
    this.#timers.delete(timer)
  }
}

function asTemporary(cause: unknown): MandateError<'BACKEND_UNAVAILABLE'> {
  const message = `the store refuses this candidate, which keeps trying: ${messageOf(cause)}`
  return new MandateError('BACKEND_UNAVAILABLE', message, {}, { cause })
}
