/** The first step of a reading: the elections of a store, and the peers if it is a cluster. */
import type { Backend, Guarantee } from '../contract/backend.ts'
import type { ClusterState, ElectionReport, ReportedElections } from '../contract/cluster-report.ts'
import type { DataLossWait, ElectionList } from '../contract/election-list.ts'
import { leaderJson } from '../contract/leader-json.ts'
import { createElection } from '../election/election.ts'
import { isMandateError } from '../errors.ts'
import { listElection } from '../jobs/format/names.ts'
import { readable } from '../redaction/error-text.ts'
import { hasHeldBackWinner, isLong } from './lost-data.ts'
import { requestTimeoutOf, silence } from './reading.ts'

export interface Survey extends ReportedElections {
  /** When the survey began, in ms since 1970. */
  readonly readAt: number
  /** Null unless the backend is an embedded cluster, like the next two fields. */
  readonly cluster: ClusterState | null
  readonly engine?: string
  readonly noQuorum?: string | undefined
  /** Present while a database holds every winner back, because it may have lost data. */
  readonly wait?: DataLossWait | undefined
  /** The same wait, if it is longer than the backend's own lease in all. */
  readonly longWait?: DataLossWait | undefined
  /** Why the store has given no answer. */
  readonly outage?: unknown
}

export function emptySurvey(readAt: number): Survey {
  return { readAt, cluster: null, elections: [], memos: [], hasMore: false }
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
  const empty = emptySurvey(Math.floor(backend.env.clock.wallMs()))
  if (backend.reportCluster !== undefined)
    return { ...empty, ...(await backend.reportCluster({ election: name })) }
  const limitMs = requestTimeoutOf(backend)
  const signal = AbortSignal.timeout(limitMs)
  try {
    const list = await backend.listElections?.({ election: name, signal })
    if (list !== undefined) return { ...empty, ...reported(list), ...waitIn(list, backend) }
    return name === undefined ? empty : { ...empty, ...(await singleElection(backend, name, signal)) }
  } catch (error) {
    if (
      name !== undefined &&
      isMandateError(error, 'FORBIDDEN') &&
      (await isApplication(backend, name, signal))
    )
      return { ...empty, elections: [bareReport(backend, name, 'vacant')] }
    const elections = name === undefined ? [] : [bareReport(backend, name, 'unknown')]
    return { ...empty, elections, outage: silence(error, limitMs, servers) }
  }
}

function waitIn({ wait }: ElectionList, backend: Backend<Guarantee>): Pick<Survey, 'wait' | 'longWait'> {
  return wait === undefined ? {} : { wait, longWait: isLong(wait, backend) ? wait : undefined }
}

/** Describes the innermost cause of an outage. */
export function reasonOf(outage: unknown): string {
  let error = outage
  while (error instanceof Error && isMandateError(error.cause)) error = error.cause
  return readable(error)
}

/** The report of an election of which nothing but its state is known. */
export function bareReport(
  backend: Backend<Guarantee>,
  name: string,
  state: ElectionReport['state'],
): ElectionReport {
  const exclusivity = backend.capabilities.guarantee === 'advisory' ? 'none' : 'time'
  const unknown = { leader: null, heldMs: null, expiresInMs: null, waiting: [], lastReason: null }
  return { name, state, exclusivity, ...unknown }
}

export function reported({
  elections,
  tokenScope,
  memos = [],
  hasMore,
  wait,
}: ElectionList): ReportedElections {
  const reports = elections.map((listing): ElectionReport => {
    const { name, leader, exclusivity, heldMs, expiresInMs, waiting } = listing
    return {
      name,
      state: leader === null ? 'vacant' : 'led',
      leader: leader && leaderJson({ ...leader, tokenScope }),
      exclusivity,
      heldMs,
      expiresInMs,
      waiting: waiting.map((id) => ({ id, priority: 0 })),
      lastReason: null,
      ...(hasHeldBackWinner(listing, wait) && { isHeldBack: true }),
    }
  })
  return { elections: reports, memos, hasMore }
}

/** An application holds no election under its bare name, so its role need not allow that name. */
async function isApplication(
  { memo }: Backend<Guarantee>,
  name: string,
  signal: AbortSignal,
): Promise<boolean> {
  const list = await memo?.read(listElection(name), { signal }).catch(() => null)
  return typeof list === 'string'
}

async function singleElection(
  backend: Backend<Guarantee>,
  name: string,
  signal: AbortSignal,
): Promise<Pick<Survey, 'elections' | 'outage'>> {
  const election = createElection({ name, backend, logger: false })
  try {
    const state = await election.current({ signal })
    if (state.type === 'unknown' && isMandateError(state.cause, 'FORBIDDEN')) throw state.cause
    const leader = state.type === 'led' ? leaderJson(state.leader) : null
    return {
      elections: [{ ...bareReport(backend, name, state.type), leader }],
      ...(state.type === 'unknown' && { outage: state.cause }),
    }
  } finally {
    await election.close()
  }
}
