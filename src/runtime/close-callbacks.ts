import type { ShareOptions } from '../contract/backend.ts'

/** The `beforeClose` callbacks of a backend's shares. */
export class CloseCallbacks {
  /** Each share has its own entry, because one election may pass the same callback for two of them. */
  readonly #entries = new Set<ShareOptions>()

  /** Returns a function that removes the callback. */
  add({ beforeClose }: ShareOptions): () => void {
    const entry = { beforeClose }
    this.#entries.add(entry)
    return () => void this.#entries.delete(entry)
  }

  callAll(): Promise<PromiseSettledResult<void>[]> {
    return Promise.allSettled([...this.#entries].map(async ({ beforeClose }) => beforeClose?.()))
  }
}
