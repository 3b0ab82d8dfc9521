/** Faults of time on one machine: its clocks, and pauses of its process. */
import type { ClockJumps } from './clock-jumps.ts'
import type { Disk } from '../disk/disk.ts'
import type { Incarnation, SeamCall } from '../world/incarnation.ts'
import type { Reported } from '../history/judge.ts'
import type { MachineClock } from './machine-clock.ts'
import { dueAt } from './process-clock.ts'
import type { Scheduler } from './scheduler.ts'

/** The machine with the clocks. */
export interface ClockOwner {
  readonly clock: MachineClock
  readonly disk: Disk | null
  readonly process: Incarnation | null
  /** Counts and reports a fault. */
  did(fault: string): void
  tell(reported: Reported): void
}

export class TimeFaults {
  readonly #owner: ClockOwner
  readonly #scheduler: Scheduler
  readonly #jumps: ClockJumps
  /** With this policy of its process up to 50 ms of sleep are not counted, as documented. */
  readonly #ignoresSleep: boolean
  #asleep = false

  constructor(owner: ClockOwner, scheduler: Scheduler, jumps: ClockJumps, ignoresSleep: boolean) {
    this.#owner = owner
    this.#scheduler = scheduler
    this.#jumps = jumps
    this.#ignoresSleep = ignoresSleep
  }

  get asleep(): boolean {
    return this.#asleep
  }

  /**
   * The process, unless it is stopped inside an event. In that case it has seen the clock of the time at which it
   * resumes, so no fault may change its clock now.
   */
  get #running(): Incarnation | null {
    const { process } = this.#owner
    return process?.alive === true && !process.isHalfWay ? process : null
  }

  /** Like SIGSTOP, or a slow page fault. It may happen inside an event, before a seam call. */
  pauseAt(call: SeamCall | 'any', count: number, forMs: number): void {
    const { process } = this.#owner
    process?.arm(call, count, () => {
      this.#owner.did(`pause at ${call}`)
      process.stopHalfWay(forMs)
      // Checkers that measure the time without faults need to know when it resumed.
      process.act(() => this.#owner.tell({ type: 'fault', fault: 'goes on' }))
    })
  }

  stall(forMs: number): void {
    const process = this.#running
    if (process === null) return
    this.#owner.did('stall')
    process.freeze(this.#scheduler.now + forMs)
  }

  pause(forMs: number): void {
    const process = this.#running
    if (process === null) return
    this.#owner.did('pause')
    process.freeze(this.#scheduler.now + forMs)
    this.#owner.disk?.hold()
    this.#scheduler.after(forMs, () => this.#owner.disk?.release())
  }

  suspend(forMs: number): void {
    const process = this.#running
    if (process === null || this.#asleep || this.#ignoresSleep) return
    if (!this.#jumps.admits({ at: this.#scheduler.now, ms: forMs, isSleep: true })) return
    this.#owner.did('suspend')
    this.#asleep = true
    this.#owner.clock.sleep()
    this.#owner.disk?.hold()
    this.#scheduler.after(forMs, () => this.wake())
    process.freeze(this.#scheduler.now + forMs)
  }

  wake(): void {
    if (!this.#asleep) return
    this.#asleep = false
    this.#owner.clock.wake()
    this.#owner.disk?.release()
  }

  setRate(rate: number): void {
    const { process, clock } = this.#owner
    if (process?.isHalfWay === true) return
    this.#owner.did('clock rate')
    clock.setRate(rate)
    if (process !== null) this.#scheduler.reschedule(process, dueAt)
  }

  stepWall(ms: number): void {
    // The clock of a sleeping machine cannot be set.
    if (this.#asleep || this.#owner.process?.isHalfWay === true) return
    if (!this.#jumps.admits({ at: this.#scheduler.now, ms, isSleep: false })) return
    this.#owner.did('clock step')
    this.#owner.clock.stepWall(ms)
  }
}
