import type { Credentials } from './access.ts'
import { keyPairProblem } from '../../../system/tls/inspect.ts'

/** Why no connection can be made with this certificate and key. */
export function unusableCertificate({ certificate, key }: Credentials): string | undefined {
  const problem = keyPairProblem(certificate, key)
  if (problem === undefined) return undefined
  return `the client certificate or its key cannot be used (${problem}): provide a matching pair without a passphrase, as \`kubectl config view --raw\` writes it`
}

/** TLS silently uses neither a certificate without its key, nor a key alone. */
export function incompleteCertificate({ certificate, key, authorization }: Credentials): string | undefined {
  if (authorization !== undefined || !certificate === !key) return undefined
  const [given, missing] = key ? ['key', 'certificate'] : ['certificate', 'key']
  return `the credentials have a client ${given} but no ${missing}, so requests are anonymous: add client-${missing} to the kubeconfig`
}
