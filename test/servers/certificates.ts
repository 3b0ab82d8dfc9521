/** Certificates for servers on loopback. They are valid for two days. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The certificate as files, for servers. */
export interface Certificate {
  readonly cert: string
  readonly key: string
}

/** Signed by itself, so it is its own authority. */
export function selfSigned(folder: string, name: string): Certificate {
  const [cert, key] = [join(folder, `${name}.pem`), join(folder, `${name}.key`)]
  const subject = ['-subj', `/CN=${name}`, '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1']
  // The search for an RSA key would block this process for up to a second.
  const kind = ['-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2']
  execFileSync('openssl', ['req', ...kind, '-keyout', key, '-out', cert, ...subject], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  return { cert, key }
}

/** The content of the files, for clients. */
export function pemsOf(client: Certificate, server: Certificate) {
  const read = (file: string): string => readFileSync(file, 'utf8')
  return { ca: read(server.cert), cert: read(client.cert), key: read(client.key) }
}
