import type { BackendEnv } from '../../contract/backend.ts'
import type { LeaseSeen, LeaseStore } from './lease-store.ts'
import { pause } from '../../waiting/pause.ts'

/**
 * Reports that the record has changed. `seen` is the new version if the watch delivers it, and is newer than every
 * result so far.
 */
type Changed<Version> = (seen?: LeaseSeen<Version>) => void

/** One listener's handle on the shared watch of a record. */
export interface WatchShare<Version> {
  /** Reports the newest version that is known. The first call starts the watch. */
  seen(version: Version): void
  stop(): void
}

interface RecordWatch<Version> {
  readonly listeners: Set<Changed<Version>>
  readonly over: AbortController
  newest: { readonly version: Version } | undefined
}

/**
 * Shares one watch per record among all its listeners. A watch only provides hints, so losing one merely adds delay.
 */
export class RecordWatches<Version> {
  readonly #store: LeaseStore<Version>
  readonly #env: BackendEnv
  readonly #pauseMs: number
  readonly #open = new Map<string, RecordWatch<Version>>()
  readonly #running = new Set<Promise<void>>()

  /** `pauseMs` is the delay between the end of one watch and the start of the next. */
  constructor(store: LeaseStore<Version>, env: BackendEnv, pauseMs: number) {
    this.#store = store
    this.#env = env
    this.#pauseMs = pauseMs
  }

  share(name: string, changed: Changed<Version>): WatchShare<Version> {
    const watch = this.#open.get(name) ?? {
      listeners: new Set(),
      over: new AbortController(),
      newest: undefined,
    }
    this.#open.set(name, watch)
    watch.listeners.add(changed)
    return {
      seen: (version) => {
        const isFirst = watch.newest === undefined
        watch.newest = { version }
        if (isFirst && !watch.over.signal.aborted) this.#start(name, watch)
      },
      stop: () => {
        watch.listeners.delete(changed)
        if (watch.listeners.size > 0) return
        if (this.#open.get(name) === watch) this.#open.delete(name)
        watch.over.abort()
      },
    }
  }

  /** Resolves when every ended watch has closed its connection and its timers. */
  async settled(): Promise<void> {
    await Promise.all(this.#running)
  }

  #start(name: string, watch: RecordWatch<Version>): void {
    // The promise rejects when the watch ends.
    const running: Promise<void> = this.#follow(name, watch).then(
      () => void this.#running.delete(running),
      () => void this.#running.delete(running),
    )
    this.#running.add(running)
  }

  async #follow(name: string, watch: RecordWatch<Version>): Promise<void> {
    const { signal } = watch.over
    const changed: Changed<Version> = (seen) => {
      if (signal.aborted) return
      if (seen !== undefined) watch.newest = seen
      for (const listener of watch.listeners) listener(seen)
    }
    let call = new AbortController()
    signal.addEventListener('abort', () => call.abort())
    while (watch.newest !== undefined && this.#store.watch !== undefined) {
      // Each call gets a new signal, because a store may leave a listener on it, and those would pile up on a shared
      // one.
      call.abort()
      signal.throwIfAborted()
      call = new AbortController()
      const watching = this.#store.watch(name, watch.newest.version, changed, { signal: call.signal })
      await watching.catch((error: unknown) => {
        if (!signal.aborted) this.#env.report({ during: `watch of ${name}`, error })
      })
      await pause(this.#env.clock, this.#pauseMs, signal)
      // Changes may have been missed while there was no watch.
      changed()
    }
  }
}
