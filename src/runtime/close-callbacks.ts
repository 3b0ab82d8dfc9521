import type { ShareOptions } from '../contract/backend.ts'

type Callback = NonNullable<ShareOptions['beforeClose']>
type Entry = Pick<WeakRef<Callback>, 'deref'>

/** The `beforeClose` callbacks of a backend's shares. */
export class CloseCallbacks {
  /** Each share has its own entry, because one election may pass the same callback for two of them. */
  readonly #entries = new Set<Entry>()
  readonly #collected = new FinalizationRegistry<Entry>((entry) => this.#entries.delete(entry))

  /** Returns a function that removes the callback. */
  add({ beforeClose, isWeak = false }: ShareOptions): () => void {
    if (beforeClose === undefined) return () => undefined
    const entry = isWeak ? new WeakRef(beforeClose) : { deref: () => beforeClose }
    this.#entries.add(entry)
    if (isWeak) this.#collected.register(beforeClose, entry, entry)
    return () => {
      this.#entries.delete(entry)
      this.#collected.unregister(entry)
    }
  }

  callAll(): Promise<PromiseSettledResult<void>[]> {
    return Promise.allSettled([...this.#entries].map(async (entry) => entry.deref()?.()))
  }
}
