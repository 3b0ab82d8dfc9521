/**
 * The name of a lock or the key of a spread may be a URL with a password, so it passes `redact()` like an error. These
 * functions also shorten it. Two names can look alike afterwards, so never compare, hash or count the results.
 */
import { printable } from '../input/control-characters.ts'
import { redact, redactStart } from './redact.ts'
import { hideMetadataSecrets } from './stored-error.ts'

const LENGTH_MAX = 100

/** The first 100 characters, without secrets. */
export function shownName(name: string): string {
  return cut(redactStart(name, LENGTH_MAX))
}

/** The same for a report in metadata, where some stores refuse control characters. */
export function nameInMetadata(name: string): string {
  return cut(printable(shownName(name)))
}

/** For a name read from metadata. Earlier releases stored a key as it was, and may have cut it off within a password. */
export function hideSecretsOfName(stored: string): string {
  return stored.length < LENGTH_MAX ? redact(stored) : hideMetadataSecrets(stored)
}

/** Some stores refuse half of a surrogate pair. */
function cut(text: string): string {
  return text.slice(0, LENGTH_MAX).toWellFormed()
}
