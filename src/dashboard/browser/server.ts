/** Asks the process that answers for this page. The application's middleware, or a proxy, may answer in its place. */

const PAGE_MAX_MS = 5000
/** Longer than the server waits for the store. */
const REQUEST_MAX_MS = 60_000
/** A maintenance page names the planned end of its outage, but the server may be back long before that. */
const OUTAGE_WAIT_MAX_MS = 30_000

let headers: Readonly<Record<string, string>> = { 'x-requested-with': 'mandate' }

/** For the server of a command. An application's own login travels in its cookies. */
export function sendToken(token: string): void {
  headers = { ...headers, authorization: `Bearer ${token}` }
}

/**
 * The page's own address with these parameters changed, or removed if they are null. All others stay, because the
 * application may need them for its login, or to choose a store. A proxy may serve the page below any path.
 */
export function urlWith(changes: Iterable<readonly [string, string | null]> = []): string {
  const url = new URL(location.origin + location.pathname + location.search)
  for (const [name, value] of changes)
    if (value === null) url.searchParams.delete(name)
    else url.searchParams.set(name, value)
  return url.href
}

export type PageAnswer =
  | { readonly is: 'page'; readonly page: Document }
  | { readonly is: 'signed-out' }
  /** A login or a proxy's error page, on a page whose own token is not in doubt. */
  | { readonly is: 'redirect' }
  | { readonly is: 'silence' }
  | { readonly is: 'refusal'; readonly status: number; readonly retryAfterMs: number }

/**
 * Never rejects.
 *
 * Unlike DOMParser, XMLHttpRequest may parse HTML under a policy that requires Trusted Types. But it always follows a
 * redirect, and so begins a login. That would spoil the OAuth state of a login in another tab, which is why a tab in the
 * background first looks for a redirect.
 */
export async function askPage(): Promise<PageAnswer> {
  if (document.hidden && (await isRedirected())) return afterRedirect()
  const [request, url] = [new XMLHttpRequest(), urlWith()]
  request.open('GET', url)
  for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value)
  // A proxy's error page may be a static file, which the browser would keep under this address and show for days.
  request.setRequestHeader('cache-control', 'no-cache')
  request.responseType = 'document'
  request.timeout = PAGE_MAX_MS
  const event = await new Promise<Event>((resolve) => {
    for (const type of ['load', 'error', 'timeout', 'abort']) request.addEventListener(type, resolve)
    request.send()
  })
  // A redirect to another origin looks like a failure of the network.
  if (event.type !== 'load')
    return event.type === 'error' && (await isRedirected()) ? afterRedirect() : { is: 'silence' }

  const { status, responseURL, responseXML: page } = request
  // A proxy or a login may answer with a page of its own, even with status 200.
  if (status === 200 && page?.querySelector('#dashboard[data-at]')) return { is: 'page', page }
  const isOwnRefusal = request.getResponseHeader('mandate-refusal') !== null
  // An error page that a proxy has redirected to is no login.
  if (responseURL !== url && status < 500) return afterRedirect()
  if (isOwnRefusal || (await leadsToLogin(request))) return { is: 'signed-out' }
  if (status < 400) return { is: 'silence' }
  const waitMs = retryAfterMs(request.getResponseHeader('retry-after'))
  return { is: 'refusal', status, retryAfterMs: status < 500 ? waitMs : Math.min(waitMs, OUTAGE_WAIT_MAX_MS) }
}

/**
 * Whether a reload after this answer would show a login. An API that takes bearer tokens has none, and a firewall's 403
 * may soon be over, so a reload would only replace the page with their error.
 */
async function leadsToLogin(request: XMLHttpRequest): Promise<boolean> {
  const { status, responseXML: page } = request
  if (status !== 401 && status !== 403) return false
  // A command has a form for its token, and the browser has a dialog for these schemes.
  const hasDialog = /\b(basic|digest|negotiate|ntlm)\b/i.test(
    request.getResponseHeader('www-authenticate') ?? '',
  )
  if (status === 401 && ('authorization' in headers || hasDialog)) return true
  // Some logins send their form with the refusal, and some redirect only a visitor.
  return Boolean(page?.querySelector('form')) || isRedirected()
}

/** A command refuses a token with 401 and never redirects, and a reload would strand the tab on a proxy's error page. */
function afterRedirect(): PageAnswer {
  return { is: 'authorization' in headers ? 'redirect' : 'signed-out' }
}

/** Asks for an icon as a visitor would. That costs no read of the store, and the redirect is not followed. */
async function isRedirected(): Promise<boolean> {
  const answer = await fetch(urlWith([['asset', 'quiet']]), {
    headers: { accept: 'text/html' },
    cache: 'no-store',
    redirect: 'manual',
    signal: AbortSignal.timeout(PAGE_MAX_MS),
  }).catch(() => undefined)
  return answer?.type === 'opaqueredirect'
}

/** The header has either seconds or a date. */
function retryAfterMs(header: string | null): number {
  return (/^\d+$/.test(header ?? '') ? Number(header) * 1000 : Date.parse(header ?? '') - Date.now()) || 0
}

export function describeStatus(status: number): string {
  return status === 429 ? 'status 429 (too many requests)' : `status ${status}`
}

export interface Result {
  /** A `blocked` request has not reached the store. An `unknown` one may have been stored, or may still be. */
  readonly is: 'done' | 'refused' | 'blocked' | 'unknown'
  readonly text: string
}

const AGAIN = 'Press the button again to repeat this request, which is never carried out twice.'

/** Sends the request of a button, which is called `label`. Never rejects. */
export async function post(query: URLSearchParams, label: string): Promise<Result> {
  try {
    const answer = await fetch(urlWith(query), {
      method: 'POST',
      // Fastify refuses a body without a type, and some proxies send even an empty one in chunks.
      headers: { ...headers, 'content-type': 'text/plain' },
      redirect: 'manual',
      signal: AbortSignal.timeout(REQUEST_MAX_MS),
    })
    const { status } = answer
    if (answer.type === 'opaqueredirect' || status === 401)
      return { is: 'blocked', text: 'Nothing was changed, because your login has ended.' }
    const is = answer.ok ? 'done' : status === 409 ? 'refused' : status < 500 ? 'blocked' : 'unknown'
    const text = await reasonIn(answer)
    if (text !== undefined) return { is, text }
    const foreign = `“${label}” was answered with ${describeStatus(status)}`
    // A page of a proxy may have status 200 too.
    return is === 'blocked'
      ? { is, text: `${foreign}.` }
      : { is: 'unknown', text: `${foreign}, but not by Mandate. ${AGAIN}` }
  } catch {
    return { is: 'unknown', text: `“${label}” has had no answer. ${AGAIN}` }
  }
}

/** The server of a command may refuse in JSON, and its reason may name the proxy that is at fault. */
async function reasonIn(answer: Response): Promise<string | undefined> {
  if (answer.headers.get('content-type')?.startsWith('text/plain') === true && answer.status !== 429)
    return answer.text()
  const body: unknown = await answer.json().catch(() => undefined)
  const { schemaVersion, error } = Object(body) as Readonly<Record<string, unknown>>
  return schemaVersion === 1 && typeof error === 'string' ? `The request has failed: ${error}` : undefined
}
