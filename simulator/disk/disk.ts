/** The disk of one peer: writes that take time, and faults. */
import { diskError } from '../../src/embedded/cluster/log/log-writer.ts'
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import { MandateError } from '../../src/errors.ts'
import type { Recovered } from '../../src/seams/storage.ts'
import { DiskImage, type Snapshot } from './disk-image.ts'
import { Input, type Incarnation } from '../world/incarnation.ts'
import type { Tally } from '../network/route.ts'
import type { Scheduler } from '../time/scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import { Task } from '../time/task-queue.ts'

export interface DiskOptions {
  readonly scheduler: Scheduler
  readonly chance: Stream
  readonly tally: Tally
  readonly peer: string
  readonly cluster: string
  /** The duration of each fsync, which is random. */
  readonly writeMs: readonly [min: number, max: number]
}

export type Done = (error?: unknown) => void

interface Batch {
  readonly number: number
  readonly records: readonly LogRecord[]
  /** True if it replaces all earlier records. */
  readonly replaces: boolean
  readonly done: Done
}

export type DiskFailure = 'fsync' | 'full'

interface Outcome {
  readonly error: unknown
}

export class Disk {
  readonly #options: DiskOptions
  readonly #image: DiskImage
  /** The process that has the disk open. */
  #owner: Incarnation | null = null
  /** Appended, but not part of a write yet. */
  #queue: Batch[] = []
  /** The present write. */
  #writing: readonly Batch[] | null = null
  #held = false
  #slowness = 1
  #armed: DiskFailure | null = null
  /** True if this process writes nothing any more. */
  #failed: unknown
  constructor(options: DiskOptions) {
    this.#options = options
    this.#image = new DiskImage(options)
  }

  /** The number of durable records. */
  get durable(): Iterable<LogRecord> {
    return this.#image.records
  }

  /** The number of writes since the last compaction. */
  get groups(): number {
    return this.#image.groups
  }

  // ---- faults -----------------------------------------------------------------------------------------------------

  /** Blocks writes until `release`. */
  hold(): void {
    this.#held = true
  }

  release(): void {
    this.#held = false
    this.#slowness = 1
    this.#armed = null
    this.#write()
  }

  slow(factor: number): void {
    this.#slowness = factor
  }

  /** The next write and all later ones fail. */
  fail(how: DiskFailure): void {
    this.#armed = how
  }

  /** Flips one bit of the written data. */
  flip(): void {
    this.#image.flip()
  }

  /** Only while no process has it open. */
  lose(): void {
    this.#image.cutBack()
  }

  /** Replaces the folder by an empty one. */
  clear(): void {
    this.#image.clear(true)
  }

  copy(): Snapshot {
    return this.#image.copy()
  }

  /** Only while no process has it open. */
  restore(snapshot: Snapshot): void {
    this.#image.restore(snapshot)
  }

  // ---- the seam ---------------------------------------------------------------------------------------------------

  /** `recovered` is called in the same event in which the process gets the records. */
  open(
    process: Incarnation,
    recovered: (found: Recovered<LogRecord>) => void,
  ): Promise<Recovered<LogRecord>> {
    return new Promise((resolve, reject) => {
      if (!process.touch('open')) return
      if (this.#owner !== null) {
        reject(
          new MandateError('DATA_DIR_IN_USE', 'another process has the folder', {
            dataDir: this.#options.peer,
          }),
        )
        return
      }
      this.#owner = process
      process.atDeath(() => this.#crashed(process))
      const { scheduler } = this.#options
      scheduler.put(
        new Input(process, () => {
          try {
            const found = this.#recover()
            recovered(found)
            resolve(found)
          } catch (error) {
            this.#owner = null
            reject(error)
          }
        }),
        scheduler.now + this.#writeMs(),
      )
    })
  }

  #recover(): Recovered<LogRecord> {
    const recovered = this.#image.recover()
    this.#failed = undefined
    return recovered
  }

  append(process: Incarnation, batch: Batch): void {
    if (this.#owner !== process || this.#failed !== undefined) {
      const error = this.#failed ?? new MandateError('CLOSED', 'the log is closed', { what: 'log' })
      queueMicrotask(() => batch.done(error))
      return
    }
    this.#queue.push(batch)
    this.#write()
  }

