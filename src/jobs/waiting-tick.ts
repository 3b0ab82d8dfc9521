import type { Clock } from '../seams/clock.ts'
import { exponentialMs } from '../waiting/back-off.ts'
import { pauseAtMost } from '../waiting/pause.ts'
import { wasSkipped, type JobRecord } from './record.ts'
import type { MissReason } from './reports.ts'
import type { TickRequest } from './tick-request.ts'

const LOOK_FIRST_MS = 1000
const LOOK_MAX_MS = 30_000
/** No ordinary clock skew explains a recorded tick that is this far ahead. */
const SKEW_MAX_MS = 3_600_000

export interface WaitingHost {
  readonly clock: Clock
  known(): JobRecord
  read(): Promise<unknown>
  missed(tick: number, reason: MissReason): void
  storeFailed(error: unknown): void
}

/**
 * The tick of one job that waits for the election on this replica. There is at most one, so a slow job builds up no
 * backlog. It waits until it runs here, has begun elsewhere, is too late, or is superseded by a later tick.
 */
export class WaitingTick {
  readonly #host: WaitingHost
  #request: TickRequest | undefined

  constructor(host: WaitingHost) {
    this.#host = host
  }

  get request(): TickRequest | undefined {
    return this.#request
  }

  add(request: TickRequest): void {
    this.putBack(request)
    void this.#watch(request)
  }

  take(): TickRequest | undefined {
    const request = this.#request
    this.#request = undefined
    return request
  }

  putBack(request: TickRequest): void {
    const other = this.#request
    if (!request.mayBegin(this.#host.known())) return this.#drop(request, 'superseded')
    if (other !== undefined && other.tick > request.tick) return void this.#supersede(request)
    this.#request = request
    if (other !== undefined) void this.#supersede(other)
  }

  /** Drops the request if it can no longer run. `failure`: why the record could not be read just now. */
  review(failure?: unknown): void {
    const request = this.#request
    const record = this.#host.known()
    if (request === undefined) return
    if (!request.mayBegin(record)) return this.#drop(request, 'superseded')
    if (!request.isLate(record, this.#host.clock.wallMs())) return
    if (failure !== undefined && request.plan.source !== 'cron') request.fail(failure)
    this.#drop(request, failure === undefined ? 'late' : 'unreachable')
  }

  /** The winner keeps the election for its whole run, so the others learn of the start from the record. */
  async #watch(request: TickRequest): Promise<void> {
    const { clock } = this.#host
    for (let look = 1; !request.settled.aborted; look++) {
      const leftMs = Math.ceil(request.plan.deadline - clock.wallMs())
      const pauseMs = exponentialMs(look, LOOK_FIRST_MS, LOOK_MAX_MS)
      await pauseAtMost(clock, leftMs > 0 ? Math.min(pauseMs, leftMs) : pauseMs, request.settled)
      if (this.#request === request) this.review(await this.#tryRead())
    }
  }

  async #supersede(request: TickRequest): Promise<void> {
    request.settle()
    const failure = await this.#tryRead()
    this.#drop(request, failure === undefined ? 'superseded' : 'unreachable')
  }

  /** Resolves with the error, if there is one. */
  async #tryRead(): Promise<unknown> {
    try {
      await this.#host.read()
      return undefined
    } catch (error) {
      this.#host.storeFailed(error)
      return error
    }
  }

  #drop(request: TickRequest, reason: MissReason): void {
    const { tick } = request
    const record = this.#host.known()
    if (this.#request === request) this.#request = undefined
    request.settle()
    const isBlocked = (record.tick ?? tick) > Math.max(tick, this.#host.clock.wallMs() + SKEW_MAX_MS)
    if (isBlocked) this.#host.missed(tick, 'future')
    else if (wasSkipped(tick, record)) this.#host.missed(tick, reason)
  }
}
