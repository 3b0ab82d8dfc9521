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
   * The keys are unknown, because etcd is unreachable or denies the read. `changed` follows once they are known
   * again.
   */
  unknown(cause: unknown): void
}

export interface KeyRangeOptions {
  readonly cluster: EtcdCluster
  readonly hub: WatchHub
  /** After this time without an answer, the state counts as unknown. */
  readonly timeoutMs: number
}

export class KeyRange {
  readonly #options: KeyRangeOptions
  readonly #target: WatchTarget
  readonly #on: KeyRangeEvents
  /**
   * Becomes `high` once the range has been read, so that rereads go ahead of first reads. A leader may depend on
   * them.
   */
  #priority: 'normal' | 'high' = 'normal'
  readonly #abort = new AbortController()
  #keys = new Map<string, KeyValue>()
  #watch: { close(): void } | undefined
  #isKnown = false

  /** `known` is an earlier read of the range to start from. The first event is never delivered synchronously. */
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
    const { cluster, timeoutMs } = this.#options
    const { signal } = this.#abort
    this.#isKnown = false
    this.#watch?.close()
    // `close()` does not abort an attempt. If it did, callers with short timeouts would never fail over from a hung
    // server.
    const limits = { wanted: () => !signal.aborted, withinMs: timeoutMs, priority: this.#priority }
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
    // Once contact is lost, late events may be outdated, so they are not reported.
    if (this.#isKnown) this.#on.changed(this.#keys)
  }
}

export function nameOf({ key }: KeyValue): string {
  return Buffer.from(key.buffer, key.byteOffset, key.byteLength).toString()
}
