/** Prevents cross-site request forgery through an operator's browser. */
import type { IncomingHttpHeaders } from 'node:http'

/**
 * Returns the reason to refuse a request that may come from another site, or undefined. The token alone proves nothing,
 * because a proxy may add it to every request.
 */
export function crossSiteProblem(headers: IncomingHttpHeaders): string | undefined {
  // A page can send this header to another site only if that site allows it with CORS, which this one never does.
  if (headers['x-requested-with'] === undefined)
    return 'send the header X-Requested-With with any value, which pages of other sites cannot do'
  const { origin, host } = headers
  const site = headers['sec-fetch-site']
  const isSame = site === undefined ? origin === undefined || hostOf(origin) === host : site === 'same-origin'
  return isSame
    ? undefined
    : `a page of another site sent this request (${origin ?? 'its origin is unknown'})`
}

function hostOf(origin: string): string | undefined {
  return URL.canParse(origin) ? new URL(origin).host : undefined
}
