/** True time and its events. One task runs after the other, with nothing in between. */
import { onGrain } from './machine-clock.ts'
import type { Executor } from './task-queue.ts'
import { Task, TaskQueue } from './task-queue.ts'

/** Called with every task before it runs. */
export interface Watcher {
  began(at: number, mark: number, process: number): void
}

export class Scheduler {
  /** The true time in ms. It changes only between tasks. */
  now = 0
  /** The number of tasks that have run. */
  events = 0
  /** The process whose task is running; null for one of the world, and between tasks. */
  running: Executor | null = null
  readonly #queue = new TaskQueue()
  readonly #drain: () => void
  readonly #watcher: Watcher

  /** `drain` runs all microtasks. */
  constructor(drain: () => void, watcher: Watcher) {
    this.#drain = drain
    this.#watcher = watcher
  }

  put(task: Task, at: number): void {
    this.#queue.put(task, at > this.now ? at : this.now)
  }

  /** Runs `act` in the world, `delayMs` from now. */
  after(delayMs: number, act: () => void): void {
    this.put(new WorldTask(act), onGrain(this.now + delayMs))
  }

  /** Runs the next task at or before `endMs`. If there is none, sets the time to `endMs` and returns false. */
  step(endMs: number): boolean {
    for (;;) {
      const at = this.#queue.nextAt
      const next = at === undefined || at > endMs ? undefined : this.#queue.take()
      if (next === undefined) {
        this.now = endMs
        return false
      }
      if (next.cancelled) continue
      this.now = next.at
      if (!next.arrives()) continue
      const { process } = next
      if (process === null || (process.alive && !process.frozen)) {
        this.perform(next)
        return true
      }
      if (process.alive) process.defer(next)
      else next.refused()
    }
  }

  /** Runs a task that waited elsewhere. */
  perform(task: Task): void {
    this.events++
    this.#watcher.began(this.now, task.mark, task.process === null ? 0 : task.process.mark)
    this.running = task.process
    task.run()
    this.#drain()
    this.running = null
  }

  /** A clock has changed, so its tasks are due at other times. */
  reschedule(process: Executor, move: (task: Task) => number): void {
    this.#queue.reschedule((task) => (task.process === process ? Math.max(this.now, move(task)) : task.at))
  }
}

export class WorldTask extends Task {
  declare private readonly act: () => void

  constructor(act: () => void) {
    super(null, 'input')
    this.act = act
  }

  override get mark(): number {
    return 1
  }

  run(): void {
    this.act()
  }
}
