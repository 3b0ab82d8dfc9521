import { cancelled, onAbort } from './abort.ts'
import { allowManyListeners } from './call-signal.ts'
import { deferred, type Deferred } from './deferred.ts'

export interface TurnOptions {
  readonly signal?: AbortSignal | undefined
  /** Urgent calls go before all others that wait. */
  readonly isUrgent?: boolean
  /** `rejectWaiting` spares the call until this time. */
  readonly deadlineMs?: number
}

interface Turn extends Deferred<void> {
  readonly deadlineMs: number
}

/** Limits how many calls run at once. The others wait in order. */
export class Limiter {
  readonly #urgent = new Set<Turn>()
  readonly #normal = new Set<Turn>()
  readonly #abortError: (signal: AbortSignal | undefined) => unknown
  #free: number

  /** `abortError` creates the error of a call whose signal aborts while it waits. */
  constructor(count: number, abortError: (signal: AbortSignal | undefined) => unknown = cancelled) {
    this.#free = count
    this.#abortError = abortError
  }

  async run<T>(call: (hasWaited: boolean) => Promise<T>, options: TurnOptions = {}): Promise<T> {
    const mustWait = this.#free === 0
    if (mustWait) await this.#awaitTurn(options)
    else this.#free--
    try {
      return await call(mustWait)
    } finally {
      this.#passTurn()
    }
  }

  /** Rejects the waiting calls whose deadline is not after `nowMs`, or all of them. */
  rejectWaiting(error: unknown, nowMs = Infinity): void {
    for (const queue of [this.#urgent, this.#normal]) {
      for (const turn of queue) {
        if (turn.deadlineMs > nowMs) continue
        queue.delete(turn)
        turn.reject(error)
      }
    }
  }

  #awaitTurn({ signal, isUrgent = false, deadlineMs = Infinity }: TurnOptions): Promise<void> {
    const queue = isUrgent ? this.#urgent : this.#normal
    const turn = { deadlineMs, ...deferred<void>() }
    queue.add(turn)
    if (signal === undefined) return turn.promise
    const unlisten = onAbort(allowManyListeners(signal), () => {
      if (queue.delete(turn)) turn.reject(this.#abortError(signal))
    })
    return turn.promise.finally(unlisten)
  }

  #passTurn(): void {
    const queue = this.#urgent.size > 0 ? this.#urgent : this.#normal
    const [turn] = queue
    if (turn === undefined) return void this.#free++
    queue.delete(turn)
    turn.resolve()
  }
}
