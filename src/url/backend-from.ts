import type { Backend, Guarantee } from '../contract/backend.ts'
import type { BackendContext } from './backend-kind.ts'
import type { BackendDescription } from './description.ts'
import { createBuiltIn } from './kinds.ts'
import { moduleFrom } from './module.ts'

/**
 * Makes any backend that a configuration file can name. `mandate/url` does not use this, because bundlers cannot follow
 * the import of a user's module.
 * @throws UNSUPPORTED, INVALID_OPTIONS, and what the checks of the backend throw
 */
export async function backendFrom(
  description: BackendDescription,
  context: BackendContext,
): Promise<Backend<Guarantee>> {
  return description.type === 'module'
    ? moduleFrom(description, context)
    : createBuiltIn(description, context)
}
