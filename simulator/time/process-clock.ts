/** The Clock seam of one run of a process, on the clocks of its machine. */
import type { Clock, Instant, Timer } from '../../src/seams/clock.ts'
import { anchor, elapsedSince, type ClockReadings, type ClockStepPolicy } from '../../src/system/elapsed.ts'
import type { Incarnation } from '../world/incarnation.ts'
import type { MachineClock } from './machine-clock.ts'
import type { Scheduler } from './scheduler.ts'
import type { Stream } from '../plan/random-streams.ts'
import { Task } from './task-queue.ts'

export interface ProcessClockOptions {
  readonly scheduler: Scheduler
  readonly machine: MachineClock
  readonly process: Incarnation
  readonly onClockStep: ClockStepPolicy
  /** The largest delay of a timer, in ms. */
  readonly lateMs: number
  readonly chance: Stream
}

const dead: Timer = { cancel: () => undefined }

export class ProcessClock implements Clock {
  readonly #options: ProcessClockOptions
  /**
   * The machine's clocks as this process sees them. If it is stopped inside an event, they show the time at which it
   * resumes.
   */
  readonly #seen: ClockReadings
  /** Reads the clock from outside, which is not a call of the process. */
  #inspected = false

  constructor(options: ProcessClockOptions) {
    this.#options = options
    const { machine, process } = options
    const aheadMs = (): number => (this.#inspected ? 0 : process.aheadMs)
    this.#seen = {
      monotonicMs: () => machine.monotonicMs(aheadMs()),
      wallMs: () => machine.wallMs(aheadMs()),
      bootMs: () => machine.bootMs(aheadMs()),
    }
  }

  /** Readings inside `check` neither count as calls nor cause faults. */
  inspect<T>(read: () => T): T {
    this.#inspected = true
    try {
      return read()
    } finally {
      this.#inspected = false
    }
  }

  holderInstant(): Instant {
    this.#touch()
    return anchor(this.#seen)
  }

  elapsedMs(since: Instant): number {
    this.#touch()
    return elapsedSince(this.#seen, since, this.#options.onClockStep)
  }

  /** By far the most frequent reading, so it goes no detour. */
  monotonicMs(): number {
    const { machine, process } = this.#options
    if (this.#inspected) return machine.monotonicMs()
    process.touch('clock')
    return machine.monotonicMs(process.aheadMs)
  }

  wallMs(): number {
    this.#touch()
    return this.#seen.wallMs()
  }

  setTimer(delayMs: number, fire: () => void): Timer {
    if (Number.isNaN(delayMs)) throw new RangeError('setTimer: the delay is NaN')
    const { scheduler, machine, process, lateMs, chance } = this.#options
    if (!process.touch('timer')) return dead
    const task = new TimerTask(
      scheduler,
      machine,
      process,
      this.#seen.monotonicMs() + Math.max(0, delayMs),
      fire,
    )
    const lateness = lateMs === 0 ? 0 : lateMs * chance.next()
    scheduler.put(task, task.dueAt() + lateness)
    return task
  }

  afterPoll(run: () => void): Timer {
    const { scheduler, process } = this.#options
    if (!process.touch('timer')) return dead
    const task = new PollTask(process, run)
    scheduler.put(task, scheduler.now)
    return task
  }

  #touch(): void {
    if (!this.#inspected) this.#options.process.touch('clock')
  }
}

export class TimerTask extends Task implements Timer {
  declare private readonly scheduler: Scheduler
  declare private readonly machine: MachineClock
  declare private readonly dueMs: number
  declare private readonly fire: () => void

  constructor(
    scheduler: Scheduler,
    machine: MachineClock,
    process: Incarnation,
    dueMs: number,
    fire: () => void,
  ) {
    super(process, 'timer')
    this.scheduler = scheduler
    this.machine = machine
    this.dueMs = dueMs
    this.fire = fire
  }

  override get mark(): number {
    return 2
  }

  cancel(): void {
    this.cancelled = true
  }

  /** In true time, at the present rate of the clock. */
  dueAt(): number {
    return this.machine.whenMonotonic(this.dueMs)
  }

  run(): void {
    // The machine has slept, or its clock has become slower.
    if (this.machine.monotonicMs() < this.dueMs) this.scheduler.put(this, this.dueAt())
    else this.fire()
  }
}

/** True time at which a task is due, after the clock of its machine was bent. */
export function dueAt(task: Task): number {
  return task instanceof TimerTask ? task.dueAt() : task.at
}

class PollTask extends Task implements Timer {
  declare private readonly act: () => void

  constructor(process: Incarnation, act: () => void) {
    super(process, 'poll')
    this.act = act
  }

  override get mark(): number {
    return 3
  }

  cancel(): void {
    this.cancelled = true
  }

  run(): void {
    this.act()
  }
}
