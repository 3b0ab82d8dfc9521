import type { FaultyLink } from '../../support/faulty-link.ts'

interface Stored {
  readonly text: string
  /** Unique in the whole store. */
  readonly version: string
}

/** Texts in memory with conditional writes. This is the server for the clients in this folder. */
export class Texts {
  readonly #stored = new Map<string, Stored>()
  readonly #watchers = new Set<(name: string) => void>()
  #writes = 0

  get(name: string): Stored | undefined {
    return this.#stored.get(name)
  }

  /** Undefined: the condition failed, and nothing was written. */
  put(name: string, text: string, condition: (present: Stored | undefined) => boolean): Stored | undefined {
    if (!condition(this.get(name))) return undefined
    const stored = { text, version: `"${++this.#writes}"` }
    this.#stored.set(name, stored)
    for (const changed of this.#watchers) changed(name)
    return stored
  }

  watch(changed: (name: string) => void): () => void {
    this.#watchers.add(changed)
    return () => void this.#watchers.delete(changed)
  }
}

/** Sends a request whose answer may never come. */
export function send<T>(link: FaultyLink, apply: () => T, signal?: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true })
    link.request(apply, resolve)
  })
}
