import type { Clock } from '../../seams/clock.ts'

/** Ten times as long as a small API server needs. */
const STARTING_MS = 10_000

/** An API server that starts refuses everybody until it has read its Roles. Shared by the attempts to reach it. */
export class ServerStart {
  readonly #clock: Clock
  #wasAway = false
  #overAtMs = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  missed(): void {
    this.#wasAway = true
  }

  reached(): void {
    if (this.#wasAway) this.#overAtMs = this.#clock.monotonicMs() + STARTING_MS
    this.#wasAway = false
  }

  get mayBeUnderWay(): boolean {
    return this.#clock.monotonicMs() < this.#overAtMs
  }
}
