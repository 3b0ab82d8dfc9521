/** Reads the signal from the options of a public call, which in plain JavaScript may be anything. */
import { EventEmitter, getMaxListeners, setMaxListeners } from 'node:events'
import { MandateError } from '../errors.ts'

/**
 * Also accepts a signal in place of the options, because ignoring it could make the call wait forever.
 * @throws INVALID_OPTIONS
 */
export function signalIn(options: unknown): AbortSignal | undefined {
  const value: unknown = isSignal(options) ? options : Reflect.get(Object(options) as object, 'signal')
  if (value === undefined || value === null) return undefined
  if (isSignal(value)) return allowManyListeners(value)
  const expected = 'an AbortSignal, such as the `signal` of an AbortController'
  const message = `option signal is not valid; expected ${expected}`
  throw new MandateError('INVALID_OPTIONS', message, { option: 'signal', value, expected })
}

/** Checks the shape, because test environments and polyfills have classes of their own. */
export function isSignal(value: unknown): value is AbortSignal {
  return typeof value === 'object' && value !== null && 'aborted' in value && 'addEventListener' in value
}

/** Suppresses Node 20's warning about more than ten listeners, for a signal that many calls share. */
export function allowManyListeners(signal: AbortSignal): AbortSignal {
  try {
    // Keep a limit that the caller has set. We use Infinity, because `getMaxListeners` throws after a limit of 0.
    if (getMaxListeners(signal) === EventEmitter.defaultMaxListeners) setMaxListeners(Infinity, signal)
  } catch {
    // Node rejects a polyfilled signal, which has no such warning anyway.
  }
  return signal
}

/**
 * For a signal that users pass to request after request. `fetch()` leaves a listener on it until the next garbage
 * collection, and on Node.js 20 it replaces every limit except 0 with one of its own, which a busy loop exceeds.
 */
export function forManyRequests(signal: AbortSignal): AbortSignal {
  setMaxListeners(0, signal)
  return signal
}
