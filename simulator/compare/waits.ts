/** Waits for conditions, each with a time limit. All of them end when the run does. */
export class Waits {
  readonly #ended: AbortSignal
  readonly #looks = new Set<() => void>()

  constructor(ended: AbortSignal) {
    this.#ended = ended
  }

  /** Called when a condition may have changed. */
  look(): void {
    for (const check of this.#looks) check()
  }

  /**
   * Waits until `holds` returns true, or until the time is over, unless `late` returns an error. @throws the reason of
   * the end
   */
  wait(holds: () => boolean, limitMs: number, late: () => Error | undefined): Promise<void> {
    const ended = this.#ended
    return new Promise((resolve, reject) => {
      if (ended.aborted) return reject(ended.reason as Error)
      const settle = (error?: Error): void => {
        clearTimeout(limit)
        this.#looks.delete(check)
        ended.removeEventListener('abort', aborted)
        if (error === undefined) resolve()
        else reject(error)
      }
      const aborted = (): void => settle(ended.reason as Error)
      const check = (): void => {
        if (holds()) settle()
      }
      const limit = setTimeout(() => settle(late()), limitMs)
      ended.addEventListener('abort', aborted)
      this.#looks.add(check)
      check()
    })
  }
}
