/** The commands of one check. Like those of the backend, they inherit no preference or concern from the client. */
import { randomUUID } from 'node:crypto'
import { fieldsOf, textIn, type Fields } from '../../clients/foreign-data.ts'
import {
  endsTransaction,
  errorOf,
  failureOf,
  isFailover,
  type WriteError,
} from '../../clients/mongodb/failures.ts'
import { SETTINGS, STORE, type Collections } from '../../clients/mongodb/layout.ts'
import type { MarkDocument } from '../../clients/mongodb/marks.ts'
import type { Fence } from '../guard.ts'
import type { DriverSession } from './session.ts'

interface Reply {
  readonly n?: number
  readonly cursor?: { readonly firstBatch: readonly Fields[] }
  /** A standalone server has none. */
  readonly operationTime?: object
  readonly writeErrors?: readonly WriteError[]
  readonly writeConcernError?: WriteError
}

export interface Db {
  command(command: object, options: object): Promise<Reply>
}

export interface Elections {
  /** Undefined if the store is missing. */
  readonly scope: string | undefined
  /** By name. */
  readonly rows: ReadonlyMap<unknown, Fields>
}

type NewMark = Pick<MarkDocument, '_id' | 'token'>

/** The server's limit for a command. Without a majority, it would otherwise wait for ever. */
const TIMEOUT_MS = 10_000
/** How often a command outside the transaction is sent. The driver waits for a new primary before each attempt. */
const ATTEMPTS = 3

export const newMark = ({ election, token }: Fence): NewMark => ({
  _id: { election, id: randomUUID() },
  token: Number(token),
})

export class GuardRequests {
  readonly #db: Db
  readonly #collections: Collections
  readonly #session: DriverSession

  constructor(db: Db, collections: Collections, session: DriverSession) {
    this.#db = db
    this.#collections = collections
    this.#session = session
  }

  /** Resolves with the cluster's time of the write, once a majority has it. */
  async storeMarks(marks: readonly NewMark[]): Promise<object | undefined> {
    const lsid = { $literal: this.#session.id }
    // An insert could not read the server's clock, and could not be repeated.
    const updates = marks.map(({ _id, token }) => ({
      q: { _id },
      u: [{ $set: { token, lsid, at: '$$NOW' } }],
      upsert: true,
    }))
    const writeConcern = { w: 'majority', wtimeout: TIMEOUT_MS }
    return (await this.#outside({ update: this.#collections.sessions, updates, writeConcern })).operationTime
  }

  /**
   * The read must show every win that precedes the marks. A router could send it to a deposed primary that lacks one, so
   * it asks for a state that is no older than `afterClusterTime`.
   */
  async readElections(fences: readonly Fence[], afterClusterTime: object | undefined): Promise<Elections> {
    const names = [STORE._id, ...fences.map(({ election }) => election)]
    const { cursor } = await this.#outside({
      find: this.#collections.elections,
      filter: { _id: { $in: names } },
      projection: { token: 1, scope: 1, isAbandoned: 1 },
      batchSize: names.length + 1,
      readConcern: { level: 'local', ...(afterClusterTime && { afterClusterTime }) },
    })
    const rows = new Map(cursor?.firstBatch.map((row) => [row['_id'], row]))
    return { scope: textIn(fieldsOf(rows.get(STORE._id)), 'scope'), rows }
  }

  /** Deletes the marks inside the transaction, which holds them from then on. Resolves with how many it has found. */
  async takeMarks(marks: readonly NewMark[]): Promise<number | undefined> {
    return (await this.#send(this.#deleting(marks), this.#session)).n
  }

  deleteMarks(marks: readonly NewMark[]): Promise<unknown> {
    return this.#send({ ...this.#deleting(marks), writeConcern: { w: 1 } })
  }

  /**
   * Makes the server abort the transaction, by inserting a document twice. After the driver's `abortTransaction()`, the
   * session's further writes would succeed, outside of any transaction. Resolves with whether the server has confirmed
   * the abort, and never rejects.
   */
  async spoilTransaction(): Promise<boolean> {
    // If the transaction has ended by then, the document is stored, and swept like any old mark.
    const document = { _id: { election: '', id: randomUUID() }, at: new Date() }
    const insert = { insert: this.#collections.sessions, documents: [document, document] }
    return this.#send(insert, this.#session).then(() => false, endsTransaction)
  }

  #deleting(marks: readonly NewMark[]): object {
    return { delete: this.#collections.sessions, deletes: marks.map(({ _id }) => ({ q: { _id }, limit: 1 })) }
  }

  /** After a failover, the driver repeats a transaction only for the errors of that transaction's own commands. */
  async #outside(command: object): Promise<Reply> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#send(command)
      } catch (error) {
        if (attempt === ATTEMPTS || !isFailover(error)) throw failureOf(error)
      }
    }
  }

  async #send(command: object, session?: DriverSession): Promise<Reply> {
    const options = { ...SETTINGS, ...(session && { session }) }
    const reply = await this.#db.command({ ...command, maxTimeMS: TIMEOUT_MS }, options)
    const error = reply.writeConcernError ?? reply.writeErrors?.[0]
    if (error !== undefined) throw errorOf(error)
    return reply
  }
}
