/** The locks that are held at the time of a reading. Only a database or an embedded cluster can list them. */
import type { Backend, Guarantee } from '../contract/backend.ts'
import type { ElectionReport } from '../contract/cluster-report.ts'
import { reportedElection } from '../contract/failure-names.ts'
import { lockIn } from '../lock-contract/stored-names.ts'
import { askedToStopAt, stuckWorkOf } from '../election/reports/stuck-report.ts'
import { LOCK_INFIX } from '../lock-contract/recognition.ts'
import { hideSecretsOfName } from '../redaction/shown-name.ts'
import { requestTimeoutOf } from './reading.ts'
import { reported } from './survey.ts'

/** In a store with more rows, one application's status does not read them all. */
const ROWS_MAX = 2000

/** A lock that is held, as `mandate status --json` lists it. */
export interface StatusLock {
  /** The application, as given to `createMandate`. */
  readonly name: string
  /** The first 100 characters of the lock's name, without secrets. */
  readonly lock: string
  /** Its name in the store, which `mandate resign` takes. */
  readonly election: string
  /** The candidate id of the process that holds it. */
  readonly holder: string
  /** As decimal text. */
  readonly token: string
  /** Since the holder's process won the lock, in ms. Null if the store does not know. */
  readonly heldMs: number | null
  /** When its work was told to stop, in ms since 1970 by the holder's clock. Null if it was not. */
  readonly askedToStopAt: number | null
  /** Whether its work was told to stop more than a lease ago, and still runs. */
  readonly isStuck: boolean
  /** The candidate ids of other processes that wait for it, as far as the store lists them. */
  readonly waiting: readonly string[]
}

/** The longest hold comes first. */
export function heldLocksIn(elections: readonly ElectionReport[]): StatusLock[] {
  const locks = elections.flatMap(({ name: election, state, leader, heldMs, waiting, isHeldBack }) => {
    if (leader === null || state !== 'led' || isHeldBack === true || reportedElection(election) !== undefined)
      return []
    const { id: holder, token, metadata } = leader
    const named = lockIn(election, metadata)
    if (named === undefined) return []
    return {
      name: named.application,
      lock: hideSecretsOfName(named.lock),
      election,
      holder,
      token,
      heldMs,
      askedToStopAt: askedToStopAt(metadata) ?? null,
      isStuck: stuckWorkOf(metadata) !== undefined,
      waiting: waiting.map(({ id }) => id),
    }
  })
  return locks.sort((a, b) => (b.heldMs ?? 0) - (a.heldMs ?? 0))
}

/**
 * The elections of one application's locks, and the reports about them.
 *
 * Only a list of the whole store has the waiters, and the locks with an `exactName`. If that list is too long, the locks
 * are listed by their prefix, which leaves both out.
 * @throws if the store does not answer in time
 */
export async function lockElectionsOf(
  backend: Backend<Guarantee>,
  application: string,
): Promise<readonly ElectionReport[]> {
  const signal = AbortSignal.timeout(requestTimeoutOf(backend))
  let list = await backend.listElections?.({ rowsMax: ROWS_MAX, signal })
  if (list?.hasMore === true)
    list = await backend.listElections?.({ prefix: application + LOCK_INFIX, signal })
  const found =
    list === undefined ? await backend.reportCluster?.({ signal, waitsFor: 'quorum' }) : reported(list)
  return (found?.elections ?? []).filter(
    ({ name, leader }) =>
      lockIn(reportedElection(name) ?? name, leader?.metadata ?? {})?.application === application,
  )
}
