/**
 * Hides the values in the error of a failed query, which are often personal data. Drizzle writes `Failed query: `, the
 * statement, and then a line with all values. The database's own message, which is the cause, may quote one of them.
 */
import { hidden } from '../input/secrets.ts'

const PARAMS = '\nparams: '
/** A value may hold line breaks, so the list ends only with the text or at a stack frame. */
const listedValues = /(\nparams: )(?!\*\*\*(?!,)|\n {4}at ).+?(?=\n {4}at |$)/gs
const quoted = /(['"])(.{1,1000}?)\1/g

/** Keeps the statement and the reason. `errors` are those that the text was made of. */
export function hideQueryValues(text: string, errors: readonly unknown[]): string {
  const lists = errors.map(valuesOf).filter(({ length }) => length > 0)
  const values = new Set(lists.flat())
  const unlisted = lists.reduce((rest, list) => rest.replaceAll(PARAMS + list.join(), PARAMS + hidden), text)
  const shown = text.includes('Failed query: ') ? unlisted.replace(listedValues, `$1${hidden}`) : unlisted
  if (values.size === 0) return shown
  return shown.replace(quoted, (all, quote: string, value: string) =>
    values.has(value) ? quote + hidden + quote : all,
  )
}

function valuesOf(error: unknown): string[] {
  try {
    const { params } = error as Readonly<Record<string, unknown>>
    return Array.isArray(params) ? params.map((value: unknown) => [value].join()) : []
  } catch {
    // Anything can be thrown, including null and objects whose getters throw.
    return []
  }
}
