/** `--health-url`: asks the program beside the sidecar whether it can do the work. */
import { request as plainRequest } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { request as secureRequest } from 'node:https'
import { finished } from 'node:stream/promises'
import type { HealthCheck } from '../../../election/health.ts'
import { isLoopback } from '../../../embedded/cluster/tcp/address.ts'

/**
 * Each check opens its own connection, because a program that has stopped listening may still serve an old one. Errors
 * never quote the URL, whose query may hold a secret.
 */
export function healthRequest(url: string): HealthCheck {
  const request = new URL(url).protocol === 'https:' ? secureRequest : plainRequest
  const tls = acceptsAnyCertificate(url) ? { rejectUnauthorized: false } : {}
  return async (signal) => {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, { agent: false, signal, ...tls }, resolve)
        .on('error', reject)
        // Without this listener, Node.js drops a connection that switches protocols, and the check never ends.
        .on('upgrade', (answer, socket) => {
          socket.destroy()
          reject(wrongStatus(answer))
        })
        .end()
    })
    // Many servers log an error if the client hangs up before the end of the body.
    await finished(response.resume())
    const { statusCode = 0 } = response
    if (statusCode < 200 || statusCode >= 300) throw wrongStatus(response)
  }
}

/**
 * A program's certificate names its Service, and not the loopback address at which its probes reach it. The kubelet
 * verifies no certificate at all, but here that is skipped only for requests that stay on this machine.
 */
export function acceptsAnyCertificate(url: string): boolean {
  return isLoopback(new URL(url).hostname.replace(/^\[|\]$/g, ''))
}

function wrongStatus({ statusCode, headers }: IncomingMessage): Error {
  const hint = headers.location === undefined ? '' : ', and redirects are not followed'
  return new Error(`the health URL answered with status ${statusCode}${hint}`)
}
