import { optionalVariable } from '../input/optional-variable.ts'
import { allowManyListeners } from '../waiting/call-signal.ts'
import { onFirstSignal } from './first-signal.ts'

const SIGNALS = ['SIGINT', 'SIGTERM'] as const

/**
 * An `AbortSignal` that aborts on the first SIGINT or SIGTERM. A second one ends the process. Call it once, and only if no
 * framework in the process handles these signals. Does not keep the process alive, and never aborts in a worker thread.
 */
export function shutdownSignal(): AbortSignal {
  const controller = new AbortController()
  // Every election of the process may listen.
  allowManyListeners(controller.signal)
  // npm, `node --watch` and `mandate run` forward signals, so those arrive twice. Elsewhere a repetition is not
  // ignored, because a program may re-raise the signal to end itself.
  const isRepeated = ['npm_lifecycle_event', 'WATCH_REPORT_DEPENDENCIES', 'MANDATE_ELECTION'].some(
    (name) => optionalVariable(name) !== undefined,
  )
  onFirstSignal(SIGNALS, (signal) => controller.abort(new Error(`received ${signal}`)), { isRepeated })
  return controller.signal
}
