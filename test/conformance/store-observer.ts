/** A store with queues, and an observer that reads the first entry of each. */
import type { Metadata, ObserveEvents, Observer } from '../../src/index.ts'

/**
 * The store that this driver needs. Every call settles: after a time-out the client rejects. The calls of one client
 * take effect in order, including those that timed out.
 */
export interface Store {
  readonly clusterId: string
  /** Undefined: another session of this id is connected. */
  openSession(id: string, ttlMs: number): Promise<{ session: string; ttlMs: number } | undefined>
  /** Undefined: the session has ended. */
  keepAlive(session: string): Promise<{ ttlMs: number } | undefined>
  closeSession(session: string): Promise<void>
  /**
   * A session has at most one entry in a queue. Repeated calls return the same one. Undefined: the session has ended.
   */
  enqueue(session: string, queue: string, metadata: Metadata): Promise<Entry | undefined>
  dequeue(session: string, queue: string): Promise<'removed' | 'absent'>
  /** The entries, oldest first. */
  list(queue: string): Promise<readonly Entry[]>
  /** Calls `check` after a change, and in intervals without one. */
  watch(queue: string, check: () => void): { close(): void }
  /** Ends the connection. Calls under way reject. */
  close(): Promise<void>
}

export interface Entry {
  readonly id: string
  readonly session: string
  /** Grows with every write to the store. */
  readonly revision: bigint
  readonly metadata: Metadata
}

export class StoreObserver implements Observer {
  readonly scope: string
  readonly #store: Store
  readonly #following = new Set<{ close(): void }>()

  constructor(store: Store) {
    this.#store = store
    this.scope = store.clusterId
  }

  observe(election: string, on: ObserveEvents): { close(): void } {
    let reported: bigint | 'vacant' | 'unknown' | undefined
    const read = ([leader]: readonly Entry[]): void => {
      const now = leader?.revision ?? 'vacant'
      if (reported === now) return
      reported = now
      if (leader === undefined) on.vacant()
      else on.led({ id: leader.id, token: leader.revision, metadata: leader.metadata })
    }
    const failed = (error: unknown): void => {
      if (reported !== 'unknown') on.unknown(error)
      reported = 'unknown'
    }
    const following = follow(this.#store, election, read, failed)
    this.#following.add(following)
    return following
  }

  close(): Promise<void> {
    for (const following of this.#following) following.close()
    return Promise.resolve()
  }
}

/** Reads a queue now and after every change, one read at a time, so that results stay in order. */
export function follow(
  store: Store,
  queue: string,
  read: (entries: readonly Entry[]) => void | Promise<void>,
  failed: (error: unknown) => void,
): { close(): void } {
  let [open, dirty, busy] = [true, false, false]
  const check = async (): Promise<void> => {
    dirty = true
    if (busy) return
    busy = true
    while (open && dirty) {
      dirty = false
      try {
        const entries = await store.list(queue)
        if (open) await read(entries)
      } catch (error) {
        if (open) failed(error)
      }
    }
    busy = false
  }
  const watch = store.watch(queue, () => void check())
  void check()
  return {
    close: () => {
      open = false
      watch.close()
    },
  }
}
