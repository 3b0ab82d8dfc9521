/** Time limits for promises and requests. */
import type { Clock, Timer } from '../seams/clock.ts'

export interface RequestLimits {
  readonly timeoutMs: number
  /** Cancels the request. */
  readonly signal?: AbortSignal | undefined
  /** Also cancels the request, when the backend closes. */
  readonly closed?: AbortSignal
  /** If true, the request may queue for a connection, and its time limit starts only when it calls `begin`. */
  readonly isQueued?: boolean
}

/** No answer came in time. */
export class NoAnswer extends Error {
  readonly afterMs: number

  constructor(afterMs: number) {
    super(`no answer within ${Math.round(afterMs)} ms`)
    this.afterMs = afterMs
  }
}

/**
 * Resolves with the answer to one request. After `timeoutMs`, or when a signal aborts, the request is cancelled.
 * @throws what `send` throws, `NoAnswer`, and the reason of the signal
 */
export async function requestWithin<Answer>(
  clock: Clock,
  { timeoutMs, signal, closed, isQueued = false }: RequestLimits,
  send: (signal: AbortSignal, begin: () => void) => Promise<Answer>,
): Promise<Answer> {
  const attempt = new AbortController()
  const cancel = ({ target }: Event): void => attempt.abort((target as AbortSignal).reason)
  for (const each of [signal, closed]) {
    each?.throwIfAborted()
    each?.addEventListener('abort', cancel, { once: true })
  }
  let timer: Timer | undefined
  const late = (): void => attempt.abort(new NoAnswer(timeoutMs))
  const begin = (): void => {
    // Read pending input before giving up, because after a stall the answer may be waiting in the socket.
    timer = clock.setTimer(timeoutMs, () => (timer = clock.afterPoll(late)))
  }
  if (!isQueued) begin()
  try {
    return await new Promise<Answer>((resolve, reject) => {
      attempt.signal.addEventListener('abort', () => reject(attempt.signal.reason as Error), { once: true })
      send(attempt.signal, begin).then(resolve, reject)
    })
  } finally {
    timer?.cancel()
    for (const each of [signal, closed]) each?.removeEventListener('abort', cancel)
  }
}

/**
 * Resolves with what `promise` gives, or with `otherwise` after `ms` or when `signal` aborts. The work behind the
 * promise continues.
 */
export function answerWithin<T, U>(
  promise: Promise<T>,
  otherwise: U,
  {
    clock,
    ms,
    signal,
  }: { readonly clock: Clock; readonly ms: number; readonly signal?: AbortSignal | undefined },
): Promise<T | U> {
  return new Promise((resolve, reject) => {
    const settle = (how: () => void): void => {
      timer.cancel()
      signal?.removeEventListener('abort', giveUp)
      how()
    }
    const giveUp = (): void => settle(() => resolve(otherwise))
    const timer = clock.setTimer(ms, giveUp)
    signal?.addEventListener('abort', giveUp, { once: true })
    promise.then(
      (value) => settle(() => resolve(value)),
      (error: unknown) => settle(() => reject(error)),
    )
    if (signal?.aborted === true) giveUp()
  })
}
