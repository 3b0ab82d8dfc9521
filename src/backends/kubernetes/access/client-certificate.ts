import { createSecureContext } from 'node:tls'
import { messageOf } from '../../../errors.ts'
import { pemOf } from '../../../system/tls/pem.ts'
import type { Credentials } from './access.ts'

/** Why no connection can be made with this certificate and key. OpenSSL's own message names neither. */
export function unusableCertificate({ certificate, key }: Credentials): string | undefined {
  try {
    if (certificate || key) createSecureContext({ cert: pemOf(certificate), key: pemOf(key) })
    return undefined
  } catch (error) {
    return `the client certificate or its key cannot be used (${messageOf(error)}): give a matching pair without a passphrase, as \`kubectl config view --raw\` writes it`
  }
}

/** TLS silently uses neither a certificate without its key, nor a key alone. */
export function incompleteCertificate({ certificate, key, authorization }: Credentials): string | undefined {
  if (authorization !== undefined || !certificate === !key) return undefined
  const [given, missing] = key ? ['key', 'certificate'] : ['certificate', 'key']
  return `the credentials have a client ${given} but no ${missing}, so requests are anonymous: add client-${missing} to the kubeconfig`
}
