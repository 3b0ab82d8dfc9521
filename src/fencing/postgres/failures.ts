/** Reads the errors of PostgreSQL's clients, however an ORM has wrapped them. */
import { fieldsOf } from '../../clients/foreign-data.ts'

/** The server's codes for a signal and for the idle limit, followed by those of Node.js, Postgres.js and Prisma. */
const CLOSED_CODES = /^(57P01|25P03|ECONNRESET|EPIPE|CONNECTION_CLOSED|P1017)$/
/** `pg` and TypeORM give these errors no code, and PgBouncer gives all of its errors the same one. */
const CLOSED_WORDS = [
  'Connection terminated unexpectedly',
  'connection error and is not queryable',
  'Query runner already released',
  'query runner was already released',
  'server conn crashed',
]

/** Sequelize wraps the driver's error in `parent`, Prisma in `meta`, and other libraries in `cause`. */
function layersOf(error: unknown): readonly Readonly<Record<string, unknown>>[] {
  const { parent, cause, meta } = fieldsOf(error)
  const ofAdapter = fieldsOf(fieldsOf(meta)['driverAdapterError'])['cause']
  return [error, parent, cause, meta, ofAdapter].map(fieldsOf)
}

/** The driver's error, if it has this SQLSTATE. */
export function driverError(error: unknown, sqlState: string): { readonly detail?: unknown } | undefined {
  return layersOf(error).find(({ code }) => code === sqlState)
}

/** Whether the server has closed the connection of a transaction. */
export function isClosedConnection(error: unknown): boolean {
  return layersOf(error).some(
    ({ code, message }) =>
      CLOSED_CODES.test(String(code)) || CLOSED_WORDS.some((words) => String(message).includes(words)),
  )
}
