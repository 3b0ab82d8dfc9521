import { onFirstSignal } from '../../election/first-signal.ts'
import { withoutIgnored } from './hangup.ts'

const signals = withoutIgnored(['SIGTERM', 'SIGINT', 'SIGHUP'])

let stopped: Promise<NodeJS.Signals> | undefined
let received: NodeJS.Signals | undefined

/**
 * Resolves at the first signal that asks to stop. A second one ends the process at once. `main` calls it before
 * anything heavy is imported, because the first process of a container gets only signals that it catches.
 */
export function untilStopped(): Promise<NodeJS.Signals> {
  return (stopped ??= new Promise((resolve) =>
    onFirstSignal(signals, (signal) => resolve((received = signal)), { isRepeated: true }),
  ))
}

/** Lets these signals end the process, also one that has arrived already. */
export function stopCatching(): void {
  for (const signal of signals) process.removeAllListeners(signal)
  if (received !== undefined) process.kill(process.pid, received)
}
