import { MandateError } from '../errors.ts'

/**
 * A warning about the keys of `options` that are not `known`, or undefined if there are none. It is for calls that have
 * always ignored such keys, so that rejecting them would break programs. Values are left out, since they may be secrets.
 */
export function unknownOptions(
  options: object,
  known: readonly string[],
): MandateError<'INVALID_OPTIONS'> | undefined {
  const unknown = Object.keys(options).filter((key) => !known.includes(key))
  const [option] = unknown
  if (option === undefined) return undefined
  const expected = `one of ${known.join(', ')}`
  const message = `ignoring the unknown option ${unknown.join(', ')}; expected ${expected}`
  return new MandateError('INVALID_OPTIONS', message, { option, expected })
}
