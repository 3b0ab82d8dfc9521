/**
 * Warnings for names and paths that look like a mistake. They are not rejected, because running replicas may rely on
 * them.
 */
import { MandateError } from '../errors.ts'

export type Warning = MandateError<'INVALID_OPTIONS'> | undefined

const OTHER_LEADER = 'so other replicas may elect another leader: stop this one, and remove those characters'
const OTHER_FOLDER =
  'so the path without them is another directory: stop this peer, move its data, and remove those characters'
/** Docker's env files keep spaces and quotes, and editors and chat programs add invisible characters. */
const unseen = /^\s|\s$|[\u00ad\u200b\u200e\u200f\u2060\ufeff]/
/** Quotes around the whole text, or a single one at an end. */
const quotes = /^(["'])(.*\1$|(?!.*\1))|^[^"]*"$|^[^']*'$/
const isOdd = (text: string): boolean => unseen.test(text) || quotes.test(text)

/** Warns about characters in a name that its user probably cannot see. */
export function oddName(name: string): Warning {
  return isOdd(name) ? stray('name', name, 'the election name') : undefined
}

/** Like `oddName`, but also warns about spaces next to a slash. */
export function oddPath(option: string, path: string): Warning {
  return isOdd(path) || /\/\s|\s\//.test(path) ? stray(option, path, option) : undefined
}

function stray(option: string, value: string, what: string): Warning {
  const shown = JSON.stringify(value).replaceAll(
    /[\u00a0\u00ad\u200b-\u200f\u2060\ufeff]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  const message = `${what} ${shown} has spaces, quotes or invisible characters, ${option === 'dataDir' ? OTHER_FOLDER : OTHER_LEADER}`
  return new MandateError('INVALID_OPTIONS', message, { option, value })
}

export const oddDataDir = (value = ''): readonly Warning[] => [
  oddPath('dataDir', value),
  shellPath('dataDir', value),
]

/** Warns about a path that needs a shell to expand it. The CLI has its own warning, and passes on absolute paths. */
function shellPath(option: string, value: string): Warning {
  if (!/^(~(\/|$)|\$)/.test(value)) return undefined
  const message = `${option} '${value}' is below the current directory, because only a shell expands ~ and variables: stop this peer, move its data, and write the full path`
  return new MandateError('INVALID_OPTIONS', message, { option, value })
}
