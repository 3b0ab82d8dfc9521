/** Keeps a job on the list of jobs, and decides when one that was forgotten returns to it. */
import { forgettingIn, withMarkMoved, withoutForgetting } from './forgetting.ts'
import type { Controls, Forgetting } from './controls.ts'
import type { JobParts } from './job-parts.ts'

/** How long a rolling deploy may take, during which old replicas still have the jobs of the previous version. */
export const DEPLOY_MS = 3_600_000

/** All changes happen in the background, and after a failure the next run tries again. */
export class Listing {
  readonly #parts: JobParts
  /** The id of the latest mark, or 0. Undefined until a job of `cron()` or `every()` has read the controls. */
  #knownMark: number | undefined
  /**
   * On the monotonic clock. It is set when a mark appears, because this replica is then probably being replaced. A job
   * of `run()` waits for its next call instead, however long that takes.
   */
  #unlistedUntilMs: number | undefined

  constructor(parts: JobParts) {
    this.#parts = parts
  }

  /** Call it after the first read, so that a mark from before the registration is not taken for a new one. */
  registered(): void {
    this.#knownMark = this.#mark?.id ?? 0
    this.#unlistedUntilMs = undefined
    this.#parts.list.add(this.#parts.job, { mayBeMissing: true })
  }

  controlsChanged(): void {
    const id = this.#mark?.id
    if (id === undefined || id === this.#knownMark) return
    if (this.#knownMark === undefined) return void (this.#unlistedUntilMs = Infinity)
    this.#knownMark = id
    this.#unlistedUntilMs = this.#parts.backend.env.clock.monotonicMs() + DEPLOY_MS
  }

  /** Call it after winning the election. `isAsking` says that a caller of `run()` wants the job. */
  ensure({ isAsking }: { readonly isAsking: boolean }): void {
    const { list, job, record } = this.#parts
    if (isAsking || !this.#staysUnlisted) list.add(job, { mayBeMissing: record.isNew || record.isLost })
  }

  /** Lists the job again if it was forgotten, unless that may be part of a deploy and nobody `isAsking` for it. */
  endForgetting({ isAsking = false } = {}): void {
    const mark = this.#mark
    if (this.#staysUnlisted && !isAsking) return
    // Earlier releases erase marks.
    if (mark !== undefined || this.#unlistedUntilMs !== undefined)
      this.#parts.list.add(this.#parts.job, { mayBeMissing: true })
    this.#unlistedUntilMs = undefined
    if (mark !== undefined) this.#update((all) => withoutForgetting(all, mark))
  }

  /** The mark follows the record, so that the job starts with its next tick if it returns. */
  recordWritten(): void {
    const mark = this.#mark
    const { nextTick } = this.#parts.record.newest
    if (this.#staysUnlisted && mark !== undefined && mark.nextTick !== nextTick)
      this.#update((all) => withMarkMoved(all, mark, nextTick))
  }

  get #mark(): Forgetting | undefined {
    return forgettingIn(this.#parts.controls.of(this.#parts.job))
  }

  get #staysUnlisted(): boolean {
    return this.#parts.backend.env.clock.monotonicMs() < (this.#unlistedUntilMs ?? -Infinity)
  }

  #update(change: (controls: Controls) => Controls): void {
    this.#parts.controls.update(change).catch((error: unknown) => this.#parts.reports.storeFailed(error))
  }
}
