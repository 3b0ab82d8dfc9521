/**
 * After a jump of the clock, the proposer would release all elections at its next step. Their leaders may still be
 * stopping, and count on the rest of the lease. So the proposer pauses until they have released, or the lease is over.
 * To the protocol this is a paused process.
 */
import { holderValidityMs, type ClockBounds } from '../../lease/deadline.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Renewal } from '../../contract/backend.ts'

interface PausedSession {
  leads(): boolean
  /** Called once for each jump, with the renewal that does not count any more. */
  jumped(renewal: Renewal): void
}

export class JumpPause {
  readonly #clock: Clock
  readonly #bounds: ClockBounds
  readonly #session: PausedSession
  #jumpedAfter: Renewal | undefined
  /** Undefined: there is no pause. */
  #delayed: (() => void)[] | undefined

  constructor(clock: Clock, bounds: ClockBounds, session: PausedSession) {
    this.#clock = clock
    this.#bounds = bounds
    this.#session = session
  }

  /** Runs a step of the proposer now, or after the pause. `renewal` is the newest one. */
  run(renewal: Renewal | null, step: () => void): void {
    if (this.update(renewal)) this.#delayed?.push(step)
    else step()
  }

  /** Begins or ends the pause. Returns true while it lasts. */
  update(renewal: Renewal | null): boolean {
    if (renewal === null) return false
    const { sentAt, grantedMs } = renewal
    if (sentAt !== this.#jumpedAfter?.sentAt && this.#clock.elapsedMs(sentAt) === Infinity) {
      this.#jumpedAfter = renewal
      this.#delayed = []
      this.#session.jumped(renewal)
    }
    const delayed = this.#delayed
    if (delayed === undefined) return false
    const passedMs = this.#clock.monotonicMs() - sentAt.monotonicMs
    if (this.#session.leads() && passedMs < holderValidityMs(grantedMs, this.#bounds)) return true
    this.#delayed = undefined
    for (const step of delayed) step()
    return false
  }
}
