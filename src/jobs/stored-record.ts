import { MandateError } from '../errors.ts'
import { writeMemo, type MemoBackend } from './memos.ts'
import {
  emptyRecord,
  isAfter,
  isPresumedInterrupted,
  parseRecord,
  runIn,
  type StoredJob,
  type StoredRun,
} from './stored-job.ts'

/** One job's record in the store, and the newest version of it that this process has seen. */
export class StoredRecord {
  readonly #backend: MemoBackend
  readonly #election: string
  #newest: StoredJob
  /** The stored text, as of the last `readForUpdate()` or `write()`. */
  #text: string | null = null
  /** Counts the calls of `readForUpdate()` and `write()` that have completed. */
  #version = 0
  /** The newest version that the store has had. `#newest` may also include the ticks of a `createSchedule`. */
  #stored: StoredJob | undefined
  #isLost = false

  constructor(backend: MemoBackend, election: string, job: string) {
    this.#backend = backend
    this.#election = election
    this.#newest = emptyRecord(job)
  }

  /** Never goes back, so a store that loses data does not make this process run a tick again. */
  get newest(): StoredJob {
    return this.#newest
  }

  /** Whether `readForUpdate()` found nothing in the store. */
  get isNew(): boolean {
    return this.#text === null
  }

  /** Whether the store has had the record, and the latest read found none, or an older version. */
  get isLost(): boolean {
    return this.#isLost
  }

  remember(record: StoredJob | undefined): StoredJob {
    if (record !== undefined && !isNewer(this.#newest, record)) this.#newest = record
    return this.#newest
  }

  async read(signal: AbortSignal): Promise<StoredJob> {
    const version = this.#version
    const text = await this.#backend.memo.read(this.#election, { signal })
    // A slow answer must not undo what this process has read or written under the election meanwhile.
    if (version !== this.#version) return this.#newest
    return this.#found(parseRecord(text))
  }

  /** Reads the record in order to change it. Call it after winning the election. */
  async readForUpdate(signal: AbortSignal): Promise<StoredJob> {
    this.#text = await this.#backend.memo.read(this.#election, { signal })
    this.#version++
    const record = parseRecord(this.#text)
    if (record === undefined && this.#text !== null) this.#reportDamage()
    return this.#found(record)
  }

  async write(record: StoredJob, token: bigint, signal: AbortSignal): Promise<void> {
    const to = JSON.stringify(record)
    if (to !== this.#text)
      await writeMemo(this.#backend, this.#election, { from: this.#text, to, token }, signal)
    this.#text = to
    this.#version++
    this.#stored = undefined
    this.#found(record)
  }

  #found(record: StoredJob | undefined): StoredJob {
    this.#isLost = this.#stored !== undefined && (record === undefined || isNewer(this.#stored, record))
    if (!this.#isLost) this.#stored = record
    return this.remember(record)
  }

  #reportDamage(): void {
    const { job } = this.#newest
    const message = `the record of job '${job}' is damaged and will be replaced, so its latest tick may run again`
    const details = { file: this.#election, offset: 0, reason: 'not the record of a job' }
    this.#backend.env.report({
      during: `job '${job}'`,
      error: new MandateError('DATA_CORRUPT', message, details),
    })
  }
}

/** Whether `a` describes a later moment in the job's life than `b`. Ticks decide first, because 0.3.0 erases triggered runs. */
function isNewer(a: StoredJob, b: StoredJob): boolean {
  return isNewerRun(a, b) || (!isNewerRun(b, a) && isNewerRun(runIn(a, 'trigger'), runIn(b, 'trigger')))
}

function isNewerRun(a: StoredRun, b: StoredRun): boolean {
  if (a.tick !== b.tick) return a.tick !== null && isAfter(a.tick, b)
  if (a.attempt !== b.attempt) return a.attempt > b.attempt
  return progressOf(a) > progressOf(b)
}

/** A replica that restores an open run can only guess its end, and the true one has to replace that. */
function progressOf(run: StoredRun): number {
  return run.outcome === 'running' ? 0 : isPresumedInterrupted(run) ? 1 : 2
}
