/**
 * The name of a lock or the key of a spread may be a URL with a password, so it passes `name-passwords.ts`, and then
 * `redact()` like an error. Two names can look alike afterwards, so never compare, hash or count the results.
 */
import { printable } from '../input/control-characters.ts'
import { hideLastPassword, hidePasswords } from './name-passwords.ts'
import { redact, redactStart } from './redact.ts'
import { hideMetadataSecrets } from './stored-error.ts'

const LENGTH_MAX = 100

/** The whole name, without secrets. */
export function redactName(name: string): string {
  return redact(hidePasswords(name))
}

/** The first 100 characters, without secrets. */
export function shownName(name: string): string {
  return cut(redactStart(hidePasswords(name), LENGTH_MAX))
}

/** The same for a report in metadata, where some stores refuse control characters. */
export function nameInMetadata(name: string): string {
  return cut(printable(shownName(name)))
}

/** For a name read from metadata. Earlier releases hid less, and may have cut it off within a password. */
export function hideSecretsOfName(stored: string): string {
  if (stored.length < LENGTH_MAX) return redactName(stored)
  return hideMetadataSecrets(hideLastPassword(hidePasswords(stored)))
}

/** Some stores refuse half of a surrogate pair. */
function cut(text: string): string {
  return text.slice(0, LENGTH_MAX).toWellFormed()
}
