/**
 * Drizzle and Knex repeat a failed statement in their errors, and that of `guard.sql()` has several kB. Its text says
 * nothing about the failure, and would push the reason out of a log line or a record. So the reason takes its place.
 */
import { messageOf } from '../errors.ts'
import { hasCommand } from './failed-command.ts'

/** Patterns for both ends of the statements in `fencing/postgres/statement.ts` and `fencing/mysql/statement.ts`. */
const OPENING = String.raw`(?:DO '<<mandate_check>>|SELECT /\* mandate_check \*/)`
const END = "(?:END mandate_check'|= seen.name LOCK IN SHARE MODE)"
const opening = new RegExp(OPENING)
/** Knex goes on with the reason. So does a record in which an earlier release has cut the statement off. */
const beforeReason = `${END} - |…; caused by: `
const beforeStatement = String.raw`${END}(?=\s*;)`
const failedCheck = new RegExp(
  String.raw`(Failed query: )?${OPENING}[^]*?(?:(${beforeReason})|(${beforeStatement})|${END}(?:\nparams: )?|$)`,
  'g',
)

/** `errors` are those that the text was made of. Drizzle has the reason only in its error's cause. */
export function withoutFenceSql(text: string, errors: readonly unknown[]): string {
  // The arguments of a command such as `psql` are hidden as a whole, and have to be intact to be recognized.
  if (!opening.test(text) || hasCommand(text)) return text
  const messages = errors.map(messageOf)
  const wrapperAt = messages.findLastIndex((message) => opening.test(message))
  const reason = (wrapperAt === -1 ? undefined : messages[wrapperAt + 1]) ?? 'guard.sql() failed'
  return text.replace(failedCheck, (_, label = '', reasonFollows?: string, statementFollows?: string) => {
    // Any statement of the request may have failed, so the check is only abbreviated.
    if (statementFollows) return `${label}guard.sql()`
    return reasonFollows ? '' : reason
  })
}
