import type { Backend, Guarantee } from '../../contract/backend.ts'

/** False for an advisory backend. Its leaders have ranks instead. */
export function hasTokens(backend: Backend<Guarantee>): backend is Backend {
  return backend.capabilities.guarantee === 'linearizable'
}
