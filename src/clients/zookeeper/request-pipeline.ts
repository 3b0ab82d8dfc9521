/** The requests of one session, in the order in which they were made. The server answers them in this order. */
import { protocolError } from './jute.ts'
import type { Operation } from './operations.ts'
import type { Request } from './session-types.ts'

export interface SentRequest {
  readonly xid: number
  readonly operation: Operation
  readonly sentMs: number
  /** Undefined for a heartbeat, and for the end of the session. */
  readonly request: Request | undefined
}

/** The limit on queued and in-flight requests together. Only a faulty caller reaches it. */
const REQUESTS_MAX = 65_536

/**
 * The limit on in-flight requests. The server answers in order, so a heartbeat waits for all earlier
 * requests. Behind a burst of thousands it would be too late, and the session would lose its leaderships.
 */
const IN_FLIGHT_MAX = 64

/**
 * How many times a request's reply may be lost. A request that breaks every connection must not be retried
 * forever.
 */
const LOSSES_MAX = 10

export class RequestPipeline {
  #waiting: Request[] = []
  #inFlight: SentRequest[] = []
  /** How often each request's reply has been lost, by request id. */
  readonly #losses = new Map<number, number>()
  #xid = 0

  get isFull(): boolean {
    return this.#waiting.length + this.#inFlight.length >= REQUESTS_MAX
  }

  /** When the oldest request without an answer was sent. */
  get oldestSentMs(): number | undefined {
    return this.#inFlight[0]?.sentMs
  }

  add(request: Request): void {
    this.#waiting.push(request)
  }

  /** Removes and returns the waiting requests that may be sent. */
  takeNext(): readonly Request[] {
    return this.#waiting.splice(0, Math.max(0, IN_FLIGHT_MAX - this.#inFlight.length))
  }

  /** Notes a request that is being sent, and returns its xid. */
  sent(operation: Operation, request: Request | undefined, nowMs: number): number {
    this.#xid = this.#xid === 0x7fffffff ? 1 : this.#xid + 1
    this.#inFlight.push({ xid: this.#xid, operation, request, sentMs: nowMs })
    return this.#xid
  }

  /**
   * Returns the request that the reply with this xid belongs to. @throws PROTOCOL_ERROR if the reply is out
   * of order
   */
  expected(xid: number): SentRequest {
    const first = this.#inFlight[0]
    if (first?.xid !== xid) throw protocolError(`an answer to request ${xid}, expected ${first?.xid}`)
    return first
  }

  /** Removes the oldest request, which has just been answered. */
  answered(): void {
    const request = this.#inFlight.shift()?.request
    if (request !== undefined) this.#losses.delete(request.id)
  }

  /**
   * Handles a lost connection, after which in-flight requests may or may not have taken effect. Requeues
   * those that can be retried, and returns the others.
   */
  disconnected(): readonly Request[] {
    const again: Request[] = []
    const given: Request[] = []
    for (const { request } of this.#inFlight) {
      if (request === undefined) continue
      const losses = (this.#losses.get(request.id) ?? 0) + 1
      const isRepeated = request.repeat && losses < LOSSES_MAX
      if (isRepeated) this.#losses.set(request.id, losses)
      else this.#losses.delete(request.id)
      ;(isRepeated ? again : given).push(request)
    }
    this.#inFlight = []
    this.#waiting = [...again, ...this.#waiting]
    return given
  }

  /** Removes and returns every request without an answer. */
  end(): readonly Request[] {
    const open = [...this.#inFlight.flatMap(({ request }) => request ?? []), ...this.#waiting]
    this.#inFlight = []
    this.#waiting = []
    return open
  }
}
