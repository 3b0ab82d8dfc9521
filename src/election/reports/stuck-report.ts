/**
 * How a leader tells other processes that its work does not stop. It still holds the election, so it adds the report to
 * its own metadata, which needs no other permission and disappears with the release. The keys are a stored format.
 */
import type { Metadata } from '../../contract/backend.ts'
import { mandateCommand, withFlags } from '../../input/shell-command.ts'
import { hideSecretsOfName, nameInMetadata } from '../../redaction/shown-name.ts'

const SINCE = 'mandate.stuckSince'
const REMEDY = 'mandate.stuckRemedy'
const KEY = 'mandate.stuckKey'
const IS_COMMAND = 'mandate.stuckCommand'
const ASKED = 'mandate.stoppingSince'

export interface StuckWork {
  /** When the work was told to stop, in ms since 1970 by its replica's clock. */
  readonly since: number
  /** Whether the store can carry `mandate resign --force` to the leader. If not, its replica has to be killed. */
  readonly canForce: boolean
  /** The key, if the work belongs to a spread. */
  readonly key?: string | undefined
  /** Whether the work is the command of `mandate run`, which a forced handover kills. Other work keeps running. */
  readonly isCommand?: boolean | undefined
}

export function encodeStuckWork({ since, canForce, key, isCommand }: StuckWork): Metadata {
  return {
    [SINCE]: String(Math.round(since)),
    [REMEDY]: canForce ? 'force' : 'restart',
    ...(key !== undefined && { [KEY]: nameInMetadata(key) }),
    ...(isCommand === true && { [IS_COMMAND]: 'true' }),
  }
}

/** The report in a leader's metadata, if there is one. */
export function stuckWorkOf({
  [SINCE]: since = '',
  [REMEDY]: remedy,
  [KEY]: key,
  [IS_COMMAND]: isCommand,
}: Metadata): StuckWork | undefined {
  if (!/^\d{1,15}$/.test(since)) return undefined
  return {
    since: Number(since),
    canForce: remedy === 'force',
    key: key && hideSecretsOfName(key),
    ...(isCommand === 'true' && { isCommand: true }),
  }
}

/** The metadata of a lock's holder or a crontab's command that was told to stop at `since`, and is not stuck yet. */
export function encodeStopping(since: number): Metadata {
  return { [ASKED]: String(Math.round(since)) }
}

/** When the work was told to stop, in ms since 1970. Most leaders say so only once it is stuck. */
export function askedToStopAt(metadata: Metadata): number | undefined {
  const since = metadata[ASKED] ?? ''
  return /^\d{1,15}$/.test(since) ? Number(since) : stuckWorkOf(metadata)?.since
}

/** It names the stuck leadership, because a colleague who runs it after the repair must not depose the successor. */
export function forceCommand(election: string, token: string): string {
  return withFlags(mandateCommand('resign', [election]), ['--force', '--if-token', token])
}
