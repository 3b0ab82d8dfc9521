/** When to retry, and how long to wait first. */
import { isMandateError } from '../errors.ts'
import { between, type Random } from '../seams/random.ts'

/** `firstMs` for attempt 1, and twice as much for each further attempt, up to `maxMs`. */
export function exponentialMs(attempt: number, firstMs: number, maxMs: number): number {
  return Math.min(maxMs, firstMs * 2 ** Math.min(attempt - 1, 30))
}

/** Between half and all of `exponentialMs`. The jitter keeps processes from retrying together. */
export function backOffMs(random: Random, attempt: number, firstMs: number, maxMs: number): number {
  const fullMs = exponentialMs(attempt, firstMs, maxMs)
  return between(random, fullMs / 2, fullMs)
}

/** Whether a retry may succeed. */
export function isTransient(error: unknown): boolean {
  return isMandateError(error, 'BACKEND_UNAVAILABLE') || isMandateError(error, 'TIMEOUT')
}
