import { fieldsOf, jsonIn } from '../../clients/foreign-data.ts'
import { excerpt } from '../../input/control-characters.ts'

interface Details {
  /** The kind of object that was refused (`namespaces`, `leases`), or ''. */
  readonly about: string
  /**
   * True if the answer was a `Status` object. It then comes from an API server, not from a proxy or another web server.
   */
  readonly isStatus: boolean
  /** `Retry-After`, in ms. */
  readonly retryAfterMs: number | undefined
}

/** A request that was refused, or got no answer. */
export class ApiFailure extends Error {
  override readonly name = 'ApiFailure'
  /** The HTTP status, or 0 if there was no answer. */
  readonly status: number
  readonly about: string
  readonly isStatus: boolean
  readonly retryAfterMs: number | undefined

  constructor(status: number, message: string, o: Partial<Details> & { readonly cause?: unknown } = {}) {
    super(message, o.cause === undefined ? undefined : { cause: o.cause })
    this.status = status
    this.about = o.about ?? ''
    this.isStatus = o.isStatus ?? false
    this.retryAfterMs = o.retryAfterMs
  }

  /**
   * True if an API server says that the object does not exist, as opposed to a 404 from a proxy or for a wrong path.
   */
  get isAbsent(): boolean {
    const isWrongPath = this.about === '' && this.message.includes('could not find the requested resource')
    return this.status === 404 && this.isStatus && !isWrongPath
  }
}

/** Turns an error response into an `ApiFailure`. The body is a `Status` object, or a proxy's text. */
export function failureOf(
  status: number,
  headers: Readonly<Record<string, string | readonly string[] | undefined>>,
  body: string,
): ApiFailure {
  const json = jsonIn(body)
  const { kind, reason, message, details } = fieldsOf(json)
  const serverMessage = json === undefined ? excerpt(body, 200) : textOf(message)
  const text = `${[status, textOf(reason)].filter(Boolean).join(' ')}: ${serverMessage || 'the API server gave no reason'}`
  return new ApiFailure(status, text, {
    about: textOf(fieldsOf(details)['kind']),
    isStatus: kind === 'Status',
    retryAfterMs: retryAfterOf(headers['retry-after']),
  })
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, 500) : ''
}

/**
 * Parses Retry-After as seconds, since the API server never sends a date. Caps it at a day, so that no timer
 * overflows.
 */
function retryAfterOf(header: string | readonly string[] | undefined): number | undefined {
  const text = String(header)
  return /^\d{1,9}$/.test(text) ? Math.min(Number(text), 86_400) * 1000 : undefined
}
