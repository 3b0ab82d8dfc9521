/** What a store holds under a name, such as jobs or a spread. It is read only while somebody looks at the dashboard or scrapes the metrics. */

const REFRESH_MS = 2000
/** Most names are plain elections. */
const WHILE_EMPTY_MS = 15_000

export class StoreWatch<T> {
  readonly #read: () => Promise<readonly T[]>
  #records: readonly T[] = []
  #nextReadMs = 0

  constructor(read: () => Promise<readonly T[]>) {
    // The election's own state shows an outage, and outdated records would hide it.
    this.#read = () => read().catch(() => [])
  }

  /** Returns the latest answer, and asks for a newer one if it is time. */
  look(): readonly T[] {
    if (performance.now() >= this.#nextReadMs) void this.#refresh()
    return this.#records
  }

  async #refresh(): Promise<void> {
    this.#nextReadMs = Infinity
    this.#records = await this.#read()
    this.#nextReadMs = performance.now() + (this.#records.length > 0 ? REFRESH_MS : WHILE_EMPTY_MS)
  }
}
