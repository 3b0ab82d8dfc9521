import { onFirstSignal } from '../election/first-signal.ts'
import { withoutIgnored } from './hangup.ts'

const signals = withoutIgnored(['SIGTERM', 'SIGINT', 'SIGHUP'])

let stopped: Promise<NodeJS.Signals> | undefined

/**
 * Resolves at the first signal that asks to stop. A second one ends the process at once. `main` calls it before
 * anything heavy is imported, because the first process of a container gets only signals that it catches.
 */
export function untilStopped(): Promise<NodeJS.Signals> {
  return (stopped ??= new Promise((resolve) => onFirstSignal(signals, resolve, { isRepeated: true })))
}
