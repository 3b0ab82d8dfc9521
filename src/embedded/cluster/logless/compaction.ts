/** Keeps the directory of a peer small, by rewriting its log without the records that later ones have replaced. */
import type { Storage } from '../../../seams/storage.ts'
import { GROWTH, LOG_BYTES_MIN, STAGGER } from '../peer/compaction-rules.ts'
import type { LogRecord } from '../wire/disk-format.ts'

/** After a failure, such as a full disk, the log must grow by this factor before the next attempt. */
const RETRY_GROWTH = 1.1

export interface CompactionHost<Record> {
  readonly storage: Pick<Storage<LogRecord>, 'bytes' | 'compact'>
  /** @default 1 MiB */
  readonly logBytesMin?: number | undefined
  /** This peer's position in the peer list, which staggers the peers' compactions. */
  readonly place: number
  compacted(records: readonly Record[]): readonly Record[]
  /** The whole content of a log with these records of the core. */
  logOf(records: readonly Record[]): readonly LogRecord[]
  failed(error: unknown): void
}

export class Compaction<Record> {
  readonly #host: CompactionHost<Record>
  /** The core's records, from which a restart would recover the same state as from the log. */
  #records: Record[]
  /** The size at which the next compaction is due, or `Infinity` while one is running. */
  #dueBytes: number

  constructor(host: CompactionHost<Record>, recovered: readonly Record[]) {
    this.#host = host
    this.#records = [...recovered]
    this.#dueBytes = this.#dueAfter(0)
  }

  /** Called for each record that the core writes. */
  add(record: Record): void {
    this.#records.push(record)
  }

  /**
   * Called at the end of every event batch, when all earlier records have been given to the disk, which writes in
   * order.
   */
  compactIfLong(): void {
    const host = this.#host
    const { storage } = host
    if (storage.compact === undefined || storage.bytes() <= this.#dueBytes) return
    this.#dueBytes = Infinity
    this.#records = [...host.compacted(this.#records)]
    storage.compact(host.logOf(this.#records), (error) => {
      this.#dueBytes = error === undefined ? this.#dueAfter(storage.bytes()) : RETRY_GROWTH * storage.bytes()
      if (error !== undefined) host.failed(error)
    })
  }

  #dueAfter(shortBytes: number): number {
    const { logBytesMin = LOG_BYTES_MIN, place } = this.#host
    return (1 + STAGGER * place) * Math.max(logBytesMin, GROWTH * shortBytes)
  }
}
