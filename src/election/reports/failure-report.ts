/**
 * How a replica tells other processes of trouble that the election itself does not show. It campaigns in the side election
 * `NAME.failure-report` with the error in its metadata, so the report disappears with the replica and needs no cleanup.
 * If several replicas fail, one reports and the others wait behind it. The metadata is a stored format.
 * Like any election, it shows in `listElections()`, and uses up a token on `memory()`.
 */
import type { Backend, Guarantee, Metadata } from '../../contract/backend.ts'
import { failureElectionName } from '../../contract/failure-names.ts'
import { lockIn, lockMetadata } from '../../contract/lock-names.ts'
import { hideSecretsOfName, nameInMetadata } from '../../redaction/shown-name.ts'
import { errorInMetadata, hideMetadataSecrets } from '../../redaction/stored-error.ts'
import { createElection, type Election } from '../election.ts'
import type { LeaderOf } from '../observe/leader.ts'

export { failureElectionName } from '../../contract/failure-names.ts'

/** Fewer failures in a row are normal while a connection is being reopened. */
export const FAILURES_MIN = 3
const ERROR_LENGTH_MAX = 300
/** Tells the kinds apart that are stored as failing work, which is how a reader that does not know them shows them. */
const KIND = 'mandate.kind'
const KEY = 'mandate.key'

/** What names some work besides its election. */
export interface WorkNames {
  /** The key, if the work belongs to a spread. */
  readonly key?: string | undefined
  /** These two are present if the work has held a lock. */
  readonly lock?: string | undefined
  readonly application?: string | undefined
}

export interface FailureReport extends WorkNames {
  /**
   * - `failing`: the work keeps failing.
   * - `unhealthy`: nobody leads, and the replica's health check fails.
   * - `loader`: the function that loads the keys of a spread keeps failing, or hangs.
   * - `abandoned`: the work still runs after a forced handover.
   */
  readonly kind: 'failing' | 'unhealthy' | 'loader' | 'abandoned'
  /** The candidate id of the replica. */
  readonly replica: string
  /** Its latest error, without secrets. */
  readonly error: string
  /** When the first of its failures in a row happened, or the forced handover, in ms since 1970 by its own clock. */
  readonly since: number
}

export function encodeFailureReport(
  error: unknown,
  since: number,
  kind: FailureReport['kind'] = 'failing',
): Metadata {
  return {
    [kind === 'unhealthy' ? 'unhealthySince' : 'failingSince']: String(Math.round(since)),
    error: errorInMetadata(error, ERROR_LENGTH_MAX),
    ...(isStoredAsFailing(kind) && { [KIND]: kind }),
  }
}

export function encodeAbandonedWork(since: number, { key, lock, application }: WorkNames): Metadata {
  return {
    ...encodeFailureReport('the work still runs after a forced handover', since, 'abandoned'),
    ...(key !== undefined && { [KEY]: nameInMetadata(key) }),
    ...(lock !== undefined && application !== undefined && lockMetadata('', { application, lock })),
  }
}

function isStoredAsFailing(kind: string | undefined): kind is 'loader' | 'abandoned' {
  return kind === 'loader' || kind === 'abandoned'
}

/** The report in a side election's leader, for example from a listing. Undefined if the leader is no reporter. */
export function failureReportOf(leader: {
  readonly id: string
  readonly metadata: Metadata
}): FailureReport | undefined {
  const { id: replica, metadata } = leader
  const stored = 'unhealthySince' in metadata ? 'unhealthy' : 'failing'
  const { [`${stored}Since`]: since = '', [KIND]: kind, [KEY]: key, error } = metadata
  if (error === undefined || !/^\d{1,15}$/.test(since)) return undefined
  return {
    kind: isStoredAsFailing(kind) ? kind : stored,
    replica,
    error: hideMetadataSecrets(error),
    since: Number(since),
    ...(key !== undefined && { key: hideSecretsOfName(key) }),
    ...lockIn('', metadata),
  }
}

/**
 * Reads the report about `election` with one request, which works on every backend. `leader` is the leader of the side
 * election. Kubernetes keeps naming a replica that was killed, so there the caller must confirm that it is alive.
 *
 * Resolves with undefined if there is no report, and also if the side election cannot be read: a Role may not list it,
 * the name may be too long, and a store of the user's own may refuse it with any error.
 * @throws CANCELLED
 */
export async function readFailureReport(
  backend: Backend<Guarantee>,
  election: string,
  signal: AbortSignal,
): Promise<{ readonly report: FailureReport; readonly leader: LeaderOf<Guarantee> } | undefined> {
  let side: Election<Guarantee> | undefined
  try {
    side = createElection({ name: failureElectionName(election), backend, logger: false })
    const state = await side.current({ signal })
    if (state.type !== 'led') return undefined
    const report = failureReportOf(state.leader)
    return report && { report, leader: state.leader }
  } catch (error) {
    if (signal.aborted) throw error
    return undefined
  } finally {
    await side?.close()
  }
}
