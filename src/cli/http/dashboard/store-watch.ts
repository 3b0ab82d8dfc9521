/** Something in the store, such as jobs or a spread. It is read only while somebody looks at the dashboard or scrapes the metrics. */
import type { StoredWork } from '../../diagnosis/store-reader.ts'
import { readable } from '../../terminal/error-text.ts'

const REFRESH_MS = 2000
/** An empty result is refreshed less often, because most names are plain elections. */
const WHILE_EMPTY_MS = 15_000
/** A store with thousands of records gets this many times the duration of a read to do other things. */
const DELAY_FACTOR = 4
/** A read that waited for a dead leader's lease was slow without being expensive. */
const DELAY_MAX_MS = 15_000
/** Longer than the pause between two requests of a tab in the background. */
const CURRENT_MS = 150_000

export interface Reading<T> {
  /** Undefined before the first answer and after a failure, because outdated records would hide an outage. */
  readonly value: T | undefined
  /** When it was read, in ms since 1970. */
  readonly at: number
  readonly failure: string | null
}

export interface StoreQuery<T> {
  read(): Promise<T>
  isEmpty(value: T): boolean
  answered?(): void
}

export class StoreWatch<T> {
  readonly #query: StoreQuery<T>
  #reading: Reading<T> = { value: undefined, at: 0, failure: null }
  #nextReadMs = 0

  constructor(query: StoreQuery<T>) {
    this.#query = query
  }

  /** Returns the latest answer, and asks for a newer one if it is time. */
  poll(): Reading<T> {
    if (performance.now() >= this.#nextReadMs) void this.#refresh()
    return this.#reading
  }

  async #refresh(): Promise<void> {
    this.#nextReadMs = Infinity
    const [at, startMs] = [Date.now(), performance.now()]
    let delayMs = REFRESH_MS
    try {
      const value = await this.#query.read()
      this.#reading = { value, at, failure: null }
      const tookMs = performance.now() - startMs
      if (this.#query.isEmpty(value)) delayMs = WHILE_EMPTY_MS
      else delayMs = Math.max(REFRESH_MS, Math.min(DELAY_FACTOR * tookMs, DELAY_MAX_MS))
    } catch (error) {
      this.#reading = { value: undefined, at, failure: readable(error) }
    }
    this.#nextReadMs = performance.now() + delayMs
    this.#query.answered?.()
  }
}

/** What a page has to admit about its readings. */
export function caveatsOf(...readings: readonly Reading<Pick<StoredWork, 'readFailure'>>[]): {
  readonly readFailure: string | null
  readonly isOutdated: boolean
} {
  return {
    readFailure: readings.flatMap(({ failure, value }) => failure ?? value?.readFailure ?? [])[0] ?? null,
    isOutdated: readings.some(({ at }) => Date.now() - at > CURRENT_MS),
  }
}
