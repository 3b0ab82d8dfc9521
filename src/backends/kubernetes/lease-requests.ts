/** The requests for the Leases of one namespace. They honour Retry-After, and their errors name the fix. */
import type { Readable } from 'node:stream'
import { pause } from '../../waiting/pause.ts'
import type { Clock } from '../../seams/clock.ts'
import type { ApiClient, ApiRequest } from './api-client.ts'
import { ApiFailure } from './api-failure.ts'
import { collectionPath } from './lock-format.ts'
import type { KubernetesObject, LeaseVersion, LockFormat } from './lock-format.ts'
import { asMandateError } from './refusals.ts'
import type { ServerStart } from './server-start.ts'

export interface LeaseRequestsOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly format: LockFormat
  readonly server: string
  readonly start: ServerStart
  readonly namespace: string
  /**
   * The longest wait for one `Retry-After`, in ms. A leader renews after a third of its deadline. If it then waits for
   * another third, it can still make one more attempt.
   */
  readonly retryAfterMaxMs: number
}

export class LeaseRequests {
  readonly namespace: string
  readonly #options: LeaseRequestsOptions
  readonly #path: string
  /** The Retry-After state, kept separately for watches, because a throttled watch says nothing about renewals. */
  readonly #refused = new Map<'lease' | 'watch', { readonly times: number; readonly untilMs: number }>()

  constructor(options: LeaseRequestsOptions) {
    this.#options = options
    this.namespace = options.namespace
    this.#path = collectionPath(options.format, options.namespace)
  }

  /** Resolves with null if the Lease does not exist. @throws MandateError */
  async get(lease: string, signal: AbortSignal): Promise<KubernetesObject | null> {
    try {
      return await this.#call({ method: 'GET', path: `${this.#path}/${lease}`, signal })
    } catch (error) {
      if (error instanceof ApiFailure && error.isAbsent) return null
      throw this.translateError(error, 'get', lease)
    }
  }

  /** Takes effect only if `expect` is still the version of the Lease. @throws ApiFailure */
  put(
    lease: string,
    body: KubernetesObject,
    expect: LeaseVersion,
    signal: AbortSignal,
  ): Promise<KubernetesObject> {
    return expect === null
      ? this.#call({ method: 'POST', path: this.#path, body, signal })
      : this.#call({ method: 'PUT', path: `${this.#path}/${lease}`, body, signal })
  }

  /** Resolves with the events of this Lease, one JSON value per line. @throws ApiFailure */
  async stream(
    lease: string,
    query: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<Readable> {
    const parameters = new URLSearchParams({
      watch: 'true',
      fieldSelector: `metadata.name=${lease}`,
      allowWatchBookmarks: 'true',
      ...query,
    })
    const { body } = await this.#withBackoff('watch', signal, () =>
      this.#options.client.stream({ method: 'GET', path: `${this.#path}?${parameters.toString()}`, signal }),
    )
    return body
  }

  /** Turns an `ApiFailure` into a `MandateError` whose message names the fix. */
  translateError(error: unknown, verb: string, lease: string): unknown {
    const { server, namespace, format, start } = this.#options
    return asMandateError(error, verb, { server, namespace, lease, format }, start.mayBeUnderWay)
  }

  #call(request: ApiRequest): Promise<KubernetesObject> {
    const { client } = this.#options
    return this.#withBackoff('lease', request.signal, () => client.call(request) as Promise<KubernetesObject>)
  }

  /**
   * Sends a request after waiting out the last Retry-After. The limit on that wait halves with each further refusal,
   * so that a leader always has time for another attempt before its deadline.
   */
  async #withBackoff<T>(kind: 'lease' | 'watch', signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    const { clock, retryAfterMaxMs, start } = this.#options
    const { times = 0, untilMs = 0 } = this.#refused.get(kind) ?? {}
    const leftMs = times === 0 ? 0 : untilMs - clock.monotonicMs()
    if (leftMs > 0) await pause(clock, leftMs, signal)
    try {
      const answer = await send()
      start.reached()
      this.#refused.delete(kind)
      return answer
    } catch (error) {
      if (!(error instanceof ApiFailure)) throw error
      if (error.isStatus) start.reached()
      else if (error.status === 0 && !signal.aborted) start.missed()
      if (error.retryAfterMs !== undefined) {
        const waitMs = Math.min(error.retryAfterMs, retryAfterMaxMs / 2 ** times)
        this.#refused.set(kind, { times: times + 1, untilMs: clock.monotonicMs() + waitMs })
      }
      throw error
    }
  }
}
