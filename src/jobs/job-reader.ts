/**
 * Reads what the store holds about one job: its record, and the stored values (*memos*) that all jobs of a name share,
 * which are the controls and what an earlier `createSchedule` has recorded.
 */
import { backOffMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import type { MemoTexts } from './hold-election.ts'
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

  /** The elections whose memos `readForUpdate` reads. A request that asked for forbidden ones would fail as a whole. */
  get memos(): readonly string[] {
    const { election, controls, oldSchedule } = this.#deps
    return controls.isDenied ? [] : [election.name, controls.election, oldSchedule.election]
  }

  readRecord(): Promise<StoredJob> {
    return this.#deps.record.read(this.#closing)
  }

  readAll(): Promise<StoredJob> {
    return this.#withSharedMemos(this.readRecord())
  }

  /** Reads everything in order to change the record, unless the win has done so. Call it after winning the election. */
  async readForUpdate(texts: MemoTexts): Promise<StoredJob> {
    const { election, record, controls, oldSchedule } = this.#deps
    const reading = record.readForUpdate(this.#closing, texts.get(election.name))
    const areCurrent = [controls, oldSchedule].every((copy) => copy.isCurrent(texts.get(copy.election)))
    return areCurrent ? record.remember(oldSchedule.mergeInto(await reading)) : this.#withSharedMemos(reading)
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
