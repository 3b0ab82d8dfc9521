/** The content of a range of keys, read once and then updated by a watch. */
import type { EtcdCluster } from './cluster.ts'
import { queueOf, type Queue } from './requests.ts'
import type { KeyValue } from './rpc.generated.ts'
import type { KeyEvent, WatchHub, WatchTarget } from './watch-hub.ts'

const RETRY_MS = 500

export interface KeyRangeEvents {
  /** Called after each change with all keys of the range by name, the oldest first. */
  changed(keys: ReadonlyMap<string, KeyValue>): void
  /**
   * The present state is unknown, because there is no contact or no right to read. `changed` follows when it is known
   * again.
   */
  unknown(cause: unknown): void
}

export interface KeyRangeOptions {
  readonly cluster: EtcdCluster
  readonly hub: WatchHub
  /** After this time without an answer, the state counts as unknown. */
  readonly patienceMs: number
}

export class KeyRange {
  readonly #options: KeyRangeOptions
  readonly #target: WatchTarget
  readonly #on: KeyRangeEvents
  /** A range that was known is read again before new ones are read, because a leader may depend on it. */
  #priority: 'normal' | 'high' = 'normal'
  readonly #abort = new AbortController()
  #keys = new Map<string, KeyValue>()
  #watch: { close(): void } | undefined
  #isKnown = false

  /** `known`: an earlier read of the range. The first event comes in a later turn. */
  constructor(options: KeyRangeOptions, target: WatchTarget, on: KeyRangeEvents, known?: Queue) {
    this.#options = options
    this.#target = target
    this.#on = on
    if (known === undefined) void this.#read()
    else queueMicrotask(() => this.#follow(known))
  }

  close(): void {
    this.#abort.abort()
    this.#watch?.close()
  }

  async #read(): Promise<void> {
    const { cluster, patienceMs } = this.#options
    const { signal } = this.#abort
    this.#isKnown = false
    this.#watch?.close()
    // An attempt outlives `close()`. Otherwise callers with short time limits would never leave a server that hangs.
    const limits = { wanted: () => !signal.aborted, withinMs: patienceMs, priority: this.#priority }
    while (!signal.aborted) {
      try {
        return this.#follow(await cluster.read(queueOf(this.#target), limits))
      } catch (error) {
        if (signal.aborted || cluster.closed) return
        this.#on.unknown(error)
        await cluster.pause(RETRY_MS, signal).catch(() => undefined)
      }
    }
  }

  #follow({ at, all }: Queue): void {
    if (this.#abort.signal.aborted) return
    const lose = (cause: unknown): void => {
      this.#isKnown = false
      this.#on.unknown(cause)
    }
    const readAgain = (): void => void this.#read()
    this.#watch = this.#options.hub.watch(
      { ...this.#target, fromRevision: at + 1n },
      {
        events: (events) => this.#change(events),
        missed: readAgain,
        lostContact: lose,
        refused: (error) => {
          this.#priority = 'normal'
          lose(error)
          void this.#options.cluster.pause(RETRY_MS, this.#abort.signal).then(readAgain, () => undefined)
        },
      },
    )
    this.#keys = new Map(all.map((kv) => [nameOf(kv), kv]))
    this.#isKnown = true
    this.#priority = 'high'
    this.#on.changed(this.#keys)
  }

  #change(events: readonly KeyEvent[]): void {
    for (const { is, kv } of events) {
      const name = nameOf(kv)
      // A key that was created again moves to the end.
      if (is === 'deleted' || this.#keys.get(name)?.createRevision !== kv.createRevision)
        this.#keys.delete(name)
      if (is === 'put') this.#keys.set(name, kv)
    }
    // Without contact, the remaining events may be outdated.
    if (this.#isKnown) this.#on.changed(this.#keys)
  }
}

export function nameOf({ key }: KeyValue): string {
  return Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString()
}
