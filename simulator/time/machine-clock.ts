/**
 * The clocks of one machine as functions of true time. Between two faults they are straight lines, so reading one costs
 * a multiplication, and nothing needs an update when time passes.
 */
import type { ClockReadings } from '../../src/system/elapsed.ts'

export interface MachineClockOptions {
  /** How many ms they count in one ms of true time. */
  readonly rate: number
  /** The wall clock follows a time server, so it counts true time. @default false */
  readonly isSynchronized?: boolean | undefined
  /** The resolution in ms; 0: exact. */
  readonly tickMs: number
  /** The readings at true time 0. */
  readonly monotonicMs: number
  readonly wallMs: number
  readonly bootMs: number
}

/** The times of all events are multiples of this, in ms (1/1024), so that their sums are exact. */
const GRAIN = 1024

export function onGrain(ms: number): number {
  return Math.ceil(ms * GRAIN) / GRAIN
}

export class MachineClock implements ClockReadings {
  readonly #now: () => number
  readonly #tickMs: number
  readonly #isSynchronized: boolean
  #rate: number
  /** The true time of the last fault, and the readings at that instant. */
  #since = 0
  #monotonic: number
  #wall: number
  #boot: number
  #asleep = false

  constructor(options: MachineClockOptions, now: () => number) {
    this.#now = now
    this.#tickMs = options.tickMs
    this.#isSynchronized = options.isSynchronized === true
    this.#rate = options.rate
    this.#monotonic = options.monotonicMs
    this.#wall = options.wallMs
    this.#boot = options.bootMs
  }

  get rate(): number {
    return this.#rate
  }

  /** The reading in `aheadMs`, if there is no fault before. */
  monotonicMs(aheadMs = 0): number {
    return this.#ticked(this.#monotonic + (this.#asleep ? 0 : this.#counted(aheadMs)))
  }

  wallMs(aheadMs = 0): number {
    return this.#ticked(this.#wall + this.#countedByWall(aheadMs))
  }

  bootMs(aheadMs = 0): number {
    return this.#ticked(this.#boot + this.#counted(aheadMs))
  }

  /** The time since the last fault. */
  #counted(aheadMs: number): number {
    return (this.#now() + aheadMs - this.#since) * this.#rate
  }

  #countedByWall(aheadMs: number): number {
    return this.#isSynchronized ? this.#now() + aheadMs - this.#since : this.#counted(aheadMs)
  }

  #ticked(ms: number): number {
    return this.#tickMs === 0 ? ms : Math.floor(ms / this.#tickMs) * this.#tickMs
  }

  /** The earliest true time at which `monotonicMs()` reaches this value, if there is no fault before. */
  whenMonotonic(dueMs: number): number {
    const shown = this.#tickMs === 0 ? dueMs : Math.ceil(dueMs / this.#tickMs) * this.#tickMs
    const now = this.#now()
    // During a sleep the clock stands still, and would continue now at the earliest.
    if (this.#asleep) return onGrain(now + Math.max(1, (shown - this.#monotonic) / this.#rate))
    let at = onGrain(Math.max(now, this.#since + (shown - this.#monotonic) / this.#rate))
    // Division and multiplication round differently, and a timer must not fire early by this clock.
    while (this.#monotonicAt(at) < dueMs) at += 1 / GRAIN
    return at
  }

  #monotonicAt(at: number): number {
    return this.#ticked(this.#monotonic + (at - this.#since) * this.#rate)
  }

  setRate(rate: number): void {
    this.#bend()
    this.#rate = rate
  }

  stepWall(ms: number): void {
    this.#wall += ms
  }

  /** Stops monotonic time until `wake`. */
  sleep(): void {
    this.#bend()
    this.#asleep = true
  }

  wake(): void {
    this.#bend()
    this.#asleep = false
  }

  /** Restarts the machine. Monotonic and boot time start again. */
  reboot(): void {
    this.#bend()
    this.#monotonic = 1000
    this.#boot = 1000
  }

  #bend(): void {
    const now = this.#now()
    const counted = this.#counted(0)
    if (!this.#asleep) this.#monotonic += counted
    this.#wall += this.#countedByWall(0)
    this.#boot += counted
    this.#since = now
  }
}
