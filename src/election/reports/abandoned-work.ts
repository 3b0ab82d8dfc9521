/**
 * The report of stuck work disappears with its leadership, as after a forced handover or an outage, although that work
 * still runs beside its successor. So its replica goes on reporting it in a side election, until the work ends or the
 * replica stops.
 */
import { onAbort } from '../../waiting/abort.ts'
import { encodeAbandonedWork, type WorkNames } from './failure-report.ts'
import type { ReportBoard } from './report-board.ts'

export interface AbandonedOptions extends WorkNames {
  /** Ends the report before the board is closed. */
  readonly signal?: AbortSignal
}

/** Reports the work until it has `ended`, and resolves as `board.untilStored()` does. */
export function reportAbandoned(
  board: ReportBoard,
  ended: Promise<unknown>,
  { signal, ...names }: AbandonedOptions = {},
): Promise<void> {
  const over = new AbortController()
  const unlisten = onAbort(signal, () => over.abort())
  void ended.then(() => {
    unlisten()
    over.abort()
  })
  const metadata = encodeAbandonedWork(board.clock.wallMs(), names)
  board.post(() => metadata, over.signal)
  return board.untilStored()
}
