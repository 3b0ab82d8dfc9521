/**
 * Sends the reads and writes of a record store with a time limit, and measures them. All candidacies and observers of
 * a backend share the measurements, so that a new one does not have to find out again that the store is slow.
 */
import { MandateError } from '../../errors.ts'
import { NO_LATENCY, type Latency } from '../../lease/latency.ts'
import type { Clock } from '../../seams/clock.ts'
import { NoAnswer, requestWithin } from '../../waiting/within.ts'
import type { LeaseRecord, LeaseSeen, LeaseStore, LeaseWrite } from './lease-store.ts'

type Limits = Parameters<typeof requestWithin>[1]

export class StoreRequests<V> {
  readonly #store: LeaseStore<V>
  readonly #clock: Clock
  #latency = NO_LATENCY

  constructor(store: LeaseStore<V>, clock: Clock) {
    this.#store = store
    this.#clock = clock
  }

  get latency(): Latency {
    return this.#latency
  }

  /** @throws BACKEND_UNAVAILABLE after the time limit; errors of the store */
  read(election: string, limits: Limits): Promise<LeaseSeen<V>> {
    const send = (signal: AbortSignal) => this.#store.read(election, { signal })
    return this.#measure('read', limits, send, () => true)
  }

  /** @throws BACKEND_UNAVAILABLE after the time limit; errors of the store */
  write(election: string, next: LeaseRecord, expect: V, limits: Limits): Promise<LeaseWrite<V>> {
    const send = (signal: AbortSignal) => this.#store.write(election, next, expect, { signal })
    return this.#measure('write', limits, send, ({ is }) => is === 'applied')
  }

  async #measure<T>(
    kind: keyof Latency,
    limits: Limits,
    send: (signal: AbortSignal) => Promise<T>,
    isSuccess: (answer: T) => boolean,
  ): Promise<T> {
    const sentAtMs = this.#clock.monotonicMs()
    // A request that fails quickly does not show that the store has become fast.
    let leastMs = this.#latency[kind]
    try {
      const answer = await requestWithin(this.#clock, limits, send)
      if (isSuccess(answer)) leastMs = 0
      return answer
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error
      throw new MandateError('BACKEND_UNAVAILABLE', `the store gave ${error.message}`, {}, { cause: error })
    } finally {
      this.#latency = { ...this.#latency, [kind]: Math.max(leastMs, this.#clock.monotonicMs() - sentAtMs) }
    }
  }
}
