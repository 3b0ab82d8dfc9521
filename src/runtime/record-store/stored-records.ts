import { isDeepStrictEqual } from 'node:util'
import { fieldsOf, jsonIn } from '../../clients/foreign-data.ts'
import { MandateError } from '../../errors.ts'
import type { BackendEnv } from '../../contract/backend.ts'
import type { LeaseRecord, LeaseSeen, LeaseStore, LeaseWrite } from './lease-store.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { isRecord } from '../../input/values.ts'

interface Call {
  /** Aborts when the answer is not needed any more. Pass it on if your client takes a signal. */
  readonly signal: AbortSignal
}

/**
 * A store with compare-and-swap, which keeps one string per election.
 *
 * The condition compares versions. Each write needs a new one, even after a deletion. Use the store's own version, such
 * as an ETag, or the text itself, because no two writes have the same text.
 *
 * Throw what your client throws. The request is then checked and retried. Throw a `MandateError`, such as `FORBIDDEN`,
 * if retrying cannot help.
 */
export interface RecordStore<Version extends string | number = string> {
  /** The scope within which tokens are comparable. Use a name for the data that is the same in every process. */
  readonly scope: string
  /** Resolves with the newest text, or with null if there is none. Never read from a replica that may lag. */
  read(name: string, o: Call): Promise<{ readonly text: string; readonly version: Version } | null>
  /**
   * Stores `text` if the current version is `expected`, or if there is no text and `expected` is null. Check and write
   * must be one atomic step. Resolves with the new version, or with null if the condition failed.
   */
  write(name: string, text: string, expected: Version | null, o: Call): Promise<Version | null>
  /**
   * Calls `changed` when the watch has begun and after each change, until `signal` aborts. If the watch ends earlier,
   * this method is called again. Without this method candidates poll, and a handover takes longer.
   */
  watch?(name: string, changed: () => void, o: Call): Promise<unknown>
}

/** The JSON content of a stored string. */
interface StoredRecord extends LeaseRecord {
  /** A decimal string. */
  readonly token: string
  /** A random id that makes every write differ, because candidates take over a record that has stopped changing. */
  readonly write: string
}

/** What a write needs to know about the record that it replaces. It is encoded in the `LeaseStore`'s version. */
interface Replaced {
  readonly version: string | number | null
  readonly transitions: number
  readonly token: string
}

const REPEATED = 'the write was repeated, or write() of the store does not return the new version'

/** Stores election records as strings, and generates the tokens, which such a store does not provide. */
export class StoredRecords<Version extends string | number> implements LeaseStore<string> {
  readonly scope: string
  readonly watch?: NonNullable<LeaseStore<string>['watch']>
  readonly #store: RecordStore<Version>
  readonly #env: BackendEnv
  /** The newest leadership of each election that this process has read. */
  readonly #newest = new Map<string, { readonly record: LeaseRecord; readonly token: bigint }>()

  constructor(store: RecordStore<Version>, env: BackendEnv) {
    this.scope = store.scope
    this.#store = store
    this.#env = env
    if (store.watch === undefined) return
    this.watch = async (name, _from, changed, o) => {
      // A client may keep waiting for an unreachable server even after the signal has aborted.
      await settledOrAborted(Promise.resolve(store.watch?.(name, () => changed(), o)), o.signal)
      throw new Error('the watch ended')
    }
  }

  async read(name: string, o: Call): Promise<LeaseSeen<string>> {
    const found = await this.#store.read(name, o)
    if (found) {
      const { token, write: _, ...record } = parsed(name, found.text)
      return this.#seen(name, record, BigInt(token), found.version)
    }
    // If the record was deleted by hand, its leader is still active, so candidates wait for the rest of its lease.
    const { record, token } = this.#newest.get(name) ?? { record: null, token: 0n }
    const held = record?.holder === '' ? null : record
    return { record: held, token, version: replaced(null, held, token) }
  }

