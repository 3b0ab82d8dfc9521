/**
 * The timers of one peer, by name. Setting a timer replaces the one before. A timer that is only postponed, as that of
 * an election is with every heartbeat, keeps its handle and checks the new time when it fires. So most settings cost
 * almost nothing.
 */
import type { Clock, Timer } from '../../../seams/clock.ts'

interface Named {
  /** The next callback: a timer, or the end of a poll phase. */
  handle: Timer
  /** When the handle fires. The due time can be postponed without replacing it, but not brought forward. */
  firesAt: number
  dueAt: number
  /** True if one poll phase must pass first. */
  accuses: boolean
  fire: (lateMs: number) => void
}

export class NamedTimers {
  readonly #clock: Clock
  readonly #timers = new Map<string, Named>()
  readonly #lagged: (lateMs: number) => void
  #stopped = false

  /** `lagged` is called for every timer, with how late it fired. */
  constructor(clock: Clock, lagged: (lateMs: number) => void = () => undefined) {
    this.#clock = clock
    this.#lagged = lagged
  }

  set(name: string, delayMs: number, fire: () => void): void {
    this.#set(name, delayMs, fire, false)
  }

  /**
   * Sets a timer whose expiry suspects another process. After a stall, timers fire before pending frames are read, so
   * this one waits for them. The argument of `fire` is how late this process was.
   */
  setAccusation(name: string, delayMs: number, fire: (lateMs: number) => void): void {
    this.#set(name, delayMs, fire, true)
  }

  /** Fires when everything that has arrived was read. */
  setAfterPoll(name: string, fire: () => void): void {
    this.cancel(name)
    if (this.#stopped) return
    const handle = this.#clock.afterPoll(() => {
      this.#timers.delete(name)
      fire()
    })
    // Timers that are set meanwhile do not wait for the end of this poll phase.
    this.#timers.set(name, { handle, firesAt: Infinity, dueAt: 0, accuses: false, fire })
  }

  has(name: string): boolean {
    return this.#timers.has(name)
  }

  cancel(name: string): void {
    this.#timers.get(name)?.handle.cancel()
    this.#timers.delete(name)
  }

  /** Cancels all timers. New ones are ignored. */
  stop(): void {
    this.#stopped = true
    for (const { handle } of this.#timers.values()) handle.cancel()
    this.#timers.clear()
  }

  #set(name: string, delayMs: number, fire: (lateMs: number) => void, accuses: boolean): void {
    if (this.#stopped) return
    const dueAt = this.#clock.monotonicMs() + delayMs
    const known = this.#timers.get(name)
    if (known !== undefined && known.firesAt <= dueAt) {
      Object.assign(known, { dueAt, accuses, fire })
      return
    }
    known?.handle.cancel()
    const handle = this.#clock.setTimer(delayMs, () => this.#check(name))
    this.#timers.set(name, { handle, firesAt: dueAt, dueAt, accuses, fire })
  }

  #check(name: string): void {
    const timer = this.#timers.get(name)
    if (timer === undefined) return
    const now = this.#clock.monotonicMs()
    const leftMs = timer.dueAt - now
    const lateMs = Math.max(0, now - timer.firesAt)
    this.#lagged(lateMs)
    if (leftMs > 0) {
      timer.firesAt = timer.dueAt
      timer.handle = this.#clock.setTimer(leftMs, () => this.#check(name))
    } else if (timer.accuses) this.setAfterPoll(name, () => timer.fire(lateMs))
    else {
      this.#timers.delete(name)
      timer.fire(lateMs)
    }
  }
}
