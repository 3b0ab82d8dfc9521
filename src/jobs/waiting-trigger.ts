import { triggersIn, withoutTriggers } from './controls.ts'
import type { JobParts } from './job-parts.ts'
import { RunRequest, type JobWork } from './run-request.ts'
import { isAfter } from './run-rules.ts'
import { runIn, type StoredJob } from './stored-job.ts'

/**
 * The triggered run of one job that waits for the election on this replica. It follows from the controls and the record:
 * requests begin in the order of their ids, and a new one ends the retries of the one before.
 */
export class WaitingTrigger {
  readonly #parts: JobParts
  readonly #work: JobWork
  #request: RunRequest | undefined

  constructor(parts: JobParts, work: JobWork) {
    this.#parts = parts
    this.#work = work
  }

  requestIn(record: StoredJob): RunRequest | undefined {
    if (this.#request?.isFalseStart(record) === true) return this.#request
    const { controls, job, settings } = this.#parts
    const run = runIn(record, 'trigger')
    const next = triggersIn(controls.of(job)).find(({ id, isTaken }) => !isTaken && isAfter(id, run))
    const tick = next?.id ?? run.tick
    if (tick === null) return undefined
    if (this.#request?.tick !== tick)
      this.#request = new RunRequest(
        { tick, work: this.#work, source: 'trigger', deadline: Infinity },
        settings,
      )
    return this.#request.isOpen(record) ? this.#request : undefined
  }

  /** Removes the requests that have had their last attempt, in the background. Call it under the election. */
  removeFinished(record: StoredJob): void {
    const { controls, job, reports } = this.#parts
    const run = runIn(record, 'trigger')
    const openId = this.requestIn(record)?.tick
    const finished = triggersIn(controls.of(job))
      .filter(({ id, isTaken }) => id !== openId && (isTaken || !isAfter(id, run)))
      .map(({ id }) => id)
    // After a failure, the job's next turn tries again.
    if (finished.length > 0)
      controls
        .update((all) => withoutTriggers(all, finished))
        .catch((error: unknown) => reports.storeFailed(error))
  }
}
