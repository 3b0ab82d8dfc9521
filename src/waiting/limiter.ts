import { cancelled, onAbort } from './abort.ts'

export interface LimiterOptions {
  readonly signal?: AbortSignal | undefined
  /** Urgent calls go before all others that wait. */
  readonly isUrgent?: boolean
  /** `rejectWaiting` spares the call until this time. */
  readonly deadlineMs?: number
}

interface Waiter extends PromiseWithResolvers<void> {
  readonly deadlineMs: number
}

/** Limits how many calls run at once. The others wait in order. */
export class Limiter {
  readonly #urgent = new Set<Waiter>()
  readonly #normal = new Set<Waiter>()
  readonly #abortError: (signal: AbortSignal | undefined) => unknown
  #free: number

  /** `abortError` creates the error of a call whose signal aborts while it waits. */
  constructor(count: number, abortError: (signal: AbortSignal | undefined) => unknown = cancelled) {
    this.#free = count
    this.#abortError = abortError
  }

  async run<T>(call: (hasWaited: boolean) => Promise<T>, options: LimiterOptions = {}): Promise<T> {
    const mustWait = this.#free === 0
    if (mustWait) await this.#acquire(options)
    else this.#free--
    try {
      return await call(mustWait)
    } finally {
      this.#release()
    }
  }

  /** Rejects the waiting calls whose deadline is not after `nowMs`, or all of them. */
  rejectWaiting(error: unknown, nowMs = Infinity): void {
    for (const queue of [this.#urgent, this.#normal]) {
      for (const waiter of queue) {
        if (waiter.deadlineMs > nowMs) continue
        queue.delete(waiter)
        waiter.reject(error)
      }
    }
  }

  #acquire({ signal, isUrgent = false, deadlineMs = Infinity }: LimiterOptions): Promise<void> {
    const queue = isUrgent ? this.#urgent : this.#normal
    const waiter = { deadlineMs, ...Promise.withResolvers<void>() }
    queue.add(waiter)
    if (signal === undefined) return waiter.promise
    const unlisten = onAbort(signal, () => {
      if (queue.delete(waiter)) waiter.reject(this.#abortError(signal))
    })
    return waiter.promise.finally(unlisten)
  }

  #release(): void {
    const queue = this.#urgent.size > 0 ? this.#urgent : this.#normal
    const [waiter] = queue
    if (waiter === undefined) return void this.#free++
    queue.delete(waiter)
    waiter.resolve()
  }
}
