import { isMandateError } from '../errors.ts'

/** Mandate's code, or else the error's class. A name that is no identifier could hold anything, including a secret. */
export function errorTypeOf(error: unknown): string {
  try {
    if (isMandateError(error)) return error.code
    const { name, constructor } = error as Error
    const type = name === 'Error' ? constructor.name : name
    if (Error.isError(error) && /^[A-Za-z_$][\w$.]{0,63}$/.test(type)) return type
  } catch {
    // Work can throw anything, even a value that cannot be read.
  }
  return '_OTHER'
}
