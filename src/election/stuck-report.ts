/**
 * How a leader tells other processes that its work does not stop. It still holds the election, so it adds the report to
 * its own metadata, which needs no other permission and disappears with the release. The keys are a stored format.
 */
import type { BackendCapabilities, Guarantee, Metadata } from '../contract/backend.ts'
import { printable } from '../input/control-characters.ts'
import { mandateCommand, withFlags } from '../input/shell-command.ts'

const SINCE = 'mandate.stuckSince'
const KEY = 'mandate.stuckKey'
const KEY_LENGTH_MAX = 100

export interface StuckWork {
  /** When the work was told to stop, in ms since 1970 by its replica's clock. */
  readonly since: number
  /** The key, if the work belongs to a spread. */
  readonly key?: string | undefined
}

export function encodeStuckWork({ since, key }: StuckWork): Metadata {
  // Some stores refuse control characters, or half of a surrogate pair.
  const shown =
    key &&
    printable(key)
      .slice(0, KEY_LENGTH_MAX)
      .replaceAll(/\p{Surrogate}/gu, '')
  return { [SINCE]: String(Math.round(since)), ...(shown !== undefined && { [KEY]: shown }) }
}

/** The report in a leader's metadata, if there is one. */
export function stuckWorkOf({ [SINCE]: since = '', [KEY]: key }: Metadata): StuckWork | undefined {
  return /^\d{1,15}$/.test(since) ? { since: Number(since), key } : undefined
}

/** What an operator can do about stuck work, as the end of a sentence. */
export function stuckRemedy(
  election: string,
  replica: string,
  { operatorRequests }: Pick<BackendCapabilities<Guarantee>, 'operatorRequests'>,
): string {
  return operatorRequests === true
    ? `run \`${withFlags(mandateCommand('resign', [election]), ['--force'])}\``
    : `restart the replica '${replica}'`
}
