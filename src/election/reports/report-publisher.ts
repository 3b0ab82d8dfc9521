/** Keeps a report of `failure-report.ts` in the store, through outages and refusals. */
import type { Guarantee, Metadata } from '../../contract/backend.ts'
import { failureElectionName, REPORT_PLACES } from '../../contract/failure-names.ts'
import { isMandateError, messageOf } from '../../errors.ts'
import { linkSignals } from '../../waiting/abort.ts'
import { isTransient } from '../../waiting/back-off.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { createElection, type Election } from '../election.ts'
import { needsOwnPlace } from './report-places.ts'
import type { ElectionSettings } from '../options.ts'

/** How soon a report shows a new error, and how soon a lost report is published again. */
const REVIEW_MS = 2000
/** A refusal lasts until somebody changes a permission, so asking again can wait. */
const AFTER_REFUSAL_MS = 60_000

export type Reporter = Pick<
  ElectionSettings,
  'name' | 'backend' | 'exclusivity' | 'leaseMs' | 'candidateId' | 'releaseOnExit' | 'advise'
>

export interface ReportSource {
  read(): Metadata
  /** Aborts when the report gains something that should not wait for the next review. */
  nextAddition?(): AbortSignal
  /** Hears what the store has, after each review. */
  stored?(metadata: Metadata): void
}

export const isSameReport = (one: Metadata, other: Metadata): boolean =>
  JSON.stringify(one) === JSON.stringify(other)

/** Publishes the latest state of `report` until `over` aborts, and resolves when it is withdrawn. Never rejects. */
export async function publishReport(
  reporter: Reporter,
  report: ReportSource,
  over: AbortSignal,
  place = 1,
): Promise<void> {
  while (!over.aborted) {
    let pauseMs = REVIEW_MS
    try {
      await leadSideElection(reporter, report, over, place)
    } catch (error) {
      if (isMandateError(error, 'CLOSED')) return
      // The replica's report of a failing health check may be in the way, and can end at any moment.
      if (!isTransient(error) && !isMandateError(error, 'DUPLICATE_ID')) pauseMs = AFTER_REFUSAL_MS
      // Permissions that list their elections omit the further places, and the first one shows a problem anyway.
      if (place === 1 && (isMandateError(error, 'FORBIDDEN') || isMandateError(error, 'UNAUTHORIZED'))) {
        const missing = `permissions on the election '${failureElectionName(reporter.name)}'`
        const trouble =
          'unhealthySince' in report.read() ? 'health check keeps failing' : 'work keeps failing or is stuck'
        reporter.advise(
          `without ${missing}, \`mandate status\` cannot show that the ${trouble}: ${messageOf(error)}`,
        )
      }
    }
    await pauseAtMost(reporter.backend.env.clock, pauseMs, over)
  }
}

/** Resolves when `over` has aborted or the leadership has ended. The same id and lease share the main election's session. */
async function leadSideElection(
  reporter: Reporter,
  report: ReportSource,
  over: AbortSignal,
  place: number,
): Promise<void> {
  const { name, backend, exclusivity, leaseMs, candidateId, releaseOnExit } = reporter
  const { guarantee, proclaim } = backend.capabilities
  let published = report.read()
  const election = createElection({
    name: failureElectionName(name, place),
    backend,
    exclusivity: guarantee === 'advisory' ? undefined : exclusivity,
    leaseMs,
    releaseOnExit,
    candidate: { id: candidateId, metadata: published },
    logger: false,
  })
  const campaigned = new AbortController()
  const waiting = linkSignals([over, campaigned.signal])
  const publishingBehind = untilHidden(election, reporter, report, waiting.signal).then(async () => {
    if (place < REPORT_PLACES) await publishReport(reporter, report, waiting.signal, place + 1)
  })
  try {
    const leadership = await election.campaign({ signal: over }).finally(() => campaigned.abort())
    const { signal, unlink } = linkSignals([over, leadership.signal])
    while (!signal.aborted) {
      const woken = linkSignals([signal, report.nextAddition?.()])
      const metadata = report.read()
      if (proclaim && !isSameReport(metadata, published)) {
        const answer = await leadership.proclaim(metadata, { signal }).catch(() => 'unknown')
        if (answer === 'done') published = metadata
      }
      report.stored?.(published)
      await pauseAtMost(backend.env.clock, REVIEW_MS, woken.signal)
      woken.unlink()
    }
    unlink()
  } finally {
    await Promise.all([election.close(), publishingBehind])
    waiting.unlink()
  }
}

/** Resolves when another replica leads the side election with a report that hides this one, or when `signal` aborts. */
async function untilHidden(
  election: Pick<Election<Guarantee>, 'current'>,
  { backend, candidateId }: Reporter,
  report: ReportSource,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    await pauseAtMost(backend.env.clock, REVIEW_MS, signal)
    if (signal.aborted) return
    // The campaign reports an outage.
    const state = await election.current({ signal }).catch(() => undefined)
    const rival = state?.type === 'led' && state.leader.id !== candidateId ? state.leader : undefined
    if (rival !== undefined && needsOwnPlace(report.read(), rival.metadata)) return
  }
}
