/**
 * Waits for the children of a command that has succeeded. A shell does not wait for `> >(xz > dump.xz)` or for a
 * background job, so the work may be unfinished when the script exits. Daemons that have detached are not waited for.
 */
import { formatDuration } from '../../../input/duration.ts'
import { namesOf } from './command-warnings.ts'
import type { Leftover } from './warden-protocol.ts'

/** Long enough to compress or upload a backup. */
const JOB_WAIT_MS = 10 * 60_000

export interface ChildrenWaitOptions {
  readonly leaseMs: number
  readonly stopTimeout?: number | undefined
  /** Set by `--wait` and by `--once-per`, which both mark the command as a job that is meant to end. */
  readonly wait?: number | undefined
}

export interface ChildrenWaitEvents {
  /** The children of a job have run for a lease. */
  slow(message: string): void
  /** The wait has ended, and children are still running. */
  outlasted(why: string): void
}

export class ChildrenWait {
  /** The children that are still running, as the warden has last reported them. */
  children: readonly Leftover[]
  readonly #timers: NodeJS.Timeout[] = []

  constructor(children: readonly Leftover[], options: ChildrenWaitOptions, events: ChildrenWaitEvents) {
    this.children = children
    const { leaseMs, stopTimeout = JOB_WAIT_MS, wait } = options
    // The child of a worker is probably a daemon that was meant to stay, so only a job gets the long wait.
    const limitMs = wait === undefined ? leaseMs : stopTimeout
    const limit = formatDuration(limitMs)
    const remedy = `end the script with \`wait\`, or ${wait === undefined ? 'keep a daemon in the foreground' : 'raise --stop-timeout'}`
    const slow = (): void =>
      events.slow(
        `the command has exited, and its children have up to ${limit} to end: ${namesOf(this.children)}`,
      )
    const outlasted = (): void => events.outlasted(`${this.unfinished(`within ${limit}`)}; ${remedy}`)
    if (leaseMs < limitMs) this.#timers.push(setTimeout(slow, leaseMs))
    this.#timers.push(setTimeout(outlasted, limitMs))
  }

  /** Says why the run has not succeeded. */
  unfinished(when: string): string {
    return `the command exited with 0, but its children did not end ${when}: ${namesOf(this.children)}`
  }

  end(): void {
    for (const timer of this.#timers) clearTimeout(timer)
  }
}
