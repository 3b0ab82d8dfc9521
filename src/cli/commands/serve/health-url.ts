/** `--health-url`: asks the program beside the sidecar whether it can do the work. */
import { request as plainRequest } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { request as secureRequest } from 'node:https'
import { finished } from 'node:stream/promises'
import type { HealthCheck } from '../../../election/health.ts'

/**
 * Each check opens its own connection, because a program that has stopped listening may still serve an old one. Errors
 * never quote the URL, whose query may hold a secret.
 */
export function healthRequest(url: string): HealthCheck {
  const request = new URL(url).protocol === 'https:' ? secureRequest : plainRequest
  return async (signal) => {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(url, { agent: false, signal }, resolve).on('error', reject).end()
    })
    // Many servers log an error if the client hangs up before the end of the body.
    await finished(response.resume())
    const { statusCode = 0 } = response
    if (statusCode >= 200 && statusCode < 300) return
    const hint = response.headers.location === undefined ? '' : ', and redirects are not followed'
    throw new Error(`the health URL answered with status ${statusCode}${hint}`)
  }
}
