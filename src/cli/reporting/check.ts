import { isMandateError, kindOf } from '../../errors.ts'
import { fixOf } from './advice.ts'
import { readable } from '../../redaction/error-text.ts'

/** The result of one check. */
export interface Check {
  readonly name: string
  readonly ok: boolean
  readonly found: string
  /** Null if nothing has to be done. */
  readonly fix: string | null
}

export const good = (name: string, found: string): Check => ({ name, ok: true, found, fix: null })
export const bad = (name: string, found: string, fix: string): Check => ({ name, ok: false, found, fix })

/** Returns a failed check that shows the error's innermost Mandate cause. */
export function failed(name: string, error: unknown, fix = fixOf(error)): Check {
  let cause = error
  while (cause instanceof Error && isMandateError(cause.cause)) cause = cause.cause
  const found = readable(cause)
  // An error from a user's module is shown together with its cause.
  const foreign = kindOf(cause) === 'backend-module' ? (cause as Error).cause : undefined
  return {
    name,
    ok: false,
    found: foreign === undefined ? found : `${found} (${readable(foreign)})`,
    fix: fix ?? null,
  }
}
