/** The brand uses `Symbol.for`, so that the error is recognized across two copies of the package. */
const brand = Symbol.for('mandate.non-retryable')

/**
 * Throw this from a job, or pass it to `run.fail()`, if another attempt would fail in the same way. The run fails without
 * its remaining `retries`. The next tick runs as usual, and an operator can still retry the run.
 *
 * It has no effect as the `cause` of another error, or in a loop or a spread, whose `onError` decides about retries.
 */
export class NonRetryableError extends Error {
  override readonly name: string = 'NonRetryableError'

  static {
    Object.defineProperty(this.prototype, brand, { value: true })
  }
}

export function isNonRetryable(error: unknown): boolean {
  return typeof error === 'object' && error !== null && brand in error
}