  /** Writes all waiting records. There is one write at a time. */
  #write(): void {
    const owner = this.#owner
    // A paused process has not noticed yet that a write failed.
    if (owner === null || this.#failed !== undefined) return
    if (this.#held || this.#writing !== null || this.#queue.length === 0) return
    const batches = (this.#writing = this.#queue)
    this.#queue = []
    const { scheduler } = this.#options
    scheduler.put(new Written(owner, this, batches), scheduler.now + this.#writeMs() * this.#slowness)
  }

  /** The write has ended, even if its process does not read the result. Null if it never ends. */
  settle(owner: Incarnation, batches: readonly Batch[]): Outcome | null {
    if (this.#owner !== owner || this.#writing !== batches) return null
    if (this.#held) {
      // Tried again when the disk resumes.
      this.#queue = [...batches, ...this.#queue]
      this.#writing = null
      this.#options.tally('disk hung')
      return null
    }
    this.#writing = null
    if (this.#armed === null) {
      this.#add(batches)
      this.#write()
      return { error: undefined }
    }
    const code = this.#armed === 'full' ? 'ENOSPC' : 'EIO'
    this.#options.tally(this.#armed === 'full' ? 'disk full' : 'fsync failed')
    this.#armed = null
    this.#failed = diskError(this.#options.peer, Object.assign(new Error(code), { code }))
    this.#image.leave(batches.flatMap((batch) => (batch.replaces ? [] : batch.records)))
    return { error: this.#failed }
  }

  #add(batches: readonly Batch[]): void {
    const last = batches.findLastIndex(({ replaces }) => replaces)
    if (last >= 0) {
      this.#image.replace(batches[last]?.records ?? [])
      this.#options.tally('log compacted')
    }
    const rest = batches.slice(last + 1).flatMap((batch) => batch.records)
    if (rest.length > 0) this.#image.add(rest)
  }

  answer(batches: readonly Batch[], { error }: Outcome): void {
    for (const batch of batches) batch.done(error)
    if (error === undefined) return
    for (const batch of this.#queue.splice(0)) batch.done(error)
  }

  close(process: Incarnation): Promise<void> {
    return new Promise((resolve) => {
      if (!process.touch('open')) return
      const check = (): void => {
        if (this.#owner !== process) return resolve()
        if (this.#failed === undefined && (this.#writing !== null || this.#queue.length > 0)) {
          this.#options.scheduler.put(new Input(process, check), this.#options.scheduler.now + 1)
          return
        }
        this.#owner = null
        resolve()
      }
      check()
    })
  }

  // ---- crashes ----------------------------------------------------------------------------------------------------

  #crashed(process: Incarnation): void {
    if (this.#owner !== process) return
    this.#owner = null
    const lost = this.#queue.length
    this.#queue = []
    // An interrupted compaction leaves the old log.
    if (this.#writing !== null)
      this.#image.leave(this.#writing.flatMap((batch) => (batch.replaces ? [] : batch.records)))
    else if (lost > 0) this.#options.tally('unsynced writes lost')
    this.#writing = null
    this.#held = false
    this.#armed = null
  }

  #writeMs(): number {
    const [min, max] = this.#options.writeMs
    return this.#options.chance.between(min, max)
  }
}

/** An fsync ends on its own thread. The process notices it later. */
class Written extends Task {
  readonly #disk: Disk
  readonly #owner: Incarnation
  readonly #batches: readonly Batch[]
  #outcome: Outcome | null = null

  constructor(owner: Incarnation, disk: Disk, batches: readonly Batch[]) {
    super(owner, 'input')
    this.#owner = owner
    this.#disk = disk
    this.#batches = batches
  }

  override get mark(): number {
    return 8 + this.#batches.length * 32
  }

  override arrives(): boolean {
    this.#outcome = this.#disk.settle(this.#owner, this.#batches)
    return this.#outcome !== null
  }

  run(): void {
    if (this.#outcome !== null) this.#disk.answer(this.#batches, this.#outcome)
  }
}
