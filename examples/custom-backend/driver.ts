import { MandateError } from 'mandate'
import type { BackendCapabilities, Claim, Metadata, StoreDriver } from 'mandate'

/** The store, as the driver uses it. A client that gives up a call rejects it. Calls take effect in their order. */
export interface Store {
  readonly clusterId: string
  /** Undefined: another session of this id is connected. */
  openSession(id: string, ttlMs: number): Promise<{ session: string; ttlMs: number } | undefined>
  /** Undefined: the session has ended. */
  keepAlive(session: string): Promise<{ ttlMs: number } | undefined>
  closeSession(session: string): Promise<void>
  /** Adds one entry for the session, or finds the one that it has. */
  enqueue(session: string, queue: string, metadata: Metadata): Promise<unknown>
  dequeue(session: string, queue: string): Promise<'removed' | 'absent'>
  /** The oldest entry first. */
  list(queue: string): Promise<readonly Entry[]>
  /** Calls `look` after a change, and now and then without one. */
  watch(queue: string, look: () => void): { close(): void }
  close(): Promise<void>
}

interface Entry {
  readonly id: string
  readonly session: string
  /** Grows with every write to the store. */
  readonly revision: bigint
  readonly metadata: Metadata
}

export const capabilities: BackendCapabilities = {
  guarantee: 'linearizable',
  exclusivity: ['time'],
  tokenSource: 'revision of the store',
  order: 'race',
  transfer: 'none',
  proclaim: false,
  earlyLoss: [],
  limits: { minLeaseMs: 100, nameBytes: 250, metadataBytes: 1024, nestedNames: true },
}

export function storeDriver(store: Store): StoreDriver {
  return {
    capabilities,
    scope: () => Promise.resolve(store.clusterId),
    open: async ({ candidateId: id, leaseMs = 5000 }) => {
      const opened = await store.openSession(id, leaseMs).catch((cause: unknown) => {
        throw new MandateError('BACKEND_UNAVAILABLE', 'the store opens no session', {}, { cause })
      })
      if (opened === undefined) {
        const message = `candidate id '${id}' is in use by another live process; give each process an id of its own`
        throw new MandateError('DUPLICATE_ID', message, { id })
      }
      const { session, ttlMs } = opened
      return {
        scope: store.clusterId,
        grantedMs: ttlMs,
        acquire: async (claim) => {
          await store.enqueue(session, claim.election, claim.metadata)
          return firstInLine(store, session, claim)
        },
        release: async ({ election }) =>
          (await store.dequeue(session, election)) === 'removed' ? 'released' : 'absent',
        renew: async () => (await store.keepAlive(session))?.ttlMs,
        close: () => store.closeSession(session),
      }
    },
    observe: (election, on) =>
      follow(store, election, {
        read: ([leader]) => {
          if (leader === undefined) on.vacant()
          else on.led({ id: leader.id, token: leader.revision, metadata: leader.metadata })
        },
        failed: (error) => on.unknown(error),
      }),
    close: () => store.close(),
  }
}

/** Resolves with the token when the session's entry is the first of its queue. */
function firstInLine(store: Store, session: string, { election, signal, waiting }: Claim): Promise<bigint> {
  let watch: { close(): void } | undefined
  const won = new Promise<bigint>((resolve, reject) => {
    signal.addEventListener('abort', () => reject(new Error('the candidate has left')))
    const read = ([first]: readonly Entry[]): void => {
      if (first?.session === session) resolve(first.revision)
      else waiting()
    }
    watch = follow(store, election, { read, failed: reject })
  })
  return won.finally(() => watch?.close())
}

interface Reader {
  read(entries: readonly Entry[]): void
  failed(error: unknown): void
}

/** Reads a queue now and after each change. */
function follow(store: Store, queue: string, { read, failed }: Reader): { close(): void } {
  const look = (): void => void store.list(queue).then(read, failed)
  look()
  return store.watch(queue, look)
}
