import { setMaxListeners } from 'node:events'

/** Stops the warning of Node 20 about more than ten listeners, for a signal that many calls share. */
export function allowManyListeners(signal: AbortSignal): AbortSignal {
  try {
    setMaxListeners(0, signal)
  } catch {
    // Node refuses the signal of a polyfill, which has no such warning.
  }
  return signal
}
