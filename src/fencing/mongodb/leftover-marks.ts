/**
 * An abort brings back the marks that its transaction has deleted. They are harmless, but cost the next winner a request,
 * and would pile up under a leader that often aborts. The driver does not announce the end of a transaction, so they are
 * deleted when their session ends, or at its next check. Whatever remains is left to the next winner or to the sweep.
 */
import type { DriverSession } from './session.ts'

interface LastCheck {
  readonly transaction: DriverSession['transaction']
  readonly deleteMarks: () => Promise<unknown>
}

const lastChecks = new WeakMap<DriverSession, LastCheck>()

/** Call it at each check. It cleans up after the session's previous check, and arranges the same for this one. */
export function trackMarks(session: DriverSession, deleteMarks: LastCheck['deleteMarks']): void {
  if (lastChecks.has(session)) cleanUp(session)
  else session.once('ended', () => cleanUp(session))
  lastChecks.set(session, { transaction: session.transaction, deleteMarks })
}

function cleanUp(session: DriverSession): void {
  const { transaction, deleteMarks } = lastChecks.get(session)!
  // A failed commit leaves this state too, but that is too rare to be worth a request after every transaction.
  if (transaction?.state !== 'TRANSACTION_COMMITTED') deleteMarks().catch(() => undefined)
}
