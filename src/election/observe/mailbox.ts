/** Keeps the newest value until it is read. */
export class Mailbox<T> {
  readonly #readers: {
    readonly resolve: (result: IteratorResult<T, undefined>) => void
    readonly reject: (error: unknown) => void
  }[] = []
  #value: { readonly value: T } | undefined
  #failure: { readonly error: unknown } | undefined
  #ended = false

  put(value: T): void {
    if (this.#ended) return
    const reader = this.#readers.shift()
    if (reader === undefined) this.#value = { value }
    else reader.resolve({ done: false, value })
  }

  /** Ends the stream, and drops any unread value. */
  end(): void {
    this.#ended = true
    this.#value = undefined
    for (const reader of this.#readers.splice(0)) reader.resolve({ done: true, value: undefined })
  }

  /** The next read rejects with the error, and later reads see the end of the stream. */
  fail(error: unknown): void {
    if (this.#ended) return
    const reader = this.#readers.shift()
    if (reader === undefined) this.#failure = { error }
    else reader.reject(error)
    this.end()
  }

  async take(): Promise<IteratorResult<T, undefined>> {
    if (this.#failure !== undefined) {
      const { error } = this.#failure
      this.#failure = undefined
      throw error
    }
    if (this.#value !== undefined) {
      const { value } = this.#value
      this.#value = undefined
      return { done: false, value }
    }
    if (this.#ended) return { done: true, value: undefined }
    return new Promise((resolve, reject) => this.#readers.push({ resolve, reject }))
  }
}
