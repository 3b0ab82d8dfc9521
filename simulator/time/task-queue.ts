/** The tasks of the future, earliest first. At one instant they are in the order in which they were added. */

/** The owner of a task: one run of a process. */
export interface Executor {
  /** Identifies it in the trace. */
  readonly mark: number
  readonly alive: boolean
  /** True if it cannot run anything now. Its due tasks wait with it. */
  readonly frozen: boolean
  defer(task: Task): void
}

/** The order in which a process handles waiting tasks after a stall: timers, arrived data, polls. */
export type Phase = 'timer' | 'input' | 'poll'

export abstract class Task {
  // Set in the constructor, because field initialisers cost more than everything else here.
  /** The true time in ms. */
  declare at: number
  declare order: number
  /** Null: it belongs to the world, not to a process. */
  declare readonly process: Executor | null
  declare readonly phase: Phase
  /** A cancelled task stays in the queue and is skipped, because removing it would cost more. */
  declare cancelled: boolean

  constructor(process: Executor | null, phase: Phase) {
    this.at = 0
    this.order = 0
    this.process = process
    this.phase = phase
    this.cancelled = false
  }

  abstract run(): void

  /** Called when the task is due. Returns false if the task was moved elsewhere. */
  arrives(): boolean {
    return true
  }

  /** Called if the process is dead. */
  refused(): void {
    // Most tasks need no reaction.
  }

  /** A number that identifies this task in the trace. */
  abstract readonly mark: number
}

/**
 * Four children per node: half as deep as a binary heap, and with fewer cache misses. Times and orders have arrays of
 * their own, because V8 reads a field slowly from objects of more than four classes.
 */
export class TaskQueue {
  readonly #heap: Task[] = []
  readonly #times: number[] = []
  readonly #orders: number[] = []
  #order = 0

  get size(): number {
    return this.#heap.length
  }

  /** When the first task is due; undefined: there is none. */
  get nextAt(): number | undefined {
    return this.#times[0]
  }

  put(task: Task, at: number): void {
    task.at = at
    task.order = ++this.#order
    const times = this.#times
    let place = times.length
    // Of two tasks at one instant, the new one is the later.
    while (place > 0) {
      const above = (place - 1) >> 2
      if ((times[above] as number) <= at) break
      this.#move(above, place)
      place = above
    }
    this.#set(place, task, at, this.#order)
  }

  take(): Task | undefined {
    const heap = this.#heap
    const first = heap[0]
    const last = heap.pop()
    const at = this.#times.pop() as number
    const order = this.#orders.pop() as number
    if (last !== undefined && heap.length > 0) this.#sink(last, at, order)
    return first
  }

  #sink(task: Task, at: number, order: number): void {
    const times = this.#times
    const orders = this.#orders
    const { length } = times
    let place = 0
    for (let child = 1; child < length; child = 4 * place + 1) {
      let least = child
      let leastAt = times[child] as number
      const end = Math.min(child + 4, length)
      for (let other = child + 1; other < end; other++) {
        const otherAt = times[other] as number
        if (
          otherAt < leastAt ||
          (otherAt === leastAt && (orders[other] as number) < (orders[least] as number))
        ) {
          least = other
          leastAt = otherAt
        }
      }
      if (at < leastAt || (at === leastAt && order < (orders[least] as number))) break
      this.#move(least, place)
      place = least
    }
    this.#set(place, task, at, order)
  }

  #move(from: number, to: number): void {
    this.#set(to, this.#heap[from] as Task, this.#times[from] as number, this.#orders[from] as number)
  }

  #set(place: number, task: Task, at: number, order: number): void {
    this.#heap[place] = task
    this.#times[place] = at
    this.#orders[place] = order
  }

  /** Reorders the tasks for which `move` returns another time. Those of one instant keep their order. */
  reschedule(move: (task: Task) => number): void {
    const tasks = this.#heap.filter((task) => !task.cancelled)
    for (const task of tasks) task.at = move(task)
    for (const list of [this.#heap, this.#times, this.#orders]) list.length = 0
    for (const [place, task] of tasks.toSorted((a, b) => a.at - b.at || a.order - b.order).entries())
      this.#set(place, task, task.at, task.order)
  }
}
