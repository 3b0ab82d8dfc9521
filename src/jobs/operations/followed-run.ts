/**
 * Follows a trigger or a request for a retry to its last attempt, on whichever replica that runs. The caller reads the
 * store, and this file says what the readings mean, for `trigger(job, { wait: true })` and `mandate job` alike.
 */
import { isCancelled, isRunRequest, type JobControls } from '../format/controls.ts'
import type { AttemptName } from './dismissal.ts'
import type { JobHistoryEntry, JobRecord } from './public-record.ts'

export interface RunRequest {
  readonly id: number
  /** The last attempt that the request did not cause. */
  readonly before: AttemptName
}

/** The id of a trigger is the `tick` of its run. */
export function triggerRequest(id: number): RunRequest {
  return { id, before: { tick: id, triggered: true, attempt: 0 } }
}

/** A request is removed after its last outcome is recorded, so the controls must have been read before the record. */
export interface JobReading {
  readonly controls: JobControls
  readonly record: JobRecord
}

export type RunProgress =
  | { readonly is: 'running'; readonly record: JobRecord }
  | { readonly is: 'awaiting-retry'; readonly attempt: JobHistoryEntry; readonly retryAt: number }

export type RunResult =
  | { readonly is: 'ended'; readonly attempt: JobHistoryEntry }
  /** The request was cancelled or has lapsed before any attempt began. */
  | { readonly is: 'withdrawn' }
  /** The store has lost the trigger, and perhaps a run of it too. */
  | { readonly is: 'lost' }
  /** The attempt has ended, but no replica has begun the retry or the repeat that is due after it. */
  | { readonly is: 'stalled'; readonly attempt: JobHistoryEntry }
  /** No replica has begun the request in time. It stays stored. */
  | { readonly is: 'not-taken'; readonly record: JobRecord | undefined }
  /** An attempt has begun, but the store has not shown its end. */
  | { readonly is: 'unknown' }

export interface Patience {
  /** Limits each period without progress. There is no limit on the run itself, or on the delay before its retry. */
  readonly waitMs: number
  /** Whether another run of the job, behind which the request has to wait, counts as progress. */
  readonly waitsBehindOtherRuns: boolean
}

interface Clocks {
  monotonicMs(): number
  wallMs(): number
}

export class FollowedRun {
  readonly #request: RunRequest
  readonly #patience: Patience
  readonly #clock: Clocks
  #untilMs: number
  #record: JobRecord | undefined
  /** The latest attempt that has ended. It is remembered, because the history holds only ten. */
  #attempt: JobHistoryEntry | undefined
  #progress: RunProgress | undefined
  #hasBegun = false

  constructor(request: RunRequest, patience: Patience, clock: Clocks) {
    this.#request = request
    this.#patience = patience
    this.#clock = clock
    this.#untilMs = clock.monotonicMs() + patience.waitMs
  }

  /** As of the last reading. Undefined unless the run is under way or waits for its retry. */
  get progress(): RunProgress | undefined {
    return this.#progress
  }

  /**
   * Takes a reading that was sent after the request was stored, or undefined if the store did not answer. Returns
   * undefined for as long as the caller should read again.
   */
  see(reading: JobReading | undefined): RunResult | undefined {
    const result = reading && this.#judge(reading)
    if (result !== undefined || this.#clock.monotonicMs() < this.#untilMs) return result
    if (!this.#hasBegun) return { is: 'not-taken', record: this.#record }
    // A replica may have died without removing the request, so the last attempt that was seen is the result.
    const attempt = this.#progress?.is === 'running' ? undefined : this.#attempt
    if (attempt === undefined) return { is: 'unknown' }
    const { retryAt, willRepeat } = this.#record!
    return { is: retryAt !== null || willRepeat ? 'stalled' : 'ended', attempt }
  }

  #judge(reading: JobReading): RunResult | undefined {
    const { record, controls } = reading
    const isStored = controls.some((entry) => isRunRequest(entry) && entry.id === this.#request.id)
    this.#record = record
    this.#attempt = this.#latestAttemptIn(record) ?? this.#attempt
    this.#progress = this.#progressIn(record, isStored)
    this.#hasBegun ||= this.#progress !== undefined || this.#attempt !== undefined

    const isOver = this.#attempt?.outcome === 'succeeded' || (!isStored && this.#progress === undefined)
    if (isOver) {
      const attempt = this.#attempt ?? this.#substituteIn(reading)
      if (attempt !== undefined) return { is: 'ended', attempt }
      if (this.#hasBegun) return { is: 'unknown' }
      return { is: this.#isLost(controls) ? 'lost' : 'withdrawn' }
    }
    const isBehindOtherRun = this.#patience.waitsBehindOtherRuns && record.outcome === 'running'
    if (this.#progress !== undefined || isBehindOtherRun)
      this.#untilMs = this.#clock.monotonicMs() + this.#patience.waitMs
    return undefined
  }

  /** A request for a retry can lapse, but only a cancellation removes a trigger that has not run. */
  #isLost(controls: JobControls): boolean {
    const { id, before } = this.#request
    return before.attempt === 0 && !isCancelled(controls, 'trigger', id)
  }

  #isAskedFor({ tick, triggered, attempt }: AttemptName): boolean {
    const { before } = this.#request
    return tick === before.tick && triggered === before.triggered && attempt > before.attempt
  }

  /** The history shortens an error more than the record does. */
  #latestAttemptIn(record: JobRecord): JobHistoryEntry | undefined {
    const row = record.history.find((each) => this.#isAskedFor(each))
    const isLatest = this.#isAskedFor(record) && record.attempt === row?.attempt
    return isLatest ? { ...row, error: record.error } : row
  }

  #progressIn(record: JobRecord, isStored: boolean): RunProgress | undefined {
    const { outcome, retryAt } = record
    const attempt = this.#attempt
    if (outcome === 'running' && this.#isAskedFor(record)) return { is: 'running', record }
    if (!isStored || attempt?.outcome !== 'failed' || retryAt === null) return undefined
    // A retry that is due may have to wait for a tick.
    if (retryAt < this.#clock.wallMs() && outcome !== 'running') return undefined
    return { is: 'awaiting-retry', attempt, retryAt }
  }

  /**
   * A busy job can run more than ten times between two readings, which pushes the trigger's own run out of the history.
   * Calling the request withdrawn would then be wrong. Every later trigger has also begun after this request, so the
   * oldest of their runs takes its place.
   */
  #substituteIn({ record, controls }: JobReading): JobHistoryEntry | undefined {
    const { id, before } = this.#request
    if (before.attempt > 0 || isCancelled(controls, 'trigger', id)) return undefined
    return record.history.findLast(({ triggered, tick }) => triggered && tick > id)
  }
}
