import { isMandateError } from '../../errors.ts'
import type { Clock } from '../../seams/clock.ts'

/** A timer of this length that takes twice as long shows a stall. */
const TICK_MS = 500

/**
 * Repeats a request once if it timed out while this process stood still. Applications often block their event loop at
 * the start, and a new connection needs several turns of it.
 */
export async function retryAfterStall<T>(clock: Clock, request: () => Promise<T>): Promise<T> {
  let tickedMs = clock.monotonicMs()
  const hasStalled = (): boolean => clock.monotonicMs() - tickedMs > 2 * TICK_MS
  const tick = (): void => {
    if (hasStalled()) return
    tickedMs = clock.monotonicMs()
    timer = clock.setTimer(TICK_MS, tick)
  }
  let timer = clock.setTimer(TICK_MS, tick)
  try {
    return await request()
  } catch (error) {
    const isUnanswered = isMandateError(error, 'TIMEOUT') || isMandateError(error, 'BACKEND_UNAVAILABLE')
    if (!isUnanswered || !hasStalled()) throw error
  } finally {
    timer.cancel()
  }
  return request()
}
