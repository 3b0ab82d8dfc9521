/**
 * What `endless: true` means, for elections and spreads alike.
 *
 * A consumer returns when its server hangs up. Taken for a result, that would leave the socket closed for good, so the
 * return is turned into an error, and the work is retried like any other that has thrown. Work also returns because its
 * leadership has ended. The same error is thrown then, but `isAbort()` keeps it from being reported.
 */
import type { Clock } from '../../seams/clock.ts'

/** Some servers hang up regularly, so a return after this long is routine and ends a streak of failures. */
const ROUTINE_AFTER_MS = 10_000

/** Stands for the return of endless work. Its fields are private, so that a log of the error does not print them. */
export class WorkReturned extends Error {
  readonly #value: unknown
  readonly #isRoutine: boolean

  constructor(value: unknown, ranMs: number) {
    const isRoutine = ranMs >= ROUTINE_AFTER_MS
    const when = isRoutine ? 'before its leadership ended' : `within ${ROUTINE_AFTER_MS / 1000} s`
    super(`the work is endless, but returned ${when}`)
    this.#value = value
    this.#isRoutine = isRoutine
  }

  get value(): unknown {
    return this.#value
  }

  get isRoutine(): boolean {
    return this.#isRoutine
  }
}

/** Returns work that throws `WorkReturned` where `work` returns. */
export function endlessWork<Args extends unknown[]>(
  work: (...args: Args) => unknown,
  clock: Clock,
): (...args: Args) => Promise<never> {
  return async (...args) => {
    const startedAtMs = clock.monotonicMs()
    const value = await work(...args)
    throw new WorkReturned(value, clock.monotonicMs() - startedAtMs)
  }
}

/** An error that the work has thrown is never routine, because a connection can take this long to time out. */
export function isRoutineReturn(error: unknown): boolean {
  return error instanceof WorkReturned && error.isRoutine
}
