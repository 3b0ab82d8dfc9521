/** The text of an error as jobs, keys and elections put it into the store, where every reader can see it. */
import { messageOf, textOfError } from '../errors.ts'
import { printable } from '../input/control-characters.ts'
import { withoutFenceSql } from './failed-fence.ts'
import { hidePasswordsOf } from './name-passwords.ts'
import { reasonsOf } from './reasons.ts'
import { redact, redactStart } from './redact.ts'
import { statementIn } from './sql-statement.ts'
import { hideCutOffPassword } from '../input/secrets.ts'

const LENGTH_MAX = 500
const CAUSED_BY = '; caused by: '

/**
 * Returns the message and its causes without secrets, in at most `lengthMax` characters. The longest messages are
 * shortened first, so that a whole SQL statement cannot push out the reason behind it. `thrown` may be an earlier result.
 * `key` is the key whose work has thrown, which the error may quote.
 */
export function storedError(thrown: unknown, lengthMax = LENGTH_MAX, key = ''): string {
  const messages = messagesOf(thrown).flatMap((message) =>
    redactStart(hidePasswordsOf(key, message), lengthMax, thrown).split(CAUSED_BY),
  )
  return fitted(messages, lengthMax)
}

/** The same for metadata, in which some stores refuse control characters. */
export function errorInMetadata(thrown: unknown, lengthMax: number): string {
  return fitted(printable(storedError(thrown, lengthMax)).split(CAUSED_BY), lengthMax)
}

/** For an error read from the store. Earlier releases hid less, and may have cut it off within a password. */
export function hideStoredSecrets(text: string): string {
  return hideCutOffPassword(redact(text))
}

/** The same for an error read from metadata, where line breaks are escaped. */
export function hideMetadataSecrets(text: string): string {
  return hideStoredSecrets(text.replaceAll('\\n', '\n')).replaceAll('\n', '\\n')
}

function messagesOf(thrown: unknown): string[] {
  const reasons = reasonsOf(thrown)
  const shortened = (text: string): string => withoutFenceSql(text, [thrown, ...reasons])
  const messages = [shortened(messageOf(thrown))]
  for (const cause of reasons) {
    const text = typeof cause === 'string' ? cause : textOfError(cause)
    const message = text && shortened(text)
    // Many wrappers repeat the message of their cause.
    if (message !== undefined && !messages.some((outer) => outer.includes(message))) messages.push(message)
  }
  return messages
}

function fitted(messages: readonly string[], lengthMax: number): string {
  // More messages than characters could never fit.
  const parts = messages.slice(0, lengthMax).map(partsOf)
  const joined = (eachMax: number): string =>
    parts.map((message) => message.map((part) => cut(part, eachMax)).join('')).join(CAUSED_BY)
  let eachMax = lengthMax
  while (eachMax > 1 && joined(eachMax).length > lengthMax) eachMax--
  // Some stores refuse half of a surrogate pair.
  return cut(joined(eachMax), lengthMax).replaceAll(/\p{Surrogate}/gu, '')
}

/** Knex has the statement and the reason in one message, so each of them is cut on its own. */
function partsOf(text: string): string[] {
  const end = statementIn(text)?.end ?? 0
  return text.startsWith(' - ', end) ? [text.slice(0, end), text.slice(end)] : [text]
}

function cut(text: string, lengthMax: number): string {
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax - 1)}…`
}
