/**
 * Reads what the store holds about one job: its record, and the stored values (*memos*) that all jobs of a name share,
 * which are the controls and what an earlier `createSchedule` has recorded.
 */
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { JobDeps } from './job-deps.ts'
import { RETRY_MS } from './memos.ts'
import type { StoredJob } from './stored-job.ts'

export class JobReader {
  readonly #deps: JobDeps
  readonly #closing: AbortSignal

  constructor(deps: JobDeps, closing: AbortSignal) {
    this.#deps = deps
    this.#closing = closing
  }

  readRecord(): Promise<StoredJob> {
    return this.#deps.record.read(this.#closing)
  }

  readAll(): Promise<StoredJob> {
    return this.#withSharedMemos(this.readRecord())
  }

  /** Reads everything in order to change the record. Call it after winning the election. */
  readForUpdate(): Promise<StoredJob> {
    return this.#withSharedMemos(this.#deps.record.readForUpdate(this.#closing))
  }

  /** Retries until the store answers. Resolves with undefined if the job is closed first. */
  async readWithRetry(): Promise<StoredJob | undefined> {
    for (let failures = 1; !this.#closing.aborted; failures++) {
      try {
        return await this.readAll()
      } catch (error) {
        this.storeFailed(error)
        await this.backOff(failures)
      }
    }
    return undefined
  }

  storeFailed(error: unknown): void {
    if (this.#closing.aborted) return
    this.#deps.reports.storeFailed(error)
    this.#deps.list.storeFailed(this.#deps.job, error)
  }

  /** Waits before the store is asked again. */
  async backOff(failures: number): Promise<void> {
    const { clock, random } = this.#deps.backend.env
    await pauseAtMost(clock, backOffMs(random, failures, ...RETRY_MS), this.#closing)
  }

  async #withSharedMemos(reading: Promise<StoredJob>): Promise<StoredJob> {
    const { record, oldSchedule, controls } = this.#deps
    await Promise.all([reading, oldSchedule.refresh(), controls.refreshBeside(reading)])
    return record.remember(oldSchedule.mergeInto(record.newest))
  }
}
