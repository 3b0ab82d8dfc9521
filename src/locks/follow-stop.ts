/**
 * Stops the work of a lock when the loop, job, key or lock around its call has been told to stop.
 *
 * A loop that awaits an endless lock could otherwise never stop. But an async context does not prove that the loop awaits
 * the call, because a request inherits the loop's context from a pool or a queue that both use. So the stop is delayed:
 *
 *     the outer work                     the lock's work is stopped
 *     loses its lease, or is abandoned   at once, because its successor may start
 *     still runs after a second          then, because it probably awaits the call
 *     has ended within that second       a lease after the stop, because a `Promise.all()` may have left the call behind
 */
import type { WorkRun } from '../election/work/work-run.ts'
import { currentWork, type UserWork } from '../waiting/inside-work.ts'

const FOLLOW_MS = 1000

/** The work that a call would follow. Work that is stopping already is left out, because it may need the lock to clean up. */
export function workToFollow(): UserWork[] {
  return currentWork().filter((work) => work.signal?.aborted === false)
}

/** Calls `stop` as the table says, unless `run` is over by then. It may call it more than once. */
export function followStop(run: WorkRun, outer: UserWork, stop: (reason: unknown) => void): void {
  run.stopAt(outer.signal, (reason) => {
    // Both signals also abort after the outer work has ended, which says nothing about a call that it has left behind.
    if (!outer.isRunning) return
    const follow = (): void => stop(reason)
    const followIfRunning = (): void => void (outer.isRunning && follow())
    run.stopAt(outer.leaseSignal, followIfRunning)
    run.stopAt(outer.abandonment, follow)
    run.stopAfter(FOLLOW_MS, followIfRunning)
    run.stopAfter(Math.max(FOLLOW_MS, outer.options.leaseMs), follow)
  })
}
