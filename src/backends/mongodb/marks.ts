/** The successor's half of the guard. */
import { ANY_MARK, marksOf, type MarkDocument } from '../../clients/mongodb/marks.ts'
import { MandateError } from '../../errors.ts'
import { BATCH_MAX } from '../database/election-table.ts'
import type { Call, Mark, Marks, RowVersion } from '../database/election-table.ts'
import type { Commands } from './commands.ts'
import { dateOf } from './documents.ts'

/** The server ends a transaction much sooner, so a mark of this age was left behind by one that did not commit. */
const KEPT_US = 600_000_000

const REMEDY =
  'killSessions needs the same user on all replicas, and a client without `serverApi.strict`. Otherwise MongoDB ends a transaction after 60 to 90 s'

interface MongodbMark extends Mark {
  readonly document: MarkDocument
}

/** Matches the marks that a sweep deletes, if it deletes the sessions from before `beforeUs`. */
export const leftOverMarks = (beforeUs: number): object => ({
  ...ANY_MARK,
  at: { $lt: dateOf(beforeUs - KEPT_US) },
})

const formerMarks = ({ name, token }: RowVersion): object => ({
  ...marksOf(name),
  token: { $lt: Number(token) },
})

export class MongodbMarks implements Marks {
  readonly #commands: Commands
  readonly #collection: string

  constructor(commands: Commands, collection: string) {
    this.#commands = commands
    this.#collection = collection
  }

  clear(win: RowVersion, o: Call): Promise<boolean> {
    return this.#commands.deleteUnlessHeld(this.#collection, formerMarks(win), o)
  }

  async list(win: RowVersion, o: Call): Promise<readonly MongodbMark[]> {
    const pipeline = [{ $match: formerMarks(win) }, { $limit: BATCH_MAX }]
    const documents = await this.#commands.aggregate<MarkDocument>(this.#collection, pipeline, o)
    return documents.map((document) => ({ id: document._id.id, token: BigInt(document.token), document }))
  }

  /**
   * A mark stays behind if its transaction is aborted, and the driver then gives that session to other work. So the
   * session is killed only right after the mark has been found held.
   */
  async abort({ document: { _id, lsid } }: MongodbMark, o: Call): Promise<boolean> {
    const remove = (): Promise<boolean> => this.#commands.deleteUnlessHeld(this.#collection, { _id }, o)
    if (await remove()) return false
    const cause = await this.#commands.killSession(lsid, o)
    // The server ignores the session of another user without an error.
    if (await remove()) return cause === undefined
    throw new MandateError('FORBIDDEN', REMEDY, { reason: REMEDY }, { cause })
  }
}
