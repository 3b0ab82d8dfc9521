import { inspect } from 'node:util'
import { textOfError } from '../../errors.ts'

/** The text of an error. A thrown value without a text is printed whole. */
export function readable(error: unknown): string {
  if (typeof error === 'string' && error !== '') return error
  return textOfError(error) ?? inspect(error, { depth: 2, breakLength: Infinity })
}
