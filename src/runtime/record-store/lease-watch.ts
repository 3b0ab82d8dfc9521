import type { BackendEnv } from '../../contract/backend.ts'
import type { LeaseSeen, LeaseStore } from './lease-store.ts'
import { pause } from '../../waiting/pause.ts'

/** The record changed. `seen`: the new version, if the watch included it. It is newer than every answer so far. */
type Changed<Version> = (seen?: LeaseSeen<Version>) => void

/** A share in the watch of one record. */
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

/** One watch for each record, for all its listeners. A watch only gives hints, so losing one costs time. */
export class RecordWatches<Version> {
  readonly #store: LeaseStore<Version>
  readonly #env: BackendEnv
  readonly #pauseMs: number
  readonly #open = new Map<string, RecordWatch<Version>>()
  readonly #running = new Set<Promise<void>>()

  /** `pauseMs`: the pause between the end of a watch and the next one. */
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
      // A store may leave a listener on the signal of each call, so one signal for all calls would collect them.
      call.abort()
      signal.throwIfAborted()
      call = new AbortController()
      const watching = this.#store.watch(name, watch.newest.version, changed, { signal: call.signal })
      await watching.catch((error: unknown) => {
        if (!signal.aborted) this.#env.report({ during: `watch of ${name}`, error })
      })
      await pause(this.#env.clock, this.#pauseMs, signal)
      // Changes since the end of the watch were not reported.
      changed()
    }
  }
}
