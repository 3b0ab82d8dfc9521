import { databaseObject, OUR_KEYS } from '../backends/database.ts'
import { isRecord } from './file-values.ts'

/**
 * Names the keys of `backend` that do not do what they seem to, as when a template lacks a variable.
 * They keep their effect, because running replicas depend on it: another prefix would be another election.
 */
export function backendWarnings(backend: unknown): readonly string[] {
  if (!isRecord(backend)) return []
  const { url, tls, address, endpoints } = backend
  const inUrl = typeof url === 'string' ? databaseObject(url) : undefined
  const warnings = OUR_KEYS.filter(
    (key) => inUrl?.[key] && key in backend && backend[key] !== inUrl[key],
  ).map(
    (key) =>
      `the ${backend[key] === null ? 'empty ' : ''}key '${key}' replaces the ${key} in the URL: keep only one, with the same value on all replicas`,
  )
  const isTlsEmpty = tls === null || (isRecord(tls) && Object.values(tls).every((file) => file === null))
  if (isTlsEmpty && !JSON.stringify([address, endpoints]).includes('https://'))
    warnings.push('tls is empty, so it does not turn TLS on: name its files, or write true or false')
  return warnings
}
