/**
 * As `AbortSignal.timeout`, for use in `AbortSignal.any`. That holds its signals weakly, so on Node.js 20 a time-out
 * without a listener may be collected before it fires.
 */
export function timeLimit(ms: number): AbortSignal {
  const limit = AbortSignal.timeout(ms)
  limit.addEventListener('abort', () => undefined)
  return limit
}
