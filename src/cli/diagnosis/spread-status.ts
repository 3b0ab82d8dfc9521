/** The part of `mandate status` that shows spreads. */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import { table } from '../terminal/table.ts'
import type { StatusReport } from './cluster-report.ts'
import { foldSpreads, spreadsNamed, SPREAD_COLUMNS, spreadRows } from './spread-reports.ts'
import type { SpreadReport } from './spread-reports.ts'

export interface StatusWithSpreads extends StatusReport {
  /** Present if there are any. Their elections are then left out of `elections`. */
  readonly spreads?: readonly SpreadReport[]
}

/** Folds the spreads of a full list. If the user gave a `name` that nobody leads, looks for a spread of that name. */
export async function withSpreads(
  report: StatusReport,
  backend: Backend<Guarantee>,
  name: string | undefined,
): Promise<StatusWithSpreads> {
  if (name === undefined) {
    const { elections, spreads } = foldSpreads(report.elections)
    return spreads.length === 0 ? report : { ...report, elections, spreads }
  }
  if (report.elections[0]?.state !== 'vacant') return report
  const spreads = await spreadsNamed(backend, name)
  return spreads.length === 0 ? report : { ...report, elections: [], spreads }
}

export function spreadTable(spreads: readonly SpreadReport[]): string {
  const head = SPREAD_COLUMNS.map((column) => column.toUpperCase())
  return table(head, spreads.flatMap(spreadRows))
}
