/** Translates the errors of MongoDB and its client. No other file reads their codes or texts. */
import { isError, MandateError, messageOf } from '../../errors.ts'
import type { Problem } from '../../errors/kinds.ts'
import { connectionKind } from '../../errors/system-errors.ts'
import { invalidOption, REDACTED } from '../../input/invalid-option.ts'
import { hideSecrets } from '../../input/secrets.ts'

/** A failure that the server reports inside a successful reply. */
export interface WriteError {
  readonly code: number
  readonly errmsg: string
}

const UNAUTHORIZED = 13
const AUTHENTICATION_FAILED = 18
const ILLEGAL_OPERATION = 20
const NAMESPACE_EXISTS = 48
const INVALID_NAMESPACE = 73
const WRITE_CONFLICT = 112
const NO_SUCH_TRANSACTION = 251
const DUPLICATE_KEY = 11_000
const NOT_PRIMARY = [10_107, 13_435, 13_436]
const STEPPING_DOWN = [91, 189, 11_600, 11_602]

const MEANINGS: readonly (Problem & { readonly codes: readonly number[] })[] = [
  {
    codes: NOT_PRIMARY,
    kind: 'read-only',
    reason:
      'this MongoDB server is not the primary; if that lasts, list all members in the URL, without directConnection',
  },
  { codes: [64, 100, 134], kind: 'unavailable', reason: 'no majority of the replica set confirms writes' },
  {
    codes: STEPPING_DOWN,
    kind: 'unavailable',
    reason: 'MongoDB is shutting down or failing over',
  },
  { codes: [50], kind: 'timeout', reason: 'MongoDB is overloaded or locked, or lacks a majority' },
  { codes: [14_031], kind: 'store-full', reason: 'the disk of MongoDB is full' },
]
const REFUSED: Problem = { kind: 'server-error', reason: 'MongoDB refuses the request' }

export const isDuplicateKey = ({ code }: WriteError): boolean => code === DUPLICATE_KEY

const codeOf = (error: unknown): unknown => Reflect.get(Object(error), 'code')

/** A transaction has written a document that another one holds. */
export const isConflict = (error: unknown): boolean => codeOf(error) === WRITE_CONFLICT

/** The primary has changed or the connection has broken, so the same command may succeed if it is sent again. */
export const isFailover = (error: unknown): boolean =>
  [...NOT_PRIMARY, ...STEPPING_DOWN].some((code) => code === codeOf(error)) ||
  (isError(error) && /Network|PoolCleared/.test(error.name))

/** The server has understood the command, and sending it again will not help. */
export const isRefusal = (error: unknown): boolean =>
  typeof codeOf(error) === 'number' &&
  !MEANINGS.some(({ codes }) => codes.some((code) => code === codeOf(error)))

/** A standalone server refuses the first command of a transaction. The driver may wrap that in advice about retries. */
export const lacksTransactions = (error: unknown): boolean =>
  [error, Reflect.get(Object(error), 'originalError')].some((each) => codeOf(each) === ILLEGAL_OPERATION)

/** After this answer to one of its commands, a transaction cannot commit. */
export const endsTransaction = (error: unknown): boolean =>
  [DUPLICATE_KEY, WRITE_CONFLICT, NO_SUCH_TRANSACTION].some((code) => code === codeOf(error)) ||
  lacksTransactions(error)

/** The driver's `withTransaction()` repeats its function after such an error. */
export function isTransient(error: unknown): boolean {
  const labels: unknown = Reflect.get(Object(error), 'errorLabels')
  return Array.isArray(labels) && labels.includes('TransientTransactionError')
}

/** Before MongoDB 7, creating a collection fails if it exists. */
export function unlessExisting(error: Error): void {
  if (Reflect.get(error, 'code') !== NAMESPACE_EXISTS) throw error
}

export const errorOf = ({ code, errmsg }: WriteError): Error => Object.assign(new Error(errmsg), { code })

/** A client that connects on first use keeps failing with this error if that first attempt has failed. */
export const hasGivenUp = (error: unknown): boolean =>
  isError(error) && error.name === 'MongoTopologyClosedError'

export const refusedUrl = (error: unknown): MandateError =>
  invalidOption('database', REDACTED, `a URL that MongoDB accepts (${hideSecrets(messageOf(error))})`)

export function failureOf(cause: unknown): unknown {
  if (cause instanceof MandateError || !isError(cause)) return cause
  const code: unknown = Reflect.get(cause, 'code')
  // The server quotes the whole command, with the application's metadata.
  const message = messageOf(cause).replace(/ to execute command \{ (\w+: \S+),.*/s, ' to execute { $1 }')
  if (code === INVALID_NAMESPACE || cause.name === 'MongoInvalidArgumentError') return refusedUrl(cause)
  // Atlas's shared tiers use one code for all refusals, so the message has to be checked too.
  if (code === AUTHENTICATION_FAILED || /requires authentication|^bad auth/.test(message)) {
    const text = `MongoDB rejects the credentials, so check the user, the password and authSource: ${message}`
    return new MandateError('UNAUTHORIZED', text, { reason: message }, { cause })
  }
  if (code === UNAUTHORIZED || message.includes('user is not allowed')) {
    const text = `${message}: grant this user the role readWrite on the database`
    return new MandateError('FORBIDDEN', text, { reason: message }, { cause })
  }
  const { kind, reason } =
    typeof code === 'number'
      ? (MEANINGS.find(({ codes }) => codes.includes(code)) ?? REFUSED)
      : { kind: connectionKind(message), reason: 'MongoDB does not answer' }
  return new MandateError('BACKEND_UNAVAILABLE', `${reason}: ${message}`, {}, { kind, cause })
}
