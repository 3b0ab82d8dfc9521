/**
 * Nobody looks at the result of a scheduled job. If that result stands for work that has not happened yet, the run would
 * be recorded as a success although nothing was sent, or while its command still runs beside the next tick.
 */
import { ChildProcess } from 'node:child_process'
import { types } from 'node:util'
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

function problemOf(result: unknown): string | undefined {
  if (typeof result !== 'object' || result === null) return undefined
  if (types.isGeneratorObject(result))
    return 'a generator, which does nothing until it is read. Read it with `for await` inside the work'
  if (isObservable(result))
    return 'an Observable, which does nothing without a subscriber. Await `lastValueFrom(observable)` instead'
  if (result instanceof ChildProcess && result.exitCode === null && result.signalCode === null)
    return 'a child process that has not ended. Await it, for example with `promisify(execFile)`'
  return undefined
}

/** Many clients have a `subscribe()` too, so this goes by the key with which libraries of Observables know each other. */
function isObservable(value: object): boolean {
  const { observable } = Symbol as { observable?: symbol }
  return [observable, '@@observable'].some(
    (key) => key !== undefined && typeof Reflect.get(value, key) === 'function',
  )
}
