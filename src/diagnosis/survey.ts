/** The first step of a reading: the elections of a store, and the peers if it is a cluster. */
import type { Backend, Guarantee } from '../contract/backend.ts'
import { createElection } from '../election/election.ts'
import type { ClusterView } from '../embedded/drivers/embedded/cluster-view.ts'
import { reportOf, type StatusReport } from './cluster-report.ts'
import type { ElectionReport } from './election-reports.ts'
import { leaderJson } from './leader-json.ts'
import { listedElections, listOfCluster, type ListedElections } from './listed-elections.ts'
import { hasStatus, requestTimeoutOf, silence } from './reading.ts'

export interface Survey extends ListedElections {
  /** What the peers of an embedded cluster have answered. */
  readonly peers?: { readonly view: ClusterView; readonly report: StatusReport }
  /** Why the store has given no answer. */
  readonly outage?: unknown
}

/**
 * Without a name, the list is empty unless the store can list its elections. `servers` names them in a message.
 * @throws if the store refuses the request
 */
export async function surveyOf(
  backend: Backend<Guarantee>,
  name: string | undefined,
  servers?: string,
): Promise<Survey> {
  if (hasStatus(backend)) {
    // An application on a database need not load the peers' transport.
    const { statusOf } = await import('./peer-lists.ts')
    const view = await statusOf(backend, { election: name })
    const report = reportOf(backend, view, name, Date.now())
    return { ...listOfCluster(report, view), peers: { view, report } }
  }
  try {
    return await (backend.listElections === undefined && name !== undefined
      ? singleElection(backend, name)
      : listedElections(backend, name))
  } catch (error) {
    const outage = silence(error, requestTimeoutOf(backend), servers)
    return { ...only(name === undefined ? [] : [bareReport(backend, name, 'unknown')]), outage }
  }
}

async function singleElection(backend: Backend<Guarantee>, name: string): Promise<Survey> {
  const election = createElection({ name, backend, logger: false })
  try {
    const state = await election.current({ signal: AbortSignal.timeout(requestTimeoutOf(backend)) })
    const leader = state.type === 'led' ? leaderJson(state.leader) : null
    return {
      ...only([{ ...bareReport(backend, name, state.type), leader }]),
      ...(state.type === 'unknown' && { outage: state.cause }),
    }
  } finally {
    await election.close()
  }
}

function only(elections: readonly ElectionReport[]): ListedElections {
  return { elections, memos: [], hasMore: false }
}

function bareReport(
  backend: Backend<Guarantee>,
  name: string,
  state: ElectionReport['state'],
): ElectionReport {
  const exclusivity = backend.capabilities.guarantee === 'advisory' ? 'none' : 'time'
  const unknown = { leader: null, heldMs: null, expiresInMs: null, waiting: [], lastReason: null }
  return { name, state, exclusivity, ...unknown }
}
