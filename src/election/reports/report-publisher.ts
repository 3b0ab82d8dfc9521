/** Keeps a report of `failure-report.ts` in the store, through outages and refusals. */
import type { Metadata } from '../../contract/backend.ts'
import { isMandateError, messageOf } from '../../errors.ts'
import { linkSignals } from '../../waiting/abort.ts'
import { isTransient } from '../../waiting/back-off.ts'
import { pauseAtMost } from '../../waiting/pause.ts'
import { createElection } from '../election.ts'
import { failureElectionName } from './failure-report.ts'
import type { ElectionSettings } from '../options.ts'

/** How soon a report shows a new error, and how soon a lost report is published again. */
const REVIEW_MS = 2000
/** A refusal lasts until somebody changes a permission, so asking again can wait. */
const AFTER_REFUSAL_MS = 60_000

export type Reporter = Pick<
  ElectionSettings,
  'name' | 'backend' | 'exclusivity' | 'leaseMs' | 'candidateId' | 'releaseOnExit' | 'advise'
>

/** Publishes the latest result of `report` until `over` aborts, and resolves when it is withdrawn. Never rejects. */
export async function publishReport(
  reporter: Reporter,
  report: () => Metadata,
  over: AbortSignal,
): Promise<void> {
  while (!over.aborted) {
    let pauseMs = REVIEW_MS
    try {
      await leadSideElection(reporter, report, over)
    } catch (error) {
      if (isMandateError(error, 'CLOSED')) return
      // The replica's report of a failing health check may be in the way, and can end at any moment.
      if (!isTransient(error) && !isMandateError(error, 'DUPLICATE_ID')) pauseMs = AFTER_REFUSAL_MS
      if (isMandateError(error, 'FORBIDDEN') || isMandateError(error, 'UNAUTHORIZED')) {
        const missing = `permissions on the election '${failureElectionName(reporter.name)}'`
        const failing = 'failingSince' in report() ? 'work' : 'health check'
        reporter.advise(
          `without ${missing}, \`mandate status\` cannot show that the ${failing} keeps failing: ${messageOf(error)}`,
        )
      }
    }
    await pauseAtMost(reporter.backend.env.clock, pauseMs, over)
  }
}

/** Resolves when `over` has aborted or the leadership has ended. The same id and lease share the main election's session. */
async function leadSideElection(
  reporter: Reporter,
  report: () => Metadata,
  over: AbortSignal,
): Promise<void> {
  const { name, backend, exclusivity, leaseMs, candidateId, releaseOnExit } = reporter
  const { guarantee, proclaim } = backend.capabilities
  let published = report()
  const election = createElection({
    name: failureElectionName(name),
    backend,
    exclusivity: guarantee === 'advisory' ? undefined : exclusivity,
    leaseMs,
    releaseOnExit,
    candidate: { id: candidateId, metadata: published },
    logger: false,
  })
  try {
    const leadership = await election.campaign({ signal: over })
    const { signal, unlink } = linkSignals([over, leadership.signal])
    while (!signal.aborted) {
      const metadata = report()
      if (proclaim && JSON.stringify(metadata) !== JSON.stringify(published)) {
        const answer = await leadership.proclaim(metadata, { signal }).catch(() => 'unknown')
        if (answer === 'done') published = metadata
      }
      await pauseAtMost(backend.env.clock, REVIEW_MS, signal)
    }
    unlink()
  } finally {
    await election.close()
  }
}
