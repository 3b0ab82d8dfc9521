/** The storage seam of one run of a process, on its simulated disk. */
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { Recovered, Storage } from '../../src/seams/storage.ts'
import type { Disk, Done } from './disk.ts'
import type { Incarnation } from '../world/incarnation.ts'

/** The events for the history. */
export interface StorageTap {
  appended(batch: number, records: readonly LogRecord[]): void
  durable(batch: number): void
  recovered(incarnation: number, records: readonly LogRecord[]): void
}

/** About the size of a record. Encoding it just to measure it would be slow. */
const RECORD_BYTES = 160

export function storageOn(disk: Disk, process: Incarnation, tap: StorageTap): Storage<LogRecord> {
  let batches = 0
  let records = 0
  const write = (batch: readonly LogRecord[], replaces: boolean, done: Done): void => {
    if (!process.touch('append')) return
    const number = ++batches
    records = replaces ? batch.length : records + batch.length
    // A compaction contains no new records.
    if (!replaces) tap.appended(number, batch)
    const emit: Done = (error) => {
      if (error === undefined && !replaces) tap.durable(number)
      done(error)
    }
    process.act(() => disk.append(process, { number, records: batch, replaces, done: emit }))
  }
  const open = (): Promise<Recovered<LogRecord>> =>
    disk.open(process, (found) => tap.recovered(found.incarnation, found.records))
  return {
    open,
    renew: async () => {
      await disk.close(process)
      if (!process.touch('open')) return new Promise(() => undefined)
      disk.clear()
      return open()
    },
    append: (batch, done) => write(batch, false, done),
    compact: (batch, done) => write(batch, true, done),
    bytes: () => (records + disk.groups) * RECORD_BYTES,
    close: () => disk.close(process),
  }
}
