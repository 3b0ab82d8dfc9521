import type { Guarantee } from './contract/backend.ts'
import { createElection as createCandidate } from './election/election.ts'
import type { Election } from './election/election.ts'
import { failureReporterOf } from './election/reports/failure-reporter.ts'
import type { ElectionOptions } from './election/options.ts'
import { machineDrain } from './system/drain-folder.ts'
import { overdueTurn } from './system/event-loop.ts'

/**
 * Creates a candidate in an election. It does not connect until you call one of its methods.
 * @throws INVALID_NAME, INVALID_OPTIONS, LIMIT_EXCEEDED
 */
export function createElection<G extends Guarantee = 'linearizable'>(
  options: ElectionOptions<G>,
): Election<G> {
  return createCandidate(options, { drain: machineDrain(), overdueTurn, listenerOf: failureReporterOf })
}
