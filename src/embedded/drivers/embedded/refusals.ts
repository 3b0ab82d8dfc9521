/** The errors of embedded clusters that all engines share. */
import type { PeerProblem } from '../../cluster/links/client.ts'
import { MandateError } from '../../../errors.ts'
import { isOutage, type Problem } from '../../../errors/kinds.ts'

export function sessionClosed(): MandateError<'CLOSED'> {
  return new MandateError('CLOSED', 'the session is closed', { what: 'session' })
}

export function silentSession(): MandateError<'CLOSED'> {
  return new MandateError('CLOSED', 'the session expired, because it was not renewed within its lease', {
    what: 'session',
  })
}

/** False if the problem shows that the peer runs: it has other credentials, or has answered with a refusal. */
export function mayBeDown({ kind }: Problem): boolean {
  return isOutage(kind)
}

export function unreachableMessage(tried: readonly PeerProblem[]): string {
  // Sorted, so that the same outage has the same text.
  const reasons = tried
    .map(({ target, reason }) => `${target} (${reason})`)
    .toSorted()
    .join(', ')
  return tried.every(mayBeDown)
    ? `No peer answers: ${reasons}. Start the peers, or check their addresses.`
    : `No peer accepts this process: ${reasons}.`
}
