/** Reads the records of a directory, for an engine without a log. */
import { MandateError } from '../../../errors.ts'
import type { Shape } from '../wire/shapes.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { EngineName } from './core.ts'

/** @throws DATA_CORRUPT for a record that this engine did not write */
export function readRecords<Record>(
  records: readonly LogRecord[],
  engine: EngineName,
  shape: Shape<Record>,
): readonly Record[] {
  const own: Record[] = []
  for (const [offset, record] of records.entries()) {
    if (record.type !== 'engine') continue
    try {
      if (record.engine !== engine) throw new Error(`it belongs to the engine ${record.engine}`)
      own.push(shape({ ...record.record }))
    } catch (cause) {
      const reason = `record ${offset} cannot be read by the engine ${engine}: ${String(cause)}`
      throw new MandateError(
        'DATA_CORRUPT',
        `${reason}; give each engine a directory of its own`,
        { file: 'log', offset, reason },
        { cause },
      )
    }
  }
  return own
}
