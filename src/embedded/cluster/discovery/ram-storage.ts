/**
 * The storage of a peer without a data directory. Nothing is stored, so after a restart the process is another replica.
 */
import type { Clock } from '../../../seams/clock.ts'
import type { Random } from '../../../seams/random.ts'
import type { Storage } from '../../../seams/storage.ts'
import { logRecords } from '../wire/codec.ts'
import type { LogRecord } from '../wire/disk-format.ts'

export function ramStorage({
  clock,
  random,
}: {
  readonly clock: Clock
  readonly random: Random
}): Storage<LogRecord> {
  // The peer compacts the log in its memory according to this size.
  let bytes = 0
  const sizeOf = (records: readonly LogRecord[]): number =>
    records.reduce((sum, record) => sum + logRecords.encode(record).length, 0)
  return {
    open: () => {
      const start = { incarnation: Math.floor(clock.wallMs()), run: random.id() }
      return Promise.resolve({ ...start, storageId: random.id(), earlier: [], records: [] })
    },
    append: (batch, done) => {
      bytes += sizeOf(batch)
      queueMicrotask(() => done())
    },
    compact: (records, done) => {
      bytes = sizeOf(records)
      queueMicrotask(() => done())
    },
    bytes: () => bytes,
    close: () => Promise.resolve(),
  }
}
