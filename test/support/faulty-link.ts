import type { Clock } from '../../src/seams/clock.ts'

/** The connection of one process to a store in memory, with faults. */
export class FaultyLink {
  isCut = false
  isDead = false
  losesNextReply = false
  replyDelayMs = 0
  readonly #store: Clock
  readonly #process: Clock

  constructor(store: Clock, process: Clock) {
    this.#store = store
    this.#process = process
  }

  /** If the answer is lost, `broken` is called. Without `broken` the request stays pending. */
  request<T>(apply: () => T, answered: (answer: T) => void, broken: () => void = () => undefined): void {
    if (this.#isClosed()) return
    this.#store.afterPoll(() => {
      if (this.#isClosed()) return
      const answer = apply()
      this.arrive(this.losesNextReply ? broken : () => answered(answer))
      this.losesNextReply = false
    })
  }

  /** Delivers a message of the store. */
  arrive(run: () => void): void {
    const arrive = (): void => {
      if (!this.#isClosed()) run()
    }
    if (this.#isClosed()) return
    if (this.replyDelayMs > 0) this.#store.setTimer(this.replyDelayMs, arrive)
    else this.#process.afterPoll(arrive)
  }

  #isClosed(): boolean {
    return this.isCut || this.isDead
  }
}
