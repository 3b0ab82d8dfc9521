import { MandateError, isMandateError } from '../errors.ts'
import type { Clock, Timer } from '../seams/clock.ts'
import type { Random } from '../seams/random.ts'

/** Resolves after `delayMs`, or as soon as `signal` aborts. */
export function pause(clock: Clock, delayMs: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise((resolve) => {
    const done = (): void => {
      timer.cancel()
      signal.removeEventListener('abort', done)
      resolve()
    }
    const timer: Timer = clock.setTimer(delayMs, done)
    signal.addEventListener('abort', done, { once: true })
  })
}

/** Settles as `promise` does, or resolves with undefined as soon as `signal` aborts. */
export function orAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const abort = (): void => resolve(undefined)
    if (signal.aborted) abort()
    else signal.addEventListener('abort', abort, { once: true })
    // Without `finally`, whose further promises cost as much as the rest of this function.
    const unlisten =
      <V>(settle: (value: V) => void) =>
      (value: V): void => {
        signal.removeEventListener('abort', abort)
        settle(value)
      }
    promise.then(unlisten(resolve), unlisten(reject))
  })
}

/** Settles as `promise` does, or resolves with undefined after `limitMs`. */
export function within<T>(promise: Promise<T>, clock: Clock, limitMs: number): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(limitMs, () => resolve(undefined))
    promise.then(resolve, reject).finally(() => timer.cancel())
  })
}

/** A signal that aborts with any of `signals`, until `unlink()`. `AbortSignal.any` would leak listeners on long-lived signals. */
export function linkSignals(signals: readonly (AbortSignal | undefined)[]): {
  readonly signal: AbortSignal
  unlink(): void
} {
  const given = signals.filter((signal) => signal !== undefined)
  const [only] = given
  if (only !== undefined && given.length === 1) return { signal: only, unlink: () => undefined }
  const controller = new AbortController()
  const stops = given.map((signal) => {
    const abort = (): void => controller.abort(signal.reason)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort, { once: true })
    return () => signal.removeEventListener('abort', abort)
  })
  return {
    signal: controller.signal,
    unlink: () => {
      for (const stop of stops) stop()
    },
  }
}

/** A delay that doubles from `firstMs` to `maxMs`. It is random, so that candidates do not all retry at once. */
export function backOffMs(random: Random, attempt: number, firstMs: number, maxMs: number): number {
  const fullMs = Math.min(maxMs, firstMs * 2 ** Math.min(attempt - 1, 30))
  return fullMs * (0.5 + random.next() / 2)
}

export function cancelled(what: string, signal: AbortSignal): MandateError<'CANCELLED'> {
  const reason: unknown = signal.reason
  return new MandateError('CANCELLED', `${what} was cancelled by its signal`, { reason }, { cause: reason })
}

/** Whether a retry may succeed. */
export function isTransient(error: unknown): boolean {
  return isMandateError(error, 'BACKEND_UNAVAILABLE') || isMandateError(error, 'TIMEOUT')
}
