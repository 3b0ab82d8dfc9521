/**
 * One run of one process. It may be dead or frozen. The calls of its seams are counted, so that a fault can happen at
 * any of them. After its death the seams do nothing: the code that still runs until the end of the event has no effect,
 * and no event follows.
 *
 * Code cannot be stopped inside an event, because its microtasks always run to the end. So from the call at which the
 * process is stopped, its clock shows the time at which it resumes, and its effects on the world happen only then. From
 * outside this looks the same as a stopped process. If it is killed meanwhile, the effects never happen.
 */
import type { ProcessRun } from '../history/history.ts'
import { onGrain } from '../time/machine-clock.ts'
import type { Scheduler } from '../time/scheduler.ts'
import { Task, type Executor, type Phase } from '../time/task-queue.ts'

/** The calls by which a process acts on the world. `write`: its application writes to a resource. */
export const seamCalls = ['clock', 'timer', 'send', 'append', 'open', 'dial', 'write'] as const
export type SeamCall = (typeof seamCalls)[number]

interface Strike {
  readonly call: SeamCall | 'any'
  left: number
  readonly strike: () => void
}

export class Incarnation implements ProcessRun, Executor {
  readonly process: string
  readonly run: number
  readonly mark: number
  readonly #scheduler: Scheduler
  readonly #backlog: { readonly [phase in Phase]: Task[] } = { timer: [], input: [], poll: [] }
  readonly #atDeath: (() => void)[] = []
  #alive = true
  #frozen = false
  #frozenUntil = 0
  #catchingUp = false
  #strike: Strike | null = null
  /** Set while it is stopped inside an event: the effects of the rest of that event, in order. */
  #rest: (() => void)[] | null = null
  /** The delay of the present code's effects, in ms, for the rest of an event in which the process is stopped. */
  aheadMs = 0
  /** The number of seam calls so far. */
  calls = 0

  constructor(scheduler: Scheduler, process: string, run: number, mark: number) {
    this.#scheduler = scheduler
    this.process = process
    this.run = run
    this.mark = mark
  }

  get alive(): boolean {
    return this.#alive
  }

  get frozen(): boolean {
    return this.#frozen
  }

  get frozenUntil(): number {
    return this.#frozen ? this.#frozenUntil : this.#scheduler.now
  }

  /** Every seam calls this first. Returns false if the process is dead, or dies with this call. */
  touch(call: SeamCall): boolean {
    if (!this.#alive) return false
    this.calls++
    const armed = this.#strike
    if (armed !== null && (armed.call === 'any' || armed.call === call) && --armed.left <= 0) {
      this.#strike = null
      armed.strike()
      return this.#alive
    }
    return true
  }

  /** `strike` runs at the `count`-th next call. */
  arm(call: SeamCall | 'any', count: number, strike: () => void): void {
    this.#strike = { call, left: count, strike }
  }

  disarm(): void {
    this.#strike = null
  }

  /** The actions of the kernel when the process has ended, in this order. */
  atDeath(act: () => void): void {
    if (this.#alive) this.#atDeath.push(act)
  }

  die(): void {
    if (!this.#alive) return
    this.#alive = false
    this.#rest = null
    this.aheadMs = 0
    for (const act of this.#atDeath.splice(0)) act()
    for (const tasks of Object.values(this.#backlog)) tasks.length = 0
  }

  // ---- frozen: a stalled event loop, a stopped process ------------------------------------------------------------

  /** Nothing runs before this time. */
  freeze(untilMs: number): void {
    this.#frozen = true
    this.#frozenUntil = Math.max(this.#frozenUntil, untilMs)
    this.#scheduler.after(untilMs - this.#scheduler.now, () => this.#thaw())
  }

  /** True while it is stopped inside an event. */
  get isHalfWay(): boolean {
    return this.#rest !== null
  }

  /** Called by a strike. The present call and the rest of this event happen `forMs` later. */
  stopHalfWay(forMs: number): void {
    this.#rest = []
    this.freeze(onGrain(this.#scheduler.now + forMs))
    this.aheadMs = this.#frozenUntil - this.#scheduler.now
  }

  /** Runs an effect of the process now, or when it resumes. */
  act(effect: () => void): void {
    if (this.#rest === null) effect()
    else this.#rest.push(effect)
  }

  /** Ends the freeze early, unless the process is stopped inside an event: that event has already read its end time. */
  unfreeze(): void {
    if (this.isHalfWay) return
    this.#frozenUntil = this.#scheduler.now
    this.#thaw()
  }

  defer(task: Task): void {
    this.#backlog[task.phase].push(task)
  }

  #thaw(): void {
    if (!this.#alive || !this.#frozen || this.#catchingUp || this.#scheduler.now < this.#frozenUntil) return
    this.#catchingUp = true
    // Node runs timers in the order of their due times.
    this.#backlog.timer.sort((a, b) => a.at - b.at || a.order - b.order)
    this.#catchUp()
  }

  /** Runs one task of the backlog at a time. New ones are added to its end. */
  #catchUp(): void {
    if (this.#scheduler.now < this.#frozenUntil) {
      // The task has frozen the process again.
      this.#catchingUp = false
      return
    }
    const task = this.#restOfEvent() ?? this.#next()
    if (task === undefined) {
      this.#frozen = false
      this.#catchingUp = false
      return
    }
    this.#scheduler.after(0, () => this.#catchUp())
    this.#scheduler.perform(task)
  }

  #restOfEvent(): Task | undefined {
    const rest = this.#rest
    if (rest === null) return undefined
    this.#rest = null
    this.aheadMs = 0
    return new Input(this, () => {
      for (const effect of rest) if (this.#alive) effect()
    })
  }

  #next(): Task | undefined {
    for (const phase of ['timer', 'input', 'poll'] as const) {
      for (let task = this.#backlog[phase].shift(); task !== undefined; task = this.#backlog[phase].shift()) {
        if (!task.cancelled) return task
      }
    }
    return undefined
  }
}

/** Data for the process: a frame, an answer of the disk, or the end of a connection. */
export class Input extends Task {
  declare private readonly act: () => void

  constructor(process: Incarnation, act: () => void) {
    super(process, 'input')
    this.act = act
  }

  override get mark(): number {
    return 4
  }

  run(): void {
    this.act()
  }
}
