import { EventEmitter, getMaxListeners, setMaxListeners } from 'node:events'

/** Stops the warning of Node 20 about more than ten listeners, for a signal that many calls share. */
export function allowManyListeners(signal: AbortSignal): AbortSignal {
  try {
    // A limit of the caller stays. After a limit of 0, `getMaxListeners` would throw.
    if (getMaxListeners(signal) === EventEmitter.defaultMaxListeners) setMaxListeners(Infinity, signal)
  } catch {
    // Node refuses the signal of a polyfill, which has no such warning.
  }
  return signal
}
