/** Formats errors for the terminal: first the cause, then what to do. */
import { causesOf, isMandateError } from '../../errors.ts'
import { printable } from '../../input/control-characters.ts'
import { UsageError } from '../terminal/exit-codes.ts'
import { readable } from '../../redaction/error-text.ts'
import { redact } from '../../redaction/redact.ts'
import { advice, fixOf } from './advice.ts'

const CAUSES_SHOWN = 4

/** Returns the message, its causes and the fix. Only a bug gets a stack trace. */
export function explain(error: unknown): string {
  const message = messageOf(error)
  const lines = [`mandate: ${message}`]
  const causes = causesOf(error)
    .slice(0, CAUSES_SHOWN)
    .map((cause) => printable(redact(readable(cause), error)))
  // A message may end with the text of its cause.
  for (const [index, cause] of causes.entries())
    if (!(causes[index - 1] ?? message).endsWith(`: ${cause}`)) lines.push(`  because: ${cause}`)
  if (isMandateError(error, 'BACKEND_UNAVAILABLE')) {
    for (const { target, reason } of error.details.tried ?? [])
      lines.push(`  ${printable(redact(`${target}: ${reason}`))}`)
  }
  const fix = fixOf(error)
  if (fix !== undefined) lines.push(`  fix: ${fix}`)
  if (!isMandateError(error) && !(error instanceof UsageError) && error instanceof Error) {
    lines.push(...stackOf(error).map(printable), `  fix: ${advice.internal}`)
  }
  return lines.join('\n')
}

/**
 * Only messages about settings, the command line and missing permissions may have several lines. All but the first are
 * indented, so that none looks like a message of its own.
 */
function messageOf(error: unknown): string {
  const text = readable(error)
  const hasLines = isMandateError(error, 'INVALID_OPTIONS') || isMandateError(error, 'FORBIDDEN')
  if (!(error instanceof UsageError) && !hasLines) return printable(text)
  return text
    .split('\n')
    .map((line, index) => (index === 0 || line.startsWith('  ') ? printable(line) : `  ${printable(line)}`))
    .join('\n')
}

/** The lines of the stack without the message. */
function stackOf(error: Error): string[] {
  return redact(error.stack ?? '', error)
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
}
