/**
 * The one redaction for text that leaves the process: in a log, a state, the store or a page. Callbacks and rejected
 * promises get the original error.
 */
import { causesOf, messageOf } from '../errors.ts'
import { hideArguments } from './failed-command.ts'
import { hideQueryValues } from './failed-query.ts'
import { hideApiKeys, hideSecrets } from '../input/secrets.ts'

/** Joins the messages of an error and its causes in the store. */
export const CAUSED_BY = '; caused by: '

/**
 * Puts `***` in place of passwords, keys, the arguments of a failed command and the values of a failed query.
 *
 * Redact a text before you cut or escape it, because secrets are recognized by what surrounds them. If the text comes
 * from an error, pass that as `thrown`, since it may know exactly what its arguments or values were.
 */
export function redact(text: string, thrown?: unknown): string {
  const errors = [thrown, ...causesOf(thrown)]
  const messages = text.split(CAUSED_BY).map((one) => hideArguments(hideQueryValues(one, errors), errors))
  return hideSecrets(hideApiKeys(messages.join(CAUSED_BY)))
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
