/** An in-memory disk that implements `Storage`. It outlives the processes that use it. */
import { MandateError } from '../errors.ts'
import type { Clock } from '../seams/clock.ts'
import type { Recovered, Start, Storage } from '../seams/storage.ts'
import { copyOf } from './copy.ts'

export interface MemoryDiskOptions {
  /** @default 'memory-disk' */
  readonly storageId?: string
  /** If given, every write takes `writeMs` on this clock. Otherwise a write takes one microtask. */
  readonly clock?: Clock
  /** @default 0 */
  readonly writeMs?: number
}

export interface MemoryDisk<Record> {
  /** The storage of a new process. The earlier process must have closed it or crashed. */
  storage(): Storage<Record>
  /** Acknowledges no write until `release()`. */
  hold(): void
  release(): void
  /** The next write and all later ones fail with `error`, until the storage is opened again. */
  fail(error: unknown): void
  /**
   * Kills the process, after which no `done` is called. The first `keep` unacknowledged records stay on the disk.
   * @default keep 0
   */
  crash(options?: { readonly keep?: number }): void
  /** The records on the disk. */
  readonly records: readonly Record[]
  /** How many batches are not acknowledged. */
  readonly pending: number
  /** How many times the disk was opened. */
  readonly opens: number
}

interface Batch<Record> {
  readonly records: readonly Record[]
  readonly done: (error?: unknown) => void
}

export function memoryDisk<Record>(options: MemoryDiskOptions = {}): MemoryDisk<Record> {
  const { storageId = 'memory-disk', clock, writeMs = 0 } = options
  const records: Record[] = []
  const starts: Start[] = []
  let opens = 0
  let open = false
  /** Changes with every process, so that writes of an earlier one are ignored. */
  let incarnation = 0
  let held = false
  let scheduled = false
  let armed: { readonly error: unknown } | null = null
  let stopped: { readonly error: unknown } | null = null
  let queue: Batch<Record>[] = []
  let idle: (() => void)[] = []
  let memos: Uint8Array | undefined

  function later(run: () => void): void {
    if (clock === undefined) queueMicrotask(run)
    else clock.setTimer(writeMs, run)
  }

  function schedule(): void {
    if (scheduled || held || queue.length === 0) return
    scheduled = true
    const mine = incarnation
    // One flush covers all batches that are queued when it begins, as on a real disk.
    const count = queue.length
    later(() => {
      if (mine !== incarnation) return
      scheduled = false
      if (!held) complete(count)
      schedule()
    })
  }

  function complete(count: number): void {
    const mine = incarnation
    const batches = queue.slice(0, count)
    if (stopped === null && armed !== null) {
      stopped = armed
      armed = null
    }
    for (const batch of batches) {
      queue.shift()
      if (stopped === null) {
        records.push(...copyOf(batch.records))
        batch.done()
      } else {
        batch.done(stopped.error)
      }
      // A `done` may crash the disk.
      if (mine !== incarnation) return
    }
    if (queue.length === 0) for (const resolve of idle.splice(0)) resolve()
  }

  function end(): void {
    incarnation += 1
    open = false
    scheduled = false
    stopped = null
    armed = null
    queue = []
    for (const resolve of idle.splice(0)) resolve()
    idle = []
  }

  function storage(): Storage<Record> {
    let mine = -1
    const alive = (): boolean => mine === incarnation && open
    return {
      async open(): Promise<Recovered<Record>> {
        await Promise.resolve()
        if (open) {
          throw new MandateError('DATA_DIR_IN_USE', 'the memory disk is open; crash or close it first', {
            dataDir: storageId,
          })
        }
        open = true
        opens += 1
        incarnation += 1
        mine = incarnation
        const earlier = starts.slice()
        const start: Start = { incarnation: opens, run: `${storageId} ${opens}` }
        starts.push(start)
        return { ...start, storageId, earlier, records: copyOf(records) }
      },
      append(batch, done): void {
        if (!alive()) {
          const error = new MandateError('CLOSED', 'the log is closed', { what: 'log' })
          queueMicrotask(() => done(error))
          return
        }
        queue.push({ records: batch, done })
        schedule()
      },
      memos: {
        read: () => memos,
        write: async (content) => {
          await Promise.resolve()
          if (alive()) memos = content
        },
      },
      bytes: () => records.length,
      async close(): Promise<void> {
        if (!alive()) return
        if (queue.length > 0) await new Promise<void>((resolve) => idle.push(resolve))
        if (alive()) end()
      },
    }
  }

  return {
    storage,
    hold(): void {
      held = true
    },
    release(): void {
      held = false
      schedule()
    },
    fail(error): void {
      armed = { error }
    },
    crash({ keep = 0 } = {}): void {
      const unacknowledged = queue.flatMap((batch) => batch.records)
      if (stopped === null && armed === null) records.push(...copyOf(unacknowledged.slice(0, keep)))
      end()
    },
    get records() {
      return records
    },
    get pending() {
      return queue.length
    },
    get opens() {
      return opens
    },
  }
}
