import type { Backend, Guarantee } from '../contract/backend.ts'
import type { BackendContext } from './backend-kind.ts'
import type { BackendDescription } from './description.ts'
import { createBuiltIn } from './kinds.ts'
import { moduleFrom } from './module.ts'

/**
 * Creates any backend that a configuration file can name. `mandate/url` does not use this, because bundlers cannot
 * follow the import of a user's module.
 * @throws UNSUPPORTED, INVALID_OPTIONS, and whatever the backend's own checks throw
 */
export async function backendFrom(
  description: BackendDescription,
  context: BackendContext,
): Promise<Backend<Guarantee>> {
  return description.type === 'module'
    ? moduleFrom(description, context)
    : createBuiltIn(description, context)
}
