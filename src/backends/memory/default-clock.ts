import type { Clock, Timer } from '../../seams/clock.ts'
import { areTimersFake, presentTime, systemClock, type SystemTime } from '../../system/clock.ts'

/** The system's clock, which follows a test runner that fakes or restores the timers. */
export function defaultClock(): Clock {
  return {
    ...systemClock({ time: new FollowingTime() }),
    // Schedules follow the date that a test sets, although leases do not.
    wallMs: () => Date.now(),
  }
}

interface Timeout {
  readonly fire: () => void
  readonly dueMs: number
  handle: unknown
}

/**
 * Fake clocks begin at other values than the real ones, and neither fires the other's timers. So a switch between them
 * would end every lease, and strand the timers that renew or replace it. After a switch, these clocks go on from where
 * they were, and the pending timers are set again.
 */
class FollowingTime implements SystemTime {
  #globals = { setTimeout, performance, Date }
  #time = presentTime()
  #offsets = { monotonicMs: 0, wallMs: 0 }
  readonly #pending = new Set<Timeout>()

  monotonicMs(): number {
    return this.#followed().monotonicMs() + this.#offsets.monotonicMs
  }

  wallMs(): number {
    return this.#followed().wallMs() + this.#offsets.wallMs
  }

  bootMs(): number {
    return this.#time.bootMs()
  }

  setTimeout(fire: () => void, delayMs: number): Timeout {
    const timeout = { fire, dueMs: this.monotonicMs() + delayMs, handle: undefined }
    this.#pending.add(timeout)
    this.#arm(timeout, delayMs)
    return timeout
  }

  clearTimeout(timeout: Timeout): void {
    if (this.#pending.delete(timeout)) this.#time.clearTimeout(timeout.handle)
  }

  /**
   * Messages must not wait for a faked `setImmediate`, or a test that awaits any call would hang. A message takes two of
   * these steps, and the timers may be faked in between, so each step checks for itself.
   */
  setImmediate(run: () => void): Timer {
    if (areTimersFake()) return inMicrotask(run)
    const time = this.#followed()
    const handle = time.setImmediate(run)
    return { cancel: () => time.clearImmediate(handle) }
  }

  clearImmediate(immediate: Timer): void {
    immediate.cancel()
  }

  #arm(timeout: Timeout, delayMs: number): void {
    timeout.handle = this.#time.setTimeout(() => {
      this.#pending.delete(timeout)
      timeout.fire()
    }, delayMs)
  }

  #followed(): SystemTime {
    const [known, before] = [this.#globals, this.#time]
    if (known.setTimeout === setTimeout && known.performance === performance && known.Date === Date)
      return before
    this.#globals = { setTimeout, performance, Date }
    const time = (this.#time = presentTime())
    const offsets = this.#offsets
    // Whole ms keep fake time free of rounding errors.
    offsets.monotonicMs += Math.ceil(before.monotonicMs() - time.monotonicMs())
    offsets.wallMs += before.wallMs() - time.wallMs()
    for (const timeout of this.#pending) {
      before.clearTimeout(timeout.handle)
      this.#arm(timeout, Math.max(0, Math.ceil(timeout.dueMs - this.monotonicMs())))
    }
    return time
  }
}

/**
 * Uses a promise, because Jest fakes `queueMicrotask`, and a real `setImmediate` would let fake time pass meanwhile.
 */
function inMicrotask(run: () => void): Timer {
  let isCancelled = false
  void Promise.resolve().then(() => isCancelled || run())
  return { cancel: () => void (isCancelled = true) }
}
