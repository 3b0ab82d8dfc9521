import { LateSignal } from '../seams/late-signal.ts'

type Run<Id> = (id: Id, stop: Stop) => Promise<void>

interface Task {
  readonly stop: Stop
  readonly done: Promise<void>
}

/** One reason serves all tasks, because the default reason captures a stack trace each time. */
const UNWANTED = new Error('the task is no longer wanted')

/** Tells a task to stop. It creates an AbortSignal only on demand, because one for each key would slow down handovers. */
export class Stop {
  isRequested = false
  onRequest: (() => void) | undefined
  readonly #late = new LateSignal()

  get signal(): AbortSignal {
    return this.#late.signal
  }

  request(): void {
    if (this.isRequested) return
    this.isRequested = true
    this.onRequest?.()
    this.#late.abort(() => UNWANTED)
  }
}

/** Runs one task for each wanted id. An id that is dropped and wanted again waits for its earlier task to end. */
export class TaskSet<Id> {
  readonly #run: Run<Id>
  readonly #fail: (error: unknown) => void
  readonly #tasks = new Map<Id, Task>()
  #wanted = new Set<Id>()

  constructor(run: Run<Id>, fail: (error: unknown) => void) {
    this.#run = run
    this.#fail = fail
  }

  /** Aborts the tasks of all other ids, and starts those that are missing. */
  want(ids: Iterable<Id>): void {
    this.#wanted = new Set(ids)
    for (const [id, { stop }] of this.#tasks) if (!this.#wanted.has(id)) stop.request()
    for (const id of this.#wanted) if (!this.#tasks.has(id)) this.#start(id)
  }

  isStopping(id: Id): boolean {
    return this.#tasks.get(id)?.stop.isRequested === true
  }

  /** Aborts all tasks, and resolves when they have ended. */
  async stop(): Promise<void> {
    this.want([])
    await Promise.all([...this.#tasks.values()].map(({ done }) => done))
  }

  #start(id: Id): void {
    const stop = new Stop()
    // The task starts after it is registered, because it may call `want()` itself.
    const done = Promise.resolve().then(() => this.#complete(id, stop))
    this.#tasks.set(id, { stop, done })
  }

  async #complete(id: Id, stop: Stop): Promise<void> {
    if (!stop.isRequested) await this.#run(id, stop).catch(this.#fail)
    this.#tasks.delete(id)
    if (stop.isRequested && this.#wanted.has(id)) this.#start(id)
  }
}
