/**
 * Stops the work of a lock when the loop, job, key or lock around its call has been told to stop.
 *
 * A loop that awaits an endless lock could otherwise never stop. But an async context does not prove that the loop awaits
 * the call, because a request inherits the loop's context from a pool or a queue that both use. So the stop is delayed:
 *
 *     the outer work                     the lock's work is stopped
 *     loses its lease, or is abandoned   at once, because its successor may start
 *     still runs after a second          then, because it probably awaits the call
 *     has ended within that second       after a lease, because a `Promise.all()` may have left the call behind
 *
 * The delays begin at the stop, or at the grant if the call was still waiting then.
 */
import type { WorkRun } from '../election/work/work-run.ts'
import { onAbort } from '../waiting/abort.ts'
import { currentWork, type UserWork } from '../waiting/inside-work.ts'

const FOLLOW_MS = 1000

/** A job may have 100,000 waiting calls, which share one record because adding a listener to a signal takes linear time. */
const records = new WeakMap<UserWork, OuterWork>()

/** The work that a call follows. Work that is stopping already is left out, because it may need the lock to clean up. */
export function workToFollow(): OuterWork[] {
  return currentWork()
    .filter((work) => work.signal?.aborted === false)
    .map((work) => records.getOrInsertComputed(work, () => new OuterWork(work)))
}

/** Records how the work around a call stops. That work may be gone, with its signals, by the time the lock is granted. */
export class OuterWork {
  readonly #work: UserWork
  readonly #toldToStop = new AbortController()
  /** Aborts if the work loses its lease or is abandoned. */
  readonly #replaceable = new AbortController()

  constructor(work: UserWork) {
    this.#work = work
    const allowSuccessor = (): void => this.#replaceable.abort()
    // Both signals also abort after the work has ended, which says nothing about a call that it has left behind.
    work.whileRunning(work.signal, () => {
      this.#toldToStop.abort(work.signal?.reason)
      work.whileRunning(work.leaseSignal, allowSuccessor)
      onAbort(work.abandonment, allowSuccessor)
    })
  }

  /** Calls `stop` as the table says, unless `run` is over by then. It may call it more than once. */
  passStopTo(run: WorkRun, stop: (reason: unknown) => void): void {
    run.stopAt(this.#toldToStop.signal, (reason) => {
      const follow = (): void => stop(reason)
      run.stopAt(this.#replaceable.signal, follow)
      run.stopAfter(FOLLOW_MS, () => void (this.#work.isRunning && follow()))
      run.stopAfter(Math.max(FOLLOW_MS, this.#work.options.leaseMs), follow)
    })
  }
}
