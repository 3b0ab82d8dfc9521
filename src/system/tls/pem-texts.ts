/**
 * Checks a store's `tls` option up front. A mistake in it would otherwise make each connection fail, and look like an
 * outage.
 */
import type { Pem } from './pem.ts'
import { keyPairProblem } from './inspect.ts'

export const PEM_TEXTS =
  'the first three are PEM strings, not paths, and key is that of the first certificate in cert, without a passphrase'

export function hasPemTexts(tls: object): boolean {
  const { ca, cert, key } = tls as Readonly<Record<string, Pem | undefined>>
  if (['caFile', 'certFile', 'keyFile'].some((name) => Reflect.get(tls, name) !== undefined)) return false
  if (![ca, cert, key].flat().every(isPem)) return false
  return !cert || !key || keyPairProblem(cert, key) === undefined
}

function isPem(value: unknown): boolean {
  return typeof value === 'string'
    ? value === '' || value.includes('-----BEGIN')
    : Reflect.get(Object(value), 'then') === undefined
}
