/**
 * Limits the calls that are under way. Thousands of calls at once would time out, and so would the renewals.
 */
import type { Clock } from '../seams/clock.ts'
import { deferred, settledOrAborted, type Deferred } from './settled.ts'

/** Each call is an HTTP/2 stream. Proxies commonly allow 100 streams on one connection. */
export const CALLS_MAX = 64

export interface QueueLimits {
  readonly signal?: AbortSignal | undefined
  readonly withinMs: number
  /** `high` calls go before the waiting `normal` ones. `immediate` calls do not wait. @default 'normal' */
  readonly priority?: 'normal' | 'high' | 'immediate'
}

interface Waiting extends Deferred<void> {
  readonly endMs: number
}

export class CallQueue {
  readonly #clock: Clock
  readonly #waiting = { high: new Set<Waiting>(), normal: new Set<Waiting>() }
  #free = CALLS_MAX

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** @throws CANCELLED, the error of `failOverdue`, and what `call` throws */
  async run<T>(
    call: (hasWaited: boolean) => Promise<T>,
    { signal, withinMs, priority = 'normal' }: QueueLimits,
  ): Promise<T> {
    if (priority === 'immediate') return call(false)
    const mustWait = this.#free === 0
    if (mustWait) await this.#turn(this.#waiting[priority], this.#clock.monotonicMs() + withinMs, signal)
    else this.#free--
    try {
      return await call(mustWait)
    } finally {
      this.#next()
    }
  }

  /** Ends the calls that have waited for their whole time. Without an outage, they keep their place. */
  failOverdue(error: Error): void {
    const nowMs = this.#clock.monotonicMs()
    for (const waiting of Object.values(this.#waiting))
      for (const turn of waiting) {
        if (turn.endMs > nowMs) continue
        waiting.delete(turn)
        turn.reject(error)
      }
  }

  async #turn(waiting: Set<Waiting>, endMs: number, signal: AbortSignal | undefined): Promise<void> {
    const turn = { endMs, ...deferred<void>() }
    waiting.add(turn)
    try {
      await settledOrAborted(turn.promise, signal)
    } catch (error) {
      waiting.delete(turn)
      // If the aborted call has just got its turn, the next call takes that turn.
      turn.promise.then(
        () => this.#next(),
        () => undefined,
      )
      throw error
    }
  }

  #next(): void {
    const { high, normal } = this.#waiting
    const waiting = high.size > 0 ? high : normal
    const [turn] = waiting
    if (turn === undefined) return void this.#free++
    waiting.delete(turn)
    turn.resolve()
  }
}
