/**
 * The one redaction for text that leaves the process: in a log, a state, the store or a page. Callbacks and rejected
 * promises get the original error.
 */
import { messageOf } from '../errors.ts'
import { hideArguments } from './failed-command.ts'
import { hideQueryValues } from './failed-query.ts'
import { hideUrlKeys } from './failed-request.ts'
import { reasonsOf } from './reasons.ts'
import { hideApiKeys, hideSecrets } from '../input/secrets.ts'

/**
 * Puts `***` in place of passwords, keys, the arguments of a failed command, the values of a failed query, and
 * whatever in a request's URL may be a key. A text that is already redacted stays as it is.
 *
 * Redact a text before you cut or escape it, because secrets are recognized by what surrounds them. If the text comes
 * from an error, pass that as `thrown`, since it may know exactly what its arguments or values were.
 */
export function redact(text: string, thrown?: unknown): string {
  const errors = [thrown, ...reasonsOf(thrown)]
  // A command goes first, because its arguments may hold a statement.
  const withoutData = hideQueryValues(hideArguments(text, errors), errors)
  return hideUrlKeys(hideSecrets(hideApiKeys(withoutData)))
}

export function redactedMessage(thrown: unknown): string {
  return redact(messageOf(thrown), thrown)
}

/**
 * Adds an error and its redacted message to a state. Programs print a state or send it from a health endpoint, and
 * the fields of an error may hold anything, so `error` is not enumerable.
 */
export function withError<const State extends object>(
  state: State,
  error: unknown,
): State & { readonly message: string; readonly error: unknown } {
  const failing = { ...state, message: redactedMessage(error), error }
  return Object.defineProperty(failing, 'error', { enumerable: false })
}
