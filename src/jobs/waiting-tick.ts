import type { Clock } from '../seams/clock.ts'
import { exponentialMs } from '../waiting/back-off.ts'
import type { MissReason } from './reports.ts'
import type { RunRequest } from './run-request.ts'
import type { StoredJob } from './stored-job.ts'

const LOOK_FIRST_MS = 1000
const LOOK_MAX_MS = 30_000

export interface WaitingHost {
  readonly clock: Clock
  known(): StoredJob
  read(): Promise<unknown>
  isPaused(tick: number): boolean
  /** `unknown`: the record could not be read. */
  gaveUp(tick: number, reason: MissReason | 'unknown'): void
  storeFailed(error: unknown): void
}

/**
 * The tick of one job that waits for the election on this replica. There is at most one, so a slow job builds up no
 * backlog. It waits until it has had its last attempt, is paused, is too late, or is superseded by a later tick.
 */
export class WaitingTick {
  readonly #host: WaitingHost
  #request: RunRequest | undefined

  constructor(host: WaitingHost) {
    this.#host = host
  }

  get request(): RunRequest | undefined {
    return this.#request
  }

  add(request: RunRequest): void {
    this.putBack(request)
    this.#watch(request)
  }

  take(): RunRequest | undefined {
    const request = this.#request
    this.#request = undefined
    return request
  }

  putBack(request: RunRequest): void {
    const other = this.#request
    if (!request.isOpen(this.#host.known())) return this.#drop(request, 'superseded')
    if (other !== undefined && other.tick > request.tick) return void this.#supersede(request)
    this.#request = request
    if (other !== undefined) void this.#supersede(other)
  }

  /**
   * Drops the request if it can no longer run. `knownAtMs` is a time at which the record was current, and `failure` says
   * why it could not be read just now.
   */
  review(knownAtMs: number, failure?: unknown): void {
    const request = this.#request
    const record = this.#host.known()
    if (request === undefined) return
    const isPaused = failure === undefined && !request.hasBegun(record) && this.#host.isPaused(request.tick)
    if (isPaused || !request.isOpen(record)) return this.#drop(request, 'superseded')
    if (!request.isLate(record, knownAtMs)) return
    if (failure !== undefined) request.fail(failure)
    this.#drop(request, failure === undefined ? 'late' : 'unknown')
  }

  /** The winner keeps the election for its whole run, so the others learn of the start from the record. */
  #watch(request: RunRequest, look = 1): void {
    if (request.isSettled) return
    const { clock } = this.#host
    const leftMs = Math.ceil(request.plan.deadline - clock.wallMs())
    const pauseMs = exponentialMs(look, LOOK_FIRST_MS, LOOK_MAX_MS)
    request.look = clock.setTimer(leftMs > 0 ? Math.min(pauseMs, leftMs) : pauseMs, () => {
      void this.#look(request).then(() => this.#watch(request, look + 1))
    })
  }

  async #look(request: RunRequest): Promise<void> {
    if (this.#request !== request) return
    const { clock } = this.#host
    const askedAtMs = clock.wallMs()
    const failure = await this.#tryRead()
    if (this.#request === request) this.review(failure === undefined ? askedAtMs : clock.wallMs(), failure)
  }

  async #supersede(request: RunRequest): Promise<void> {
    request.settle()
    const failure = await this.#tryRead()
    this.#drop(request, failure === undefined ? 'superseded' : 'unknown')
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

  #drop(request: RunRequest, reason: MissReason | 'unknown'): void {
    if (this.#request === request) this.#request = undefined
    request.settle()
    this.#host.gaveUp(request.tick, reason)
  }
}
