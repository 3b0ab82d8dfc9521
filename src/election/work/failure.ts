/** Tells the errors that count against the work from those with which it merely stops. */
import { isError, isMandateError, messageOf } from '../../errors.ts'
import { reasonsOf } from '../../redaction/reasons.ts'
import { WorkReturned } from './endless.ts'

/**
 * The error with which work has failed, by throwing it or by passing it to `fail()`.
 *
 * The first error is not always the one that explains the failure. A consumer passes the `close` event of its connection
 * to `fail()`, and closes that connection in a `finally`. If its login is refused, "the server hung up" then arrives
 * before the refusal is thrown. So a failure also keeps the error that follows it.
 */
export class Failure {
  /** What `onError` gets. */
  readonly error: unknown
  /** What the store gets: `error`, together with any error that has followed it. */
  full: unknown

  constructor(error: unknown) {
    this.error = this.full = error
  }

  /** The work has thrown `later` after it had failed. Leave out an error for which `isAbort()` is true. */
  followedBy(later: unknown): void {
    const { error } = this
    if (later === error) return
    this.full = new AggregateError([error, later], messageOf(error))
    // Anything can be passed to `fail()`, and a cycle would break some loggers.
    const canAttach = isError(error) && !('suppressed' in error) && !reasonsOf(later).includes(error)
    if (canAttach) Reflect.set(error, 'suppressed', later)
  }
}

/** Whether aborted work failed only because it was aborted. */
export function isAbort(error: unknown, signal: AbortSignal): boolean {
  if (error === signal.reason || isMandateError(error, 'LEADERSHIP_LOST')) return true
  if (error instanceof WorkReturned) return true
  if (!isError(error)) return false
  // A block under `await using` has thrown at its signal, and the disposer of its lock has then done so too.
  if (error instanceof SuppressedError)
    return isAbort(error.error, signal) && isAbort(error.suppressed, signal)
  return (
    error.name === 'AbortError' ||
    error.cause === signal.reason ||
    isMandateError(error.cause, 'LEADERSHIP_LOST')
  )
}
