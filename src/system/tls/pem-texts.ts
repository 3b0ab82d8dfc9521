/** Checks the option `tls` of a store. A mistake in it would only fail at each connection, like an outage. */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { createSecureContext } from 'node:tls'
import { pemOf, type Pem } from './pem.ts'

export const PEM_TEXTS =
  'the first three are PEM texts, not paths, and key is that of the first certificate in cert, without a passphrase'

export function hasPemTexts(tls: object): boolean {
  const { ca, cert, key } = tls as Readonly<Record<string, Pem | undefined>>
  if (['caFile', 'certFile', 'keyFile'].some((name) => Reflect.get(tls, name) !== undefined)) return false
  if (![ca, cert, key].flat().every(isPem)) return false
  try {
    if (!cert || !key) return true
    const pair = { cert: pemOf(cert) ?? '', key: pemOf(key) ?? '' }
    createSecureContext(pair)
    if (pair.cert === '' || pair.key === '') return true
    // A context accepts a key of another algorithm.
    return new X509Certificate(pair.cert).checkPrivateKey(createPrivateKey(pair.key))
  } catch {
    return false
  }
}

function isPem(value: unknown): boolean {
  return typeof value === 'string'
    ? value === '' || value.includes('-----BEGIN')
    : Reflect.get(Object(value), 'then') === undefined
}
