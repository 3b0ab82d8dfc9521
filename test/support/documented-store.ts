/** The store that `examples/custom-backend/driver.ts` is written for, in memory. */
import type { Metadata } from '../../src/contract/backend.ts'
import { grantorSilenceMs } from '../../src/lease/deadline.ts'
import type { Clock } from '../../src/seams/clock.ts'
import type { FaultyLink } from './faulty-link.ts'

interface StoredSession {
  readonly id: string
  readonly ttlMs: number
  renewedAtMs: number
}

interface StoredEntry {
  readonly id: string
  readonly session: string
  readonly revision: bigint
  readonly metadata: Metadata
}

/** How long a client waits for an answer, in ms. */
const CALL_MS = 450

/** How often a watch reads without a change, in ms. */
const POLL_MS = 200

const DRIFT = { maxClockDrift: 0.001, tickMs: 1 }

export type StoreClient = ReturnType<DocumentedStore['client']>

export class DocumentedStore {
  readonly #clock: Clock
  readonly #sessions = new Map<string, StoredSession>()
  readonly #queues = new Map<string, StoredEntry[]>()
  readonly #watchers = new Set<(queue: string) => void>()
  #revision = 0n

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The connection of one process. Its calls take effect in order, and settle even if the connection breaks. */
  client(clock: Clock, link: FaultyLink) {
    const pending = new Set<() => void>()
    const call =
      <Args extends unknown[], T>(run: (...args: Args) => T) =>
      (...args: Args): Promise<T> =>
        new Promise((resolve, reject) => {
          if (link.isDead) return
          const end = (settle: () => void): void => {
            timer.cancel()
            pending.delete(fail)
            settle()
          }
          const fail = (): void => end(() => reject(new Error('the store did not answer')))
          const timer = clock.setTimer(CALL_MS, fail)
          pending.add(fail)
          link.request(
            () => run(...args),
            (answer) => end(() => resolve(answer)),
          )
        })
    return {
      clusterId: 'store-1',
      openSession: call((id: string, ttlMs: number) => this.openSession(id, ttlMs)),
      keepAlive: call((session: string) => this.keepAlive(session)),
      closeSession: call((session: string) => this.closeSession(session)),
      enqueue: call((session: string, queue: string, metadata: Metadata) =>
        this.enqueue(session, queue, metadata),
      ),
      dequeue: call((session: string, queue: string) => this.dequeue(session, queue)),
      list: call((queue: string) => this.list(queue)),
      watch: (queue: string, check: () => void) => {
        const unwatch = this.watch((changed) => {
          if (changed === queue) link.arrive(check)
        })
        const again = (): void => {
          timer = clock.setTimer(POLL_MS, again)
          if (!link.isDead) check()
        }
        let timer = clock.setTimer(POLL_MS, again)
        return {
          close: () => {
            unwatch()
            timer.cancel()
          },
        }
      },
      close: async () => {
        for (const fail of pending) fail()
      },
    }
  }

  openSession(id: string, ttlMs: number): { session: string; ttlMs: number } | undefined {
    this.#expire()
    const nowMs = this.#clock.monotonicMs()
    for (const each of this.#sessions.values()) {
      if (each.id === id && nowMs - each.renewedAtMs < each.ttlMs / 2) return undefined
    }
    this.#revision += 1n
    const session = `session-${this.#revision}`
    this.#sessions.set(session, { id, ttlMs, renewedAtMs: nowMs })
    this.#expireAfter(session)
    return { session, ttlMs }
  }

  keepAlive(session: string): { ttlMs: number } | undefined {
    this.#expire()
    const stored = this.#sessions.get(session)
    if (stored === undefined) return undefined
    stored.renewedAtMs = this.#clock.monotonicMs()
    return { ttlMs: stored.ttlMs }
  }

  closeSession(session: string): void {
    if (!this.#sessions.delete(session)) return
    for (const [name, entries] of this.#queues) {
      const rest = entries.filter((entry) => entry.session !== session)
      if (rest.length !== entries.length) this.#write(name, rest)
    }
  }

  enqueue(session: string, queue: string, metadata: Metadata): StoredEntry | undefined {
    const stored = this.#sessions.get(session)
    if (stored === undefined) return undefined
    const entries = this.list(queue)
    const known = entries.find((entry) => entry.session === session)
    if (known !== undefined) return known
    this.#revision += 1n
    const entry = { id: stored.id, session, revision: this.#revision, metadata }
    this.#write(queue, [...entries, entry])
    return entry
  }

  dequeue(session: string, queue: string): 'removed' | 'absent' {
    const entries = this.list(queue)
    const rest = entries.filter((entry) => entry.session !== session)
    if (rest.length === entries.length) return 'absent'
    this.#write(queue, rest)
    return 'removed'
  }

  list(queue: string): readonly StoredEntry[] {
    return this.#queues.get(queue) ?? []
  }

  watch(changed: (queue: string) => void): () => void {
    this.#watchers.add(changed)
    return () => void this.#watchers.delete(changed)
  }

  #write(queue: string, entries: readonly StoredEntry[]): void {
    this.#revision += 1n
    this.#queues.set(queue, [...entries])
    for (const changed of this.#watchers) changed(queue)
  }

  #expireAfter(session: string): void {
    const stored = this.#sessions.get(session)
    if (stored === undefined) return
    const leftMs = grantorSilenceMs(stored.ttlMs, DRIFT) - (this.#clock.monotonicMs() - stored.renewedAtMs)
    this.#clock.setTimer(Math.max(1, Math.ceil(leftMs)), () => {
      this.#expire()
      this.#expireAfter(session)
    })
  }

  #expire(): void {
    for (const [session, { ttlMs, renewedAtMs }] of this.#sessions) {
      if (this.#clock.monotonicMs() - renewedAtMs >= grantorSilenceMs(ttlMs, DRIFT))
        this.closeSession(session)
    }
  }
}
