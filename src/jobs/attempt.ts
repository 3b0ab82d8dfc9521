import type { HeldLeadership } from '../election/leadership.ts'
import { messageOf } from '../errors.ts'
import type { Clock, Timer } from '../seams/clock.ts'
import { deferred } from '../waiting/deferred.ts'
import type { JobOutcome, RunEnd } from './record.ts'
import type { JobRun, TickRequest } from './tick-request.ts'

/** One call of a job's work. The election is kept until `allowRelease()`, even if the leadership is given up earlier. */
export class Attempt {
  readonly run: HeldLeadership & JobRun
  readonly #request: TickRequest
  readonly #clock: Clock
  readonly #releasable = deferred<void>()
  readonly #abandoned = deferred<undefined>()
  #patience: Timer | undefined

  constructor(request: TickRequest, attempt: number, leadership: HeldLeadership, clock: Clock) {
    this.run = Object.assign(leadership, { tick: new Date(request.tick), attempt })
    this.#request = request
    this.#clock = clock
    leadership.drainFirst(this.#releasable.promise)
  }

  /** Never rejects. */
  async execute(): Promise<RunEnd> {
    const { work } = this.#request.plan
    const working = (async () => work(this.run))()
    this.#request.attempt = working
    const failure = working.then(() => undefined, messageOf)
    const error = await Promise.race([failure, this.#abandoned.promise])
    return { outcome: this.#outcome(error), endedAt: this.#clock.wallMs(), error }
  }

  /** Aborts the work's signal, and stops waiting for the work after `patienceMs`. */
  interrupt(patienceMs: number): void {
    this.run.end('resigned')
    this.#patience ??= this.#clock.setTimer(patienceMs, () => this.#abandoned.resolve(undefined))
  }

  allowRelease(): void {
    this.#patience?.cancel()
    this.#releasable.resolve()
  }

  #outcome(error: string | undefined): JobOutcome {
    // Work may have stopped early only if it could see the loss. Synchronous work that outlasted its lease is complete.
    if (this.run.reason !== undefined || this.run.wasFoundExpired) return 'interrupted'
    if (this.#request.plan.source === 'node-cron') return 'ended'
    return error === undefined ? 'succeeded' : 'failed'
  }
}
