/**
 * The names of elections that a lock of this process is using as its `exactName`.
 *
 * Such a lock enters on the session that the process's elections share, and a session can enter an election only once. An
 * election that begins to campaign meanwhile would be refused as a duplicate, so it waits until the lock's turn is over.
 * The lock's next turn then finds the election there, and takes a session of its own.
 */
import type { Backend, Guarantee } from '../../contract/backend.ts'
import type { ElectionSettings } from '../options.ts'

interface Loan {
  readonly borrower: ElectionSettings
  readonly returned: Promise<void>
}

const loansOf = new WeakMap<Backend<Guarantee>, Map<string, Loan>>()

const keyOf = ({ candidateId, name }: ElectionSettings): string => `${candidateId}\n${name}`

/** Lends the name to the lock with these settings, until the returned function is called. */
export function lendName(borrower: ElectionSettings): () => void {
  const loans = loansOf.getOrInsertComputed(borrower.backend, () => new Map())
  const { promise: returned, resolve } = Promise.withResolvers<void>()
  loans.set(keyOf(borrower), { borrower, returned })
  return () => {
    loans.delete(keyOf(borrower))
    resolve()
  }
}

/** Undefined unless a lock is using the name of this election. */
export function untilNameReturned(settings: ElectionSettings): Promise<void> | undefined {
  const loan = loansOf.get(settings.backend)?.get(keyOf(settings))
  return loan?.borrower === settings ? undefined : loan?.returned
}
