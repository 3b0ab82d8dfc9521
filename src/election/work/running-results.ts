/** Results that stand for work which is still under way. Whoever returns one leaves that work running without a lease. */
// Every program loads this file, and a named import would fail in a test that mocks only a part of that module.
import * as childProcess from 'node:child_process'
import { inspect, types } from 'node:util'

/** Names a child process that is still running, and says what to do instead. */
export function runningProcessIn(result: unknown): string | undefined {
  if (result instanceof childProcess.ChildProcess && result.exitCode === null && result.signalCode === null)
    return 'a child process that has not ended. Await it, for example with `promisify(execFile)`'
  return undefined
}

/** The same for a list such as `accounts.map(async …)`. */
export function pendingPromisesIn(result: unknown): string | undefined {
  if (!Array.isArray(result) || !result.some(isPending)) return undefined
  return 'a list of promises that have not settled. Await them with `Promise.all()`'
}

/** Calling `then()` would hide an unhandled rejection, and start an ORM's lazy query, which counts as pending. */
function isPending(value: unknown): boolean {
  if (!types.isPromise(value)) return typeof Reflect.get(Object(value), 'then') === 'function'
  return inspect(value, { depth: 0, maxStringLength: 0, customInspect: false }).includes('<pending>')
}
