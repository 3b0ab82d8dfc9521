/**
 * If the result of a job stands for work that has not happened yet, the run would be recorded as a success although nothing
 * was sent, or while its command still runs beside the next tick.
 */
import { lazyWorkIn } from '../../election/work/lazy-results.ts'
import { pendingPromisesIn, runningProcessIn } from '../../election/work/running-results.ts'
import { MandateError } from '../../errors.ts'

/** Returns the error for such a result of a scheduled job, whose result nobody looks at. */
export function unfinishedWorkIn(result: unknown): MandateError | undefined {
  const problem = runningProcessIn(result) ?? lazyWorkIn(result)
  if (problem === undefined) return undefined
  return new MandateError('INVALID_OPTIONS', `the work returned ${problem}`, {
    option: 'work',
    value: result,
  })
}

/**
 * Returns a warning for a result that does not fail the run, because its work may still happen: pending promises go on by
 * themselves, and the caller of `run()` gets its result. But that work has no election, and its errors are not recorded.
 */
export function adviceOnResult(result: unknown): string | undefined {
  const problem = pendingPromisesIn(result) ?? runningProcessIn(result) ?? lazyWorkIn(result)
  return problem && `the run is recorded as a success, although its work returned ${problem}`
}
