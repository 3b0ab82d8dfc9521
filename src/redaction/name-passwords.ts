/**
 * Hides the password of a URL in a key or in a lock's name. In a message, a space or a quote ends a URL, and digits after
 * a colon are a port. A name has no such clues, so everything that `new URL()` could take for a password is hidden here,
 * and so is a password with an unescaped `/`, `?` or `#`. The price is that `https://host:8080/@ada` loses its port too.
 */
import { hidden } from '../input/secrets.ts'

/** The schemes of the web may be followed by any number of slashes or backslashes. */
const UP_TO_PASSWORD = String.raw`((?:\b(?:https?|wss?|ftp):[/\\]*(?![/\\])|://)[^/?#:]*:)`
/** The password ends at the last `@` before the host. */
const LOGIN = new RegExp(`${UP_TO_PASSWORD}([^@]*(?:@[^/?#]*)?)@`, 'gi')
const CUT_OFF_LOGIN = new RegExp(`${UP_TO_PASSWORD}[^/?#@]+$`, 'i')
/** The parser of URLs drops these, wherever they are. */
const IGNORED = /[\t\n\r]/g

export function hidePasswords(name: string): string {
  const [start, rest] = splitAfterLogins(name)
  const plain = start.replaceAll(IGNORED, '')
  const shown = plain.replaceAll(LOGIN, `$1${hidden}@`)
  return shown === plain ? name : shown + rest
}

/** For a name that may have been cut off before the `@`. */
export function hideLastPassword(name: string): string {
  return name.replace(CUT_OFF_LOGIN, `$1${hidden}`)
}

/** Hides the passwords of `name` in a text that may quote it, such as the error of a key's work. */
export function hidePasswordsOf(name: string, text: string): string {
  const logins = splitAfterLogins(name)[0].matchAll(LOGIN)
  return logins.reduce((shown, [, , password]) => shown.replaceAll(`:${password}@`, `:${hidden}@`), text)
}

/** Without this, each colon after the last `@` would start a search through the rest of a long name. */
function splitAfterLogins(name: string): [string, string] {
  const end = name.lastIndexOf('@') + 1
  return [name.slice(0, end), name.slice(end)]
}
