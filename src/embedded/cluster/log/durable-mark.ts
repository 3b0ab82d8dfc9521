/**
 * A file next to the log that records how many of its bytes were acknowledged as durable. A shorter log has been
 * truncated, by a broken disk or by a copy that stopped half-way, and may have forgotten votes.
 *
 * `log-worker.js` writes it after each fsync of the log, without syncing it, so it may be behind the log but never
 * ahead of it.
 *
 *     storage id of the log | space | bytes | spaces | line feed
 */
import { readFileSync } from 'node:fs'
import type { LogContents } from './log-recovery.ts'
import { orUndefined } from '../../../system/or-undefined.ts'

export interface DurableMark {
  /** The storage id of the log that was measured, because another log may have taken its place. */
  readonly storageId: string
  readonly bytes: number
}

export const markPath = (log: string): string => `${log}.size`

/** Undefined if there is no mark, as with logs of earlier versions, or if a crash left it empty. */
export function readMark(log: string): DurableMark | undefined {
  const text = orUndefined(() => readFileSync(markPath(log), 'latin1')) ?? ''
  const [, storageId, bytes] = /^(\S+) (\d+) *\n/.exec(text) ?? []
  return storageId === undefined ? undefined : { storageId, bytes: Number(bytes) }
}

/** The number of acknowledged bytes that are missing at the end of the log. */
export function missingBytes(mark: DurableMark | undefined, { records: [first], end }: LogContents): number {
  if (mark === undefined || (first?.type === 'identity' && first.storageId !== mark.storageId)) return 0
  return Math.max(0, mark.bytes - end)
}
