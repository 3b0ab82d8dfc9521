/**
 * A forced handover releases the election, and with it the report of stuck work, although that work still runs beside its
 * successor. So its replica goes on reporting it in a side election, until the work ends or the replica stops.
 */
import { onAbort } from '../../waiting/abort.ts'
import type { RunGroup } from '../work/run-group.ts'
import { encodeAbandonedWork, type WorkNames } from './failure-report.ts'
import type { ReportBoard } from './report-board.ts'

export interface AbandonedOptions extends WorkNames {
  /** Resolves when the work has ended. @default when all of `runs` have */
  readonly ended?: Promise<unknown>
  /** Ends the report before the board is closed. */
  readonly signal?: AbortSignal
}

/** Call it when the work is over. It sends nothing unless the handover was forced and the work still runs. */
export function reportIfAbandoned(board: ReportBoard, runs: RunGroup, options?: AbandonedOptions): void {
  if (runs.stop.kind === 'forced') reportAbandoned(board, runs, options)
}

/** The same for work that an operator has stopped in another way. */
export function reportAbandoned(
  board: ReportBoard,
  runs: RunGroup,
  { ended, signal, ...names }: AbandonedOptions = {},
): void {
  const over = new AbortController()
  const unlisten = onAbort(signal, () => over.abort())
  void (ended ?? runs.untilEnded()).then(() => {
    unlisten()
    over.abort()
  })
  const metadata = encodeAbandonedWork(runs.settings.env.clock.wallMs(), names)
  board.post(() => metadata, over.signal)
}
