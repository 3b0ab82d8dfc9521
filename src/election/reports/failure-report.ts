/**
 * How a replica tells other processes of trouble that the election itself does not show. It campaigns in the side election
 * `NAME.failure-report` with the error in its metadata, so the report disappears with the replica and needs no cleanup.
 * `report-places.ts` says what happens if there are several reports. The metadata is a stored format.
 * Like any election, it shows in `listElections()`, and uses up a token on `memory()`.
 */
import type { Metadata } from '../../contract/backend.ts'
import { lockIn, lockMetadata } from '../../lock-contract/stored-names.ts'
import { hideSecretsOfName, nameInMetadata } from '../../redaction/shown-name.ts'
import { errorInMetadata, hideMetadataSecrets } from '../../redaction/stored-error.ts'

/** Fewer failures in a row are normal while a connection is being reopened. */
export const FAILURES_MIN = 3
const ERROR_LENGTH_MAX = 300
/** Tells the kinds apart that are stored as failing work, which is how a reader that does not know them shows them. */
const KIND = 'mandate.kind'
const KEY = 'mandate.key'
const ELECTION = 'mandate.election'
const SLOW_SLOT = 'mandate.slowSlot'

/** What names some work besides its election. */
export interface WorkNames {
  /** The key, if the work belongs to a spread. */
  readonly key?: string | undefined
  /** These two are present if the work has held a lock. */
  readonly lock?: string | undefined
  readonly application?: string | undefined
  /** The election of a job. All jobs of one name share a side election, so that a reader needs only one request. */
  readonly election?: string
}

export interface FailureReport extends WorkNames {
  /**
   * - `failing`: the work keeps failing.
   * - `unhealthy`: nobody leads, and the replica's health check fails.
   * - `loader`: the function that loads the keys of a spread keeps failing, or hangs.
   * - `abandoned`: the work still runs without its lease, after it was stuck, or an operator has forced or cancelled it.
   */
  readonly kind: 'failing' | 'unhealthy' | 'loader' | 'abandoned'
  /** The candidate id of the replica. */
  readonly replica: string
  /** Its latest error, without secrets. */
  readonly error: string
  /** When the first of its failures in a row happened, or when the work was abandoned, in ms since 1970 by its own clock. */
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

export function encodeAbandonedWork(since: number, names: WorkNames): Metadata {
  const { key, lock, application, election } = names
  const what = election === undefined ? 'it' : 'its run'
  return {
    ...encodeFailureReport(`the work still runs after ${what} was abandoned`, since, 'abandoned'),
    ...(election !== undefined && { [ELECTION]: election }),
    ...(key !== undefined && { [KEY]: nameInMetadata(key) }),
    ...(lock !== undefined && application !== undefined && lockMetadata('', { application, lock })),
  }
}

/**
 * Says where a spread's stuck key is reported. A reader that cannot list elections finds the slots through the plan, which
 * omits a slot whose last key was removed, and is gone while the last replica stops. Earlier releases ignore this report.
 */
export function encodeSlowSlot(slot: number): Metadata {
  return { [SLOW_SLOT]: String(slot) }
}

export function slowSlotOf({ [SLOW_SLOT]: slot = '' }: Metadata): number | undefined {
  return /^\d{1,3}$/.test(slot) ? Number(slot) : undefined
}

function isStoredAsFailing(kind: string | undefined): kind is 'loader' | 'abandoned' {
  return kind === 'loader' || kind === 'abandoned'
}

/** Decodes one report of the replica `id`. Undefined if the metadata is something else. */
export function failureReportOf(leader: {
  readonly id: string
  readonly metadata: Metadata
}): FailureReport | undefined {
  const { id: replica, metadata } = leader
  const stored = 'unhealthySince' in metadata ? 'unhealthy' : 'failing'
  const { [`${stored}Since`]: since = '', [KIND]: kind, [KEY]: key, [ELECTION]: election, error } = metadata
  if (error === undefined || !/^\d{1,15}$/.test(since)) return undefined
  const held = lockIn('', metadata)
  return {
    kind: isStoredAsFailing(kind) ? kind : stored,
    replica,
    error: hideMetadataSecrets(error),
    since: Number(since),
    ...(key !== undefined && { key: hideSecretsOfName(key) }),
    ...(election !== undefined && { election }),
    ...(held && { ...held, lock: hideSecretsOfName(held.lock) }),
  }
}
