/**
 * Limits the names of an application's locks on a store that never deletes the record of an election, such as Kubernetes.
 * A lock for each order would otherwise fill that store in silence.
 *
 * The names that have been used are listed in a memo, as the ends of their hashes with spaces between them. This is a
 * stored format. A process remembers that list, so only its first use of a name costs any requests.
 */
import type { Backend, Memo } from '../contract/backend.ts'
import { lockNamesElection } from '../lock-contract/stored-names.ts'
import { MEMO_STORED } from '../contract/memo.ts'
import type { HeldLeadership } from '../election/leadership/leadership.ts'
import { MandateError } from '../errors.ts'
import { Limiter } from '../waiting/limiter.ts'

export const NAMES_MAX = 1000
const ENTRY_LENGTH = 12

/** Some backends let only the leader of an election write its memo. */
type Win = (election: string) => Promise<HeldLeadership>

/** The objects of one application on a backend share a list, because their session can enter its election only once. */
const limitsOf = new WeakMap<Backend, Map<string, NameLimit>>()

export class NameLimit {
  readonly #memo: Memo
  readonly #election: string
  readonly #oneAtATime = new Limiter(1)
  /** The entries that callers are waiting for, which one write adds together. */
  readonly #wanted = new Set<string>()
  #listed = new Set<string>()

  /** Undefined if the store deletes the records of free locks. */
  static of(backend: Backend, application: string): NameLimit | undefined {
    const { memo, capabilities } = backend
    if (capabilities.order !== 'race' || capabilities.queuesLocks === true || memo === undefined)
      return undefined
    const limits = limitsOf.getOrInsertComputed(backend, () => new Map())
    return limits.getOrInsertComputed(application, () => new NameLimit(memo, application))
  }

  private constructor(memo: Memo, application: string) {
    this.#memo = memo
    this.#election = lockNamesElection(application)
  }

  /** Resolves once the lock is in the list. @throws LIMIT_EXCEEDED, CANCELLED, and the errors of the store */
  async admit(lockElection: string, win: Win, signal: AbortSignal): Promise<void> {
    const entry = lockElection.slice(-ENTRY_LENGTH)
    if (this.#listed.has(entry)) return
    const list = async (): Promise<void> => {
      if (!this.#listed.has(entry)) await this.#read(signal)
      if (!this.#listed.has(entry) && this.#listed.size < NAMES_MAX) await this.#addWanted(win, signal)
      if (!this.#listed.has(entry)) throw tooManyNames(this.#election)
    }
    this.#wanted.add(entry)
    await this.#oneAtATime.run(list, { signal }).finally(() => this.#wanted.delete(entry))
  }

  async #read(signal: AbortSignal): Promise<string | null> {
    const text = await this.#memo.read(this.#election, { signal })
    this.#listed = new Set(text?.split(' '))
    return text
  }

  async #addWanted(win: Win, signal: AbortSignal): Promise<void> {
    const leadership = await win(this.#election)
    try {
      const from = await this.#read(signal)
      const entries = [...this.#listed.union(this.#wanted)].slice(0, NAMES_MAX)
      const change = { from, to: entries.join(' '), token: leadership.token }
      const isStored = (await this.#memo.write(this.#election, change, { signal })) === MEMO_STORED
      if (!isStored && (await this.#read(signal)) !== change.to)
        throw new MandateError(
          'BACKEND_UNAVAILABLE',
          `the store did not accept the memo of '${this.#election}'`,
          {},
        )
      this.#listed = new Set(entries)
    } finally {
      await leadership.release()
    }
  }
}

function tooManyNames(election: string): MandateError<'LIMIT_EXCEEDED'> {
  const message =
    `this backend keeps a record for every lock that has ever been taken, and '${election}' lists ${NAMES_MAX} names ` +
    'already. Use a fixed set of names, or take the locks in a database, etcd or ZooKeeper'
  return new MandateError('LIMIT_EXCEEDED', message, {
    limit: 'names of locks',
    value: NAMES_MAX + 1,
    max: NAMES_MAX,
  })
}
