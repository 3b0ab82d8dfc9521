/** Results that stand for work which is still under way. Whoever returns one leaves that work running without a lease. */
import { inspect, types } from 'node:util'
import { memberOf } from './lazy-results.ts'

/** A result may have millions of rows, and its lock is still held while we look at it. */
const ENTRIES_EXAMINED = 100

/**
 * Names a child process that is still running, and says what to do instead. It goes by the members and not by the class,
 * because a program's tests may mock `node:child_process`.
 */
export function runningProcessIn(result: unknown): string | undefined {
  const isRunning =
    memberOf(result, 'exitCode') === null &&
    memberOf(result, 'signalCode') === null &&
    typeof memberOf(result, 'kill') === 'function'
  if (!isRunning) return undefined
  return 'a child process that has not ended. Await it, for example with `promisify(execFile)`'
}

/** The same for a list such as `accounts.map(async …)`. */
export function pendingPromisesIn(result: unknown): string | undefined {
  if (!Array.isArray(result)) return undefined
  for (let index = 0; index < Math.min(result.length, ENTRIES_EXAMINED); index++)
    if (isPending(result[index]))
      return 'a list of promises that have not settled. Await them with `Promise.all()`'
  return undefined
}

/** Calling `then()` would hide an unhandled rejection, and start an ORM's lazy query, which counts as pending. */
function isPending(value: unknown): boolean {
  if (!types.isPromise(value)) return typeof memberOf(value, 'then') === 'function'
  return inspect(value, { depth: 0, maxStringLength: 0, customInspect: false }).includes('<pending>')
}
