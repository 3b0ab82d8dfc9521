/**
 * How several reports about one election are stored, so that none hides another.
 *
 * A side election has one leader, and a session can enter it only once. So a replica joins all its reports in one piece
 * of metadata, and if another replica has the first place, it also takes the next free one. It keeps waiting for the
 * earlier places and moves up, so a reader can stop at the first vacancy. Earlier releases read the first report of the
 * first place.
 */
import type { Backend, Guarantee, Metadata } from '../../contract/backend.ts'
import { createElection, type Election } from '../election.ts'
import { failureReportOf, slowSlotOf, type FailureReport } from './failure-report.ts'

/** The keys of a replica's first report have no prefix. This many fit into the 4096 bytes that backends keep. */
const PREFIXES = ['', 'mandate.2.', 'mandate.3.', 'mandate.4.']

/** What the leader of one place reports. */
export interface PlacedReports {
  readonly failures: readonly FailureReport[]
  readonly slowSlots: readonly number[]
}

/** Takes the reports oldest first. Abandoned work may pile up, so it comes after other failures, and once per name. */
export function joinReports(reports: readonly Metadata[]): Metadata {
  const distinct = new Map<string, Metadata>()
  for (const report of reports) distinct.getOrInsert(JSON.stringify({ ...report, failingSince: '' }), report)
  const chosen = [...distinct.values()].sort((a, b) => rankOf(a) - rankOf(b))
  return Object.fromEntries(
    PREFIXES.flatMap((prefix, at) =>
      Object.entries(chosen[at] ?? {}).map(([key, value]) => [prefix + key, value]),
    ),
  )
}

function rankOf(metadata: Metadata): number {
  const kind = failureReportOf({ id: '', metadata })?.kind
  return kind === undefined ? 2 : Number(kind === 'abandoned')
}

export function reportsOf({
  id,
  metadata,
}: {
  readonly id: string
  readonly metadata: Metadata
}): PlacedReports {
  const entries = Object.entries(metadata)
  const reports = PREFIXES.map((prefix) =>
    Object.fromEntries(
      entries.flatMap(([key, value]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [])),
    ),
  )
  return {
    failures: reports.flatMap((report) => failureReportOf({ id, metadata: report }) ?? []),
    slowSlots: reports.flatMap((report) => slowSlotOf(report) ?? []),
  }
}

/**
 * Whether a replica with the reports `own` needs another place, if the holder of this one reports `shown`. Failing work
 * and a failing health check concern the election as a whole, so one replica speaks for all.
 */
export function needsOwnPlace(own: Metadata, shown: Metadata): boolean {
  const { failures, slowSlots } = reportsOf({ id: '', metadata: own })
  if (slowSlots.length > 0 || !failures.every(speaksForAll)) return true
  return !reportsOf({ id: '', metadata: shown }).failures.some(speaksForAll)
}

export function speaksForAll({ kind }: { readonly kind: string }): boolean {
  return kind === 'failing' || kind === 'unhealthy'
}

/**
 * Reads the side election `name` with one request, which works on every backend. Kubernetes keeps naming a replica that
 * was killed, so there the caller must confirm that it is alive.
 *
 * Resolves with undefined if there is no report, and also if the side election cannot be read: a Role may not list it,
 * the name may be too long, and a store of the user's own may refuse it with any error.
 * @throws CANCELLED
 */
export async function readPlace(
  backend: Backend<Guarantee>,
  name: string,
  signal: AbortSignal,
): Promise<PlacedReports | undefined> {
  let side: Election<Guarantee> | undefined
  try {
    side = createElection({ name, backend, logger: false })
    const state = await side.current({ signal })
    if (state.type !== 'led') return undefined
    const found = reportsOf(state.leader)
    return found.failures.length + found.slowSlots.length === 0 ? undefined : found
  } catch (error) {
    if (signal.aborted) throw error
    return undefined
  } finally {
    await side?.close()
  }
}
