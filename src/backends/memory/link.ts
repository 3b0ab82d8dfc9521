import type { Clock, Timer } from '../../seams/clock.ts'

/** The delay before an unanswered request is sent again, in ms. */
const RETRY_MS = 100

export interface LinkWatch {
  killed(): void
  /** Called when the connection works again, so that missed messages can be requested. */
  healed?(): void
}

/**
 * The simulated connection between one backend and the arbiter. A message is delivered in the poll phase of the
 * receiver's clock, so after a stall, timers fire before it is read, as with a real socket.
 */
export class Link {
  readonly #arbiter: Clock
  readonly #client: Clock
  readonly #watches = new Set<LinkWatch>()
  #up = true
  #killed = false
  #repliesToLose = 0
  #replyDelayMs = 0

  constructor(arbiter: Clock, client: Clock) {
    this.#arbiter = arbiter
    this.#client = client
  }

  get killed(): boolean {
    return this.#killed
  }

  toArbiter(deliver: () => void): void {
    if (!this.#carries()) return
    this.#arbiter.afterPoll(() => {
      if (this.#carries()) deliver()
    })
  }

  toClient(deliver: () => void): void {
    if (!this.#carries()) return
    if (this.#repliesToLose > 0) {
      this.#repliesToLose--
      return
    }
    const arrive = (): void => {
      this.#client.afterPoll(() => {
        if (this.#carries()) deliver()
      })
    }
    if (this.#replyDelayMs > 0) this.#arbiter.setTimer(this.#replyDelayMs, arrive)
    else arrive()
  }

  /**
   * Runs `request` at the arbiter and resolves with its result. It is resent until the reply arrives or `signal`
   * aborts, but it runs only once. If the process is killed, the promise never settles.
   */
  ask<Answer>(request: () => Answer, signal?: AbortSignal): Promise<Answer> {
    const answer = Promise.withResolvers<Answer>()
    let answered: (() => void) | undefined
    let timer: Timer | undefined
    const stop = (): void => {
      timer?.cancel()
      watch.cancel()
      signal?.removeEventListener('abort', abort)
    }
    const abort = (): void => {
      stop()
      answer.reject(signal?.reason)
    }
    const arrive = (): void => {
      stop()
      answered?.()
    }
    const send = (): void => {
      this.toArbiter(() => {
        answered ??= settled(request, answer)
        this.toClient(arrive)
      })
      timer = this.#client.setTimer(RETRY_MS, send)
    }
    const watch = this.watch({ killed: () => timer?.cancel() })
    signal?.addEventListener('abort', abort, { once: true })
    if (signal?.aborted === true) abort()
    else if (!this.#killed) send()
    return answer.promise
  }

  cut(): void {
    this.#up = false
  }

  heal(): void {
    if (this.#up) return
    this.#up = true
    for (const watch of this.#watches) watch.healed?.()
  }

  loseReplies(count: number): void {
    this.#repliesToLose += count
  }

  delayReplies(ms: number): void {
    this.#replyDelayMs = ms
  }

  /** Ends the process. None of its callbacks is called again. */
  kill(): void {
    this.#killed = true
    for (const watch of this.#watches) watch.killed()
    this.#watches.clear()
  }

  watch(watch: LinkWatch): { cancel(): void } {
    if (this.#killed) watch.killed()
    else this.#watches.add(watch)
    return { cancel: () => void this.#watches.delete(watch) }
  }

  #carries(): boolean {
    return this.#up && !this.#killed
  }
}

/** Runs `request` now, and returns a function that settles `answer` with its outcome. */
function settled<Answer>(request: () => Answer, answer: PromiseWithResolvers<Answer>): () => void {
  try {
    const value = request()
    return () => answer.resolve(value)
  } catch (error) {
    return () => answer.reject(error)
  }
}
