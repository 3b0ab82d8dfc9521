import { inspect } from 'node:util'
import { textOfError } from '../../errors.ts'

/** Returns an error's message, or inspects a thrown value that has none. */
export function readable(error: unknown): string {
  if (typeof error === 'string' && error !== '') return error
  return textOfError(error) ?? inspect(error, { depth: 2, breakLength: Infinity })
}
