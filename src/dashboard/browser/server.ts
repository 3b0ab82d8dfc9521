/** Asks the process that answers for this page. */

const PAGE_MAX_MS = 5000
/** Longer than the server waits for the store. */
const REQUEST_MAX_MS = 45_000

let headers: Readonly<Record<string, string>> = { 'x-requested-with': 'mandate' }

/** For the server of a command. An application's own login travels in its cookies. */
export function sendToken(token: string): void {
  headers = { ...headers, authorization: `Bearer ${token}` }
}

/** A proxy may serve the page below any path. */
const urlOf = (search: string): string => location.origin + location.pathname + search

/**
 * Resolves with the page as it is now, or with null if the viewer may no longer see it. Unlike DOMParser, XMLHttpRequest
 * may parse HTML under a policy that requires Trusted Types.
 */
export function askPage(search: string): Promise<Document | null> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest()
    request.open('GET', urlOf(search))
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value)
    request.responseType = 'document'
    request.timeout = PAGE_MAX_MS
    request.addEventListener('loadend', () => {
      const { status, responseXML: page } = request
      if (status === 401 || status === 403) resolve(null)
      // A proxy or a login may answer with a page of its own, even with status 200.
      else if (status === 200 && page?.querySelector('#dashboard[data-at]')) resolve(page)
      else reject(new Error('the dashboard has not answered'))
    })
    request.send()
  })
}

export interface Result {
  readonly isDone: boolean
  readonly text: string
}

/** Sends the request of a button. Never rejects. */
export async function post(query: URLSearchParams): Promise<Result> {
  try {
    const signal = AbortSignal.timeout(REQUEST_MAX_MS)
    const answer = await fetch(urlOf(`?${query}`), { method: 'POST', headers, redirect: 'error', signal })
    const isOwn = answer.headers.get('content-type')?.startsWith('text/plain') === true
    if (isOwn) return { isDone: answer.ok, text: await answer.text() }
    const text =
      (await refusalIn(answer)) ?? `The request was answered with status ${answer.status}. Reload the page.`
    return { isDone: false, text }
  } catch {
    return { isDone: false, text: 'There was no answer. It is safe to press the button again.' }
  }
}

/** The server of a command refuses in JSON, and its reason may name the proxy that is at fault. */
async function refusalIn(answer: Response): Promise<string | undefined> {
  const body: unknown = await answer.json().catch(() => undefined)
  const { schemaVersion, error } = Object(body) as Readonly<Record<string, unknown>>
  return schemaVersion === 1 && typeof error === 'string' ? `The request has failed: ${error}` : undefined
}
