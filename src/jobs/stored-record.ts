import { MandateError } from '../errors.ts'
import { writeMemo, type MemoBackend } from './memos.ts'
import { isNewer } from './run-rules.ts'
import { emptyRecord, parseRecord, type StoredJob } from './stored-job.ts'

/** One job's record in the store, and the newest version of it that this process has seen. */
export class StoredRecord {
  readonly #backend: MemoBackend
  readonly #election: string
  #newest: StoredJob
  /** The stored text, as of the last `open()` or `write()`. */
  #text: string | null = null

  constructor(backend: MemoBackend, election: string, job: string) {
    this.#backend = backend
    this.#election = election
    this.#newest = emptyRecord(job)
  }

  /** Never goes back, so a store that loses data does not make this process run a tick again. */
  get newest(): StoredJob {
    return this.#newest
  }

  /** Whether `open()` found nothing in the store. */
  get isNew(): boolean {
    return this.#text === null
  }

  remember(record: StoredJob | undefined): StoredJob {
    if (record !== undefined && !isNewer(this.#newest, record)) this.#newest = record
    return this.#newest
  }

  async read(signal: AbortSignal): Promise<StoredJob> {
    return this.remember(parseRecord(await this.#backend.memo.read(this.#election, { signal })))
  }

  /** Reads the record in order to change it. Call it after winning the election. */
  async open(signal: AbortSignal): Promise<StoredJob> {
    this.#text = await this.#backend.memo.read(this.#election, { signal })
    const record = parseRecord(this.#text)
    if (record === undefined && this.#text !== null) this.#reportDamage()
    return this.remember(record)
  }

  async write(record: StoredJob, token: bigint, signal: AbortSignal): Promise<void> {
    const to = JSON.stringify(record)
    if (to !== this.#text)
      await writeMemo(this.#backend, this.#election, { from: this.#text, to, token }, signal)
    this.#text = to
    this.remember(record)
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
