/**
 * An AbortSignal that is created only when it is first read. Creating and aborting one takes a tenth of a whole
 * campaign's CPU time, and most are never read.
 */
export class LateSignal {
  #controller: AbortController | undefined
  #reason: (() => unknown) | undefined

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController()
      if (this.#reason !== undefined) this.#controller.abort(this.#reason())
    }
    return this.#controller.signal
  }

  /** Call this only once. */
  abort(reason: () => unknown): void {
    this.#reason = reason
    this.#controller?.abort(reason())
  }
}
