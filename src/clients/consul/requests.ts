/** Sends requests to one Consul agent, and turns its error responses into `MandateError`s. */
import { isMandateError } from '../../errors.ts'
import { malformed, stringifyExact } from './exact-json.ts'
import { consulRefusal, isUnknownToken, tokenNotKnownYet } from './refusals.ts'
import { AclGracePeriod } from './acl-grace-period.ts'

export interface Call {
  readonly timeoutMs: number
  readonly signal?: AbortSignal | undefined
}

export interface ConsulRequest extends Call {
  readonly method: 'GET' | 'PUT'
  /** The path, URL-encoded. */
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly body?: string | undefined
  /** Requests in one lane never wait behind those in another. */
  readonly lane: 'live' | 'work' | 'watch'
  /** Repeating the request has no further effect, so it may be sent again. */
  readonly isIdempotent: boolean
}

export interface ConsulReply {
  readonly status: number
  /** The header X-Consul-Index. */
  readonly index: bigint | undefined
  readonly text: string
}

/** The connection to one agent. */
export interface ConsulTransport {
  /** The address, for messages. */
  readonly target: string
  readonly datacenter?: string | undefined
  readonly namespace?: string | undefined
  /** @throws BACKEND_UNAVAILABLE if the request may have taken effect; CANCELLED; CLOSED */
  send(request: ConsulRequest): Promise<ConsulReply>
  /** Rejects when `signal` aborts. */
  pause(ms: number, signal: AbortSignal | undefined): Promise<unknown>
}

/** Describes a request, for error messages. */
export interface Asked {
  readonly what: string
  /** The ACL rule that allows the request. */
  readonly rule: string
  /** Returns true for a response that the caller handles itself although its status is not 200. */
  readonly accepts?: (reply: ConsulReply) => boolean
}

/** Describes the request for the address of Consul's own leader. */
export const LEADER: Asked = { what: 'its leader', rule: 'no rule' }

const DENIED_RETRY_MS = 250

export class ConsulRequests {
  readonly #agent: ConsulTransport
  readonly #aclGrace: AclGracePeriod

  constructor(agent: ConsulTransport, aclGrace = new AclGracePeriod()) {
    this.#aclGrace = aclGrace
    this.#agent = agent
  }

  /** Reads linearizably. */
  get(
    path: string,
    asked: Asked,
    call: Call,
    query: Readonly<Record<string, string>> = {},
    lane: ConsulRequest['lane'] = 'work',
  ): Promise<ConsulReply> {
    const consistency = /^\/v1\/(kv|session)/.test(path) ? { consistent: '' } : {}
    const request = { path, query: { ...query, ...consistency }, lane, isIdempotent: true }
    return this.#ask({ ...call, ...request, method: 'GET' }, asked)
  }

  put(
    path: string,
    asked: Asked,
    call: Call,
    body?: unknown,
    how: Pick<ConsulRequest, 'lane' | 'isIdempotent'> = { lane: 'live', isIdempotent: true },
  ): Promise<ConsulReply> {
    const text = body === undefined ? undefined : stringifyExact(body)
    return this.#ask({ ...call, ...how, method: 'PUT', path, query: {}, body: text }, asked)
  }

  async #ask(request: ConsulRequest, { what, rule, accepts }: Asked): Promise<ConsulReply> {
    const { datacenter, namespace, target } = this.#agent
    const place = {
      ...(datacenter === undefined ? {} : { dc: datacenter }),
      ...(namespace === undefined ? {} : { ns: namespace }),
    }
    const send = (): Promise<ConsulReply> =>
      this.#agent.send({ ...request, query: { ...request.query, ...place } }).catch((error: unknown) => {
        if (isMandateError(error, 'BACKEND_UNAVAILABLE')) this.#aclGrace.wasAway()
        throw error
      })
    let reply = await send()
    // An agent checks ACL tokens for its own endpoints itself, and denies all of them until shortly after it
    // has found its servers. So a denial there is retried.
    const mayPass = request.path.startsWith('/v1/agent/') && accepts?.(reply) !== true
    for (let leftMs = request.timeoutMs; reply.status === 403 && mayPass && leftMs > 0;) {
      await this.get('/v1/status/leader', LEADER, request)
      await this.#agent.pause(DENIED_RETRY_MS, request.signal)
      leftMs -= DENIED_RETRY_MS
      reply = await send()
    }
    // The status endpoints need no token, so their success says nothing about ours.
    if (reply.status === 200 && !request.path.startsWith('/v1/status/')) this.#aclGrace.hasWorked()
    if (isUnknownToken(reply) && this.#aclGrace.mayPass()) throw tokenNotKnownYet({ what, rule, target })
    if (reply.status === 200 || accepts?.(reply) === true) return reply
    const { wasServed } = this.#aclGrace
    const refusal = consulRefusal(reply, { what, rule, target, wasServed }) ?? malformed(reply.text)
    if (isMandateError(refusal, 'BACKEND_UNAVAILABLE')) this.#aclGrace.wasAway()
    throw refusal
  }
}
