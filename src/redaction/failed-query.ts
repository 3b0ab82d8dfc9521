/**
 * Hides the values in the error of a failed query, which are often personal data. Libraries write the statement in one
 * of two ways, and the database's own message may quote a value again:
 *
 *     insert into users values ('ann') - Duplicate entry 'ann' for key 'name'      Knex, MikroORM
 *     Failed query: insert into users values ($1)\nparams: ann                     Drizzle
 */
import { hidden } from '../input/secrets.ts'
import { hideLiterals, statementIn, type Span } from './sql-statement.ts'

const PARAMS = '\nparams: '
/** A bulk insert is shortened, because a log cuts long lines and the reason comes last. */
const STATEMENT_LENGTH_MAX = 400
/** A text may be redacted again after it was cut, which can leave a part of `***`. */
const cutOff = String.raw`\*{0,3}…(?:; caused by: |$)`
/** A value may hold line breaks, so the list ends only with the text or at a stack frame. */
const listedValues = new RegExp(
  String.raw`(\nparams: )(?!\*\*\*(?!,)|${cutOff}|\n {4}at ).+?(?=\n {4}at |$)`,
  'gs',
)
const quoted = /(['"])(.{1,1000}?)\1/g
/**
 * The places where MySQL and PostgreSQL quote a value, or a part of one. They do not escape it, so it ends only where
 * their sentence goes on.
 */
const valueInReason = new RegExp(
  String.raw`((?:\bentry|\bvalue|:) ['"]|\bnear '|\)=\(|\brow contains \()(?!\*\*\*['")]|${cutOff}).*?` +
    String.raw`(?=['")](?: for | at line | is | already |\.?(?:\n - |\n {4}at |$))|\n {4}at |$)`,
  'gs',
)

/** Keeps the statement and the reason. `errors` are those that the text was made of. */
export function hideQueryValues(text: string, errors: readonly unknown[]): string {
  const queries = errors.map(queryOf)
  const lists = queries.map(({ values }) => values).filter(({ length }) => length > 0)
  const unlisted = lists.reduce((rest, list) => rest.replaceAll(PARAMS + list.join(), PARAMS + hidden), text)
  const shown = text.includes('Failed query: ') ? unlisted.replace(listedValues, `$1${hidden}`) : unlisted
  const known = queries.flatMap(({ statement }) => statement ?? [])
  if (lists.length === 0) return hideStatements(shown, known, false)
  const values = new Set(lists.flat())
  return hideStatements(shown, known, true).replace(quoted, (all, quote: string, value: string) =>
    values.has(value) ? quote + hidden + quote : all,
  )
}

/** What follows a statement is the database's reason. With `isReason`, so is the start of the text. */
function hideStatements(text: string, known: readonly string[], isReason: boolean): string {
  let shown = ''
  let from = 0
  const between = (to: number): string =>
    isReason || from > 0 ? text.slice(from, to).replace(valueInReason, `$1${hidden}`) : text.slice(from, to)
  for (
    let next = knownIn(text, known) ?? statementIn(text);
    next !== undefined;
    next = statementIn(text, from)
  ) {
    const statement = hideLiterals(text.slice(next.start, next.end))
    const isTooLong = statement.length > STATEMENT_LENGTH_MAX && text.startsWith(' - ', next.end)
    shown +=
      between(next.start) + (isTooLong ? `${statement.slice(0, STATEMENT_LENGTH_MAX - 1)}…` : statement)
    from = next.end
  }
  return shown + between(text.length)
}

/** Only the driver knows a statement that is misspelled. */
function knownIn(text: string, statements: readonly string[]): Span | undefined {
  for (const statement of statements) {
    const start = text.indexOf(`${statement} - `)
    if (start !== -1) return { start, end: start + statement.length }
  }
  return undefined
}

/** Drizzle's errors have the values in `params`, and those of mysql2 have the statement in `sql`. */
function queryOf(error: unknown): { readonly values: readonly string[]; readonly statement?: string } {
  try {
    const { params, sql } = error as Readonly<Record<string, unknown>>
    const values = Array.isArray(params) ? params.map((value: unknown) => [value].join()) : []
    return typeof sql === 'string' && sql !== '' ? { values, statement: sql } : { values }
  } catch {
    // Anything can be thrown, including null and objects whose getters throw.
    return { values: [] }
  }
}
