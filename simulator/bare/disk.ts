/**
 * The disk of one peer: durable records, records that are being written, and the part of these that survives a crash.
 */
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { Recovered, Storage } from '../../src/seams/storage.ts'
import type { Incarnation } from '../world/incarnation.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import { ProcessTask } from './process-task.ts'

interface Batch {
  readonly records: readonly LogRecord[]
  readonly done: () => void
}

interface BareDiskOptions {
  readonly scheduler: Scheduler
  readonly chance: Stream
  /** The duration of an fsync, in ms. */
  readonly writeMs: readonly [min: number, max: number]
  readonly durable: (record: LogRecord) => void
}

export class BareDisk {
  /** The durable records. */
  readonly records: LogRecord[] = []
  /** Until this true time, writes take so many times longer. */
  slowUntil = 0
  slowness = 1
  readonly #options: BareDiskOptions
  /** Records that are not durable yet, in their order. */
  readonly #pending: Batch[] = []

  constructor(options: BareDiskOptions) {
    this.#options = options
  }

  recovered(incarnation: number): Recovered<LogRecord> {
    const { records } = this
    return { incarnation, run: String(incarnation), storageId: '', earlier: [], records: [...records] }
  }

  /** The disk for one run of the peer. */
  storage(process: Incarnation): Storage<LogRecord> {
    return {
      open: async () => this.recovered(process.run),
      append: (records, done) => {
        this.#pending.push({ records, done })
        if (this.#pending.length === 1) this.#write(process)
      },
      bytes: () => 0,
      close: async () => undefined,
    }
  }

  #write(process: Incarnation): void {
    const { scheduler } = this.#options
    const written = (): void => {
      const batch = this.#complete()
      if (this.#pending.length > 0) this.#write(process)
      batch?.done()
    }
    scheduler.put(new ProcessTask(process, 'input', 7, written), scheduler.now + this.#takesMs())
  }

  #takesMs(): number {
    const { chance, scheduler, writeMs } = this.#options
    const usualMs = chance.between(...writeMs)
    const { now } = scheduler
    return now < this.slowUntil ? Math.min(usualMs * this.slowness, this.slowUntil - now + usualMs) : usualMs
  }

  /** The oldest batch is durable. */
  #complete(): Batch | undefined {
    const batch = this.#pending.shift()
    for (const record of batch?.records ?? []) {
      this.records.push(record)
      this.#options.durable(record)
    }
    return batch
  }

  /** The present write is lost, or only its acknowledgement. */
  crash(): void {
    for (let left = this.#options.chance.below(this.#pending.length + 1); left > 0; left--) this.#complete()
    this.#pending.length = 0
  }

  /** The process stopped cleanly, and this was its last record. */
  close(last: LogRecord): void {
    this.#pending.push({ records: [last], done: () => undefined })
    while (this.#pending.length > 0) this.#complete()
  }
}
