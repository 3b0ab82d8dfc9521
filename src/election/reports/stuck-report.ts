/**
 * How a leader tells other processes that its work does not stop. It still holds the election, so it adds the report to
 * its own metadata, which needs no other permission and disappears with the release. The keys are a stored format.
 */
import type { Metadata } from '../../contract/backend.ts'
import { printable } from '../../input/control-characters.ts'
import { mandateCommand, withFlags } from '../../input/shell-command.ts'

const SINCE = 'mandate.stuckSince'
const REMEDY = 'mandate.stuckRemedy'
const KEY = 'mandate.stuckKey'
const ASKED = 'mandate.stoppingSince'
const KEY_LENGTH_MAX = 100

export interface StuckWork {
  /** When the work was told to stop, in ms since 1970 by its replica's clock. */
  readonly since: number
  /** Whether the store can carry `mandate resign --force` to the leader. If not, its replica has to be restarted. */
  readonly canForce: boolean
  /** The key, if the work belongs to a spread. */
  readonly key?: string | undefined
}

export function encodeStuckWork({ since, canForce, key }: StuckWork): Metadata {
  // Some stores refuse control characters, or half of a surrogate pair.
  const shown =
    key &&
    printable(key)
      .slice(0, KEY_LENGTH_MAX)
      .replaceAll(/\p{Surrogate}/gu, '')
  return {
    [SINCE]: String(Math.round(since)),
    [REMEDY]: canForce ? 'force' : 'restart',
    ...(shown !== undefined && { [KEY]: shown }),
  }
}

/** The report in a leader's metadata, if there is one. */
export function stuckWorkOf({
  [SINCE]: since = '',
  [REMEDY]: remedy,
  [KEY]: key,
}: Metadata): StuckWork | undefined {
  return /^\d{1,15}$/.test(since) ? { since: Number(since), canForce: remedy === 'force', key } : undefined
}

/** When the work was told to stop, in ms since 1970. A lock's holder says so at once, and other leaders when it is stuck. */
export function askedToStopAt(metadata: Metadata): number | undefined {
  const since = metadata[ASKED] ?? ''
  return /^\d{1,15}$/.test(since) ? Number(since) : stuckWorkOf(metadata)?.since
}

/** It names the stuck leadership, because a colleague who runs it after the repair must not depose the successor. */
export function forceCommand(election: string, token: string): string {
  return withFlags(mandateCommand('resign', [election]), ['--force', '--if-token', token])
}
