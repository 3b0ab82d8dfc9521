import type { WatchedPaths } from './operations.ts'
import type { WatchEvent } from './records.ts'

/** The request that created the watch. Each kind reports different events. */
export type WatchKind = 'data' | 'exist' | 'child'

/** Called once, with the event of the watch. */
export type Watcher = (event: WatchEvent) => void

/**
 * The limit on the total size of the paths in one `setWatches`, because a server rejects oversized frames
 * (ZOOKEEPER-706).
 */
const BATCH_BYTES = 128 * 1024

/**
 * The watchers by full path. The client must remember them, because a server drops all watches with the
 * connection.
 */
export class WatchTable {
  readonly #watchers: Readonly<Record<WatchKind, Map<string, Set<Watcher>>>> = {
    data: new Map(),
    exist: new Map(),
    child: new Map(),
  }

  add(kind: WatchKind, path: string, watcher: Watcher): void {
    const watchers = this.#watchers[kind].get(path)
    if (watchers === undefined) this.#watchers[kind].set(path, new Set([watcher]))
    else watchers.add(watcher)
  }

  /** Removes a watcher. The server may still send its event, which is ignored. */
  remove(path: string, watcher: Watcher): void {
    for (const byPath of Object.values(this.#watchers)) {
      const watchers = byPath.get(path)
      if (watchers?.delete(watcher) === true && watchers.size === 0) byPath.delete(path)
    }
  }

  /** Removes and returns the watchers for this event. */
  fired({ type, path }: WatchEvent): readonly Watcher[] {
    switch (type) {
      case 'created':
      case 'changed':
        return this.#take(path, ['data', 'exist'])
      case 'deleted':
        return this.#take(path, ['data', 'exist', 'child'])
      case 'children':
        return this.#take(path, ['child'])
      case 'none':
        return []
      default:
        return type satisfies never
    }
  }

  #take(path: string, kinds: readonly WatchKind[]): readonly Watcher[] {
    const taken = new Set<Watcher>()
    for (const kind of kinds) {
      for (const watcher of this.#watchers[kind].get(path) ?? []) taken.add(watcher)
      this.#watchers[kind].delete(path)
    }
    return [...taken]
  }

  /** All watched paths, in batches that a server accepts. */
  batches(): readonly WatchedPaths[] {
    const batches: { data: string[]; exist: string[]; child: string[] }[] = []
    let bytes = Infinity
    for (const kind of ['data', 'exist', 'child'] as const) {
      for (const path of this.#watchers[kind].keys()) {
        const length = Buffer.byteLength(path) + 4
        if (bytes + length > BATCH_BYTES) {
          batches.push({ data: [], exist: [], child: [] })
          bytes = 0
        }
        batches.at(-1)?.[kind].push(path)
        bytes += length
      }
    }
    return batches
  }
}