  async write(name: string, next: LeaseRecord, expect: string, o: Call): Promise<LeaseWrite<string>> {
    const { version, transitions, token: last } = JSON.parse(expect) as Replaced
    const token = next.transitions === transitions ? BigInt(last) : this.#newToken(name)
    const stored: StoredRecord = { ...next, token: token.toString(), write: this.#env.random.id() }
    const expected = version as Version | null
    const written = await this.#store.write(name, JSON.stringify(stored), expected, o)
    // These results need a read to confirm them: `rowCount && text` is 0 for a failed condition, and a client's result
    // object is truthy either way.
    const isUnclear = written === 0 || (typeof written === 'object' && written !== null)
    const isVersion = isUnclear ? await this.#hasVersion(name, stored, written, o) : Boolean(written)
    if (written === null || !isVersion) return this.#refused(name, stored, o)
    if (written === version) throw unchanged(name)
    return { is: 'applied', ...this.#seen(name, next, token, written) }
  }

  /**
   * Clients and stores retry a request whose reply was lost, and the condition then fails because the first attempt
   * took effect. Such a write counts as unconfirmed, because a failover may still lose it.
   */
  async #refused(name: string, { write }: StoredRecord, o: Call): Promise<LeaseWrite<string>> {
    const found = await this.#store.read(name, o)
    const isOurs = found && parsed(name, found.text).write === write
    return isOurs ? { is: 'unknown', error: new Error(REPEATED) } : { is: 'conflict' }
  }

  async #hasVersion(name: string, { write }: StoredRecord, version: unknown, o: Call): Promise<boolean> {
    const found = await this.#store.read(name, o)
    if (!found || parsed(name, found.text).write !== write) return false
    if (isDeepStrictEqual(found.version, version)) return true
    if (version === 0) return false
    throw wrongAnswer('write', 'the new version, or null if the condition failed')
  }

  #seen(name: string, record: LeaseRecord, token: bigint, version: Version) {
    if (token >= (this.#newest.get(name)?.token ?? 0n)) this.#newest.set(name, { record, token })
    return { record, token, version: replaced(version, record, token) }
  }

  /** Using the clock keeps tokens increasing even if the record was deleted and the last token is unknown. */
  #newToken(name: string): bigint {
    const next = (this.#newest.get(name)?.token ?? 0n) + 1n
    const clock = BigInt(Math.floor(this.#env.clock.wallMs() * 1000))
    return clock > next ? clock : next
  }
}

function replaced(version: string | number | null, record: LeaseRecord | null, token: bigint): string {
  if (typeof version === 'bigint' || version === undefined)
    throw wrongAnswer('read() and write', 'versions that are strings or numbers')
  const transitions = record?.transitions ?? 0
  return JSON.stringify({ version, transitions, token: token.toString() } satisfies Replaced)
}

/** A user may have edited the text by hand. @throws PROTOCOL_ERROR */
function parsed(name: string, text: string): StoredRecord {
  const stored = fieldsOf(jsonIn(text))
  const { holder, transitions, metadata, token } = stored
  const isLease = typeof holder === 'string' && Number.isInteger(transitions) && isRecord(metadata)
  if (isLease && typeof token === 'string' && /^\d{1,19}$/.test(token))
    return stored as unknown as StoredRecord
  if (typeof text !== 'string')
    throw wrongAnswer('read', '{ text, version } with the text as it was written, or null')
  const reason = `the text of '${name}' is not the record of an election`
  throw new MandateError('PROTOCOL_ERROR', `${reason}: use another name, or delete it`, { reason })
}

function wrongAnswer(method: string, expected: string): MandateError<'INVALID_OPTIONS'> {
  const message = `${method}() of the store must return ${expected}`
  return new MandateError('INVALID_OPTIONS', message, { option: 'store', expected })
}

/**
 * Candidates take over a record whose version stops changing, so a store that reuses a version would allow two leaders.
 */
function unchanged(name: string): MandateError<'PROTOCOL_ERROR'> {
  const reason = `the write of '${name}' returned the previous version`
  return new MandateError('PROTOCOL_ERROR', `${reason}: each write needs a new one`, { reason })
}
