/** Keeps a job on the list of jobs, and decides when one that was forgotten returns to it. */
import { tombstoneIn, withTombstoneMoved, withoutTombstone } from './tombstones.ts'
import type { Controls, Tombstone } from './controls.ts'
import type { JobDeps } from './job-deps.ts'

/** How long a rolling deploy may take, during which old replicas still have the jobs of the previous version. */
export const DEPLOY_MS = 3_600_000

/** All changes happen in the background, and after a failure the next run tries again. */
export class Listing {
  readonly #deps: JobDeps
  /** The id of the latest tombstone, or 0. Undefined until a job of `cron()` or `every()` has read the controls. */
  #knownTombstone: number | undefined
  /**
   * On the monotonic clock. It is set when a tombstone appears, because this replica is then probably being replaced. A
   * job of `run()` waits for its next call instead, however long that takes.
   */
  #unlistedUntilMs: number | undefined

  constructor(deps: JobDeps) {
    this.#deps = deps
  }

  /** Call it after the first read, so that a tombstone from before the registration is not taken for a new one. */
  registered(): void {
    this.#knownTombstone = this.#tombstone?.id ?? 0
    this.#unlistedUntilMs = undefined
    this.#deps.list.add(this.#deps.job, { mayBeMissing: true })
  }

  controlsChanged(): void {
    const id = this.#tombstone?.id
    if (id === undefined || id === this.#knownTombstone) return
    if (this.#knownTombstone === undefined) return void (this.#unlistedUntilMs = Infinity)
    this.#knownTombstone = id
    this.#unlistedUntilMs = this.#deps.backend.env.clock.monotonicMs() + DEPLOY_MS
  }

  /** Call it after winning the election. `isRequested` says that a caller of `run()` wants the job. */
  ensure({ isRequested }: { readonly isRequested: boolean }): void {
    const { list, job, record } = this.#deps
    if (isRequested || !this.#staysUnlisted) list.add(job, { mayBeMissing: record.isNew || record.isLost })
  }

  /** Lists the job again if it was forgotten, unless that may be part of a deploy and nobody `isRequested` for it. */
  removeTombstone({ isRequested = false } = {}): void {
    const tombstone = this.#tombstone
    if (this.#staysUnlisted && !isRequested) return
    // Earlier releases erase tombstones.
    if (tombstone !== undefined || this.#unlistedUntilMs !== undefined)
      this.#deps.list.add(this.#deps.job, { mayBeMissing: true })
    this.#unlistedUntilMs = undefined
    if (tombstone !== undefined) this.#update((all) => withoutTombstone(all, tombstone))
  }

  /** Copies the record's next tick into the tombstone, so that the job starts with its next tick if it returns. */
  recordWritten(): void {
    const tombstone = this.#tombstone
    const { nextTick } = this.#deps.record.newest
    if (this.#staysUnlisted && tombstone !== undefined && tombstone.nextTick !== nextTick)
      this.#update((all) => withTombstoneMoved(all, tombstone, nextTick))
  }

  get #tombstone(): Tombstone | undefined {
    return tombstoneIn(this.#deps.controls.of(this.#deps.job))
  }

  get #staysUnlisted(): boolean {
    return this.#deps.backend.env.clock.monotonicMs() < (this.#unlistedUntilMs ?? -Infinity)
  }

  #update(change: (controls: Controls) => Controls): void {
    this.#deps.controls.update(change).catch((error: unknown) => this.#deps.reports.storeFailed(error))
  }
}
