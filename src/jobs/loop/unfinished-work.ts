/**
 * Nobody looks at the result of a scheduled job. If that result stands for work that has not happened yet, the run would
 * be recorded as a success although nothing was sent, or while its command still runs beside the next tick.
 */
// Every program loads this file, and a named import would fail in a test that mocks only a part of that module.
import * as childProcess from 'node:child_process'
import { inspect, types } from 'node:util'
import { lazyWorkIn } from '../../election/work/lazy-results.ts'
import { MandateError } from '../../errors.ts'

/** Returns the error for a result that is unfinished work. */
export function unfinishedWorkIn(result: unknown): MandateError | undefined {
  const problem = problemOf(result)
  if (problem === undefined) return undefined
  return new MandateError('INVALID_OPTIONS', `the work returned ${problem}`, {
    option: 'work',
    value: result,
  })
}

/**
 * Returns a warning for a list such as `accounts.map(async …)`. Its work does happen, so the run is not failed, but it
 * goes on without the election, and its errors are not recorded.
 */
export function adviceOnResult(result: unknown): string | undefined {
  if (!Array.isArray(result) || !result.some(isPending)) return undefined
  return 'the work returned a list of promises that have not settled, so the run is recorded as a success while they go on. Await them with `Promise.all()`'
}

function problemOf(result: unknown): string | undefined {
  if (result instanceof childProcess.ChildProcess && result.exitCode === null && result.signalCode === null)
    return 'a child process that has not ended. Await it, for example with `promisify(execFile)`'
  return lazyWorkIn(result)
}

/** Calling `then()` would hide an unhandled rejection, and start an ORM's lazy query, which counts as pending. */
function isPending(value: unknown): boolean {
  if (!types.isPromise(value)) return typeof Reflect.get(Object(value), 'then') === 'function'
  return inspect(value, { depth: 0, maxStringLength: 0, customInspect: false }).includes('<pending>')
}
