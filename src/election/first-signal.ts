// `process` is not imported, because that would open its three streams, and make pipes non-blocking.

/** The terminal and systemd signal all processes of a service, and npm passes the same signal on. */
export const REPEATED_WITHIN_MS = 50

/** Calls `stop` at the first of these signals. A later one ends the process. `isRepeated`: an immediate repetition is ignored. */
export function onFirstSignal(
  signals: readonly NodeJS.Signals[],
  stop: (signal: NodeJS.Signals) => void,
  { isRepeated }: { readonly isRepeated: boolean },
): void {
  const first = (signal: NodeJS.Signals): void => {
    if (isRepeated) ignoreBriefly(signal)
    else if (process.listenerCount(signal) > 1) stayListed(signal)
    for (const each of signals) process.off(each, first)
    stop(signal)
  }
  for (const each of signals) process.on(each, first)
}

function ignoreBriefly(signal: NodeJS.Signals): void {
  const ignore = (): void => undefined
  process.on(signal, ignore)
  // oxlint-disable-next-line no-restricted-globals -- signals belong to the process, and to no backend's clock
  setTimeout(() => process.off(signal, ignore), REPEATED_WITHIN_MS).unref()
}

/** Another copy of this package may have a placeholder, too. */
const MARK = Symbol.for('mandate.placeholder')

/**
 * The package `signal-exit` ends the process if it finds no listener but its own. So a placeholder stays until the next
 * signal. It leaves with the last other listener, because alone it would swallow that signal.
 */
function stayListed(signal: NodeJS.Signals): void {
  const placeholder = Object.assign(() => undefined, { [MARK]: true })
  const leaveIfAlone = (): void => {
    if (!process.listeners(signal).every((listener) => MARK in listener)) return
    process.off('removeListener', leaveIfAlone).off(signal, placeholder)
  }
  process.prependOnceListener(signal, placeholder).on('removeListener', leaveIfAlone)
}
