import type { Clock } from '../../seams/clock.ts'
import type { View } from './election-table.ts'

/** No session lives longer than this without a renewal. */
const REMEMBERED_MS = 3 * 3_600_000

interface Offset {
  /** The server's time minus `clock.monotonicMs()`. The delay of an answer can only make it too low. */
  readonly ms: number
  /** When a higher offset was first seen after it. */
  untilMs: number
}

/**
 * Translates the server's times to the monotonic clock of this process. It uses the lowest recent offset between the
 * two, so a forward step of the server's clock ends no lease early.
 */
export class ServerClock {
  readonly #clock: Clock
  /** Ascending by offset and by time, so the first entry within a window is the lowest. */
  #offsets: Offset[] = []
  #clockId: View['clockId']
  #sameSinceMs = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Every time that was written after this `clock.monotonicMs()` has come from the clock that the server has now. */
  get sameSinceMs(): number {
    return this.#sameSinceMs
  }

  /** Call it with each answer to a session. */
  sawSource(clockId: View['clockId']): void {
    if (clockId === this.#clockId) return
    this.#clockId = clockId
    this.#sameSinceMs =
      clockId === undefined ? -Infinity : clockId === null ? Infinity : this.#clock.monotonicMs()
  }

  /** Call this with the server's time in each answer. */
  saw(nowUs: number): void {
    const nowMs = this.#clock.monotonicMs()
    const ms = Math.floor(nowUs / 1000 - nowMs)
    // The local wall clock is the only evidence of a step before the first answer.
    if (this.#offsets.length === 0) this.#offsets.push({ ms: this.#clock.wallMs() - nowMs, untilMs: nowMs })
    this.#offsets.at(-1)!.untilMs = nowMs
    this.#offsets = this.#offsets.filter((each) => each.ms < ms && each.untilMs > nowMs - REMEMBERED_MS)
    this.#offsets.push({ ms, untilMs: Infinity })
  }

  /**
   * Returns a lower bound on the server's current time, ignoring any forward step of its clock within the last
   * `windowMs`.
   */
  earliestUs(windowMs = 0): number {
    const nowMs = this.#clock.monotonicMs()
    const lowest = this.#offsets.find(({ untilMs }) => untilMs > nowMs - windowMs)
    return Math.floor((nowMs + (lowest?.ms ?? 0)) * 1000)
  }

  /**
   * Returns the latest `clock.monotonicMs()` that a server time can correspond to, if it was written within the last
   * `windowMs`.
   */
  latestMs(timeUs: number, windowMs: number): number {
    return this.#clock.monotonicMs() + (timeUs - this.earliestUs(windowMs)) / 1000
  }
}
