/** Reads the store for a dashboard in an application. All viewers share one reading. */
import type { Backend, Guarantee } from '../contract/backend.ts'
import { keepConnected } from '../diagnosis/reading.ts'
import { folded, StoreReader, type WholeStore } from '../diagnosis/store-reader.ts'
import { overviewOf, type Overview } from './overview.ts'
import { StoreWatch } from './store-watch.ts'

/** Longer than the pause between two polls of a page. The connection delays the exit of a process by this much. */
const CONNECTED_MS = 3000

export class StoreOverview {
  readonly #backend: Backend<Guarantee>
  readonly #name: string | undefined
  readonly #reader: StoreReader
  readonly #watch = new StoreWatch({ read: () => this.#read(), isEmpty: () => false })

  constructor(backend: Backend<Guarantee>, name: string | undefined) {
    this.#backend = backend
    this.#name = name
    this.#reader = new StoreReader(backend)
  }

  async current(): Promise<Overview> {
    return overviewOf(await this.#watch.current(), this.#name)
  }

  expire(): void {
    this.#watch.expire()
  }

  async #read(): Promise<WholeStore> {
    const disconnect = keepConnected(this.#backend)
    try {
      const store = await this.#reader.read(this.#name)
      // As in `mandate status`, a name that stands for jobs or a spread needs no leader of its own.
      return { ...store, ...folded(store.elections, store) }
    } finally {
      setTimeout(() => void disconnect(), CONNECTED_MS).unref()
    }
  }
}
