/** When a process reads the controls: after a database's notification, after an event of a store's watch, or by a poll. */
import type { ReleaseNotices } from '../../contract/backend.ts'
import { answerWithin } from '../../waiting/within.ts'
import { MemoWatch } from './memo-watch.ts'
import { coalesced, type MemoBackend } from './memos.ts'

const POLL_MIN_MS = 2000
/** A backend with a very long lease is meant to be asked rarely. */
const POLLS_PER_LEASE = 20
/** While changes are announced, one poll in this many is enough to cover a lost one and to detect a silent outage. */
const POLLS_PER_READ = 5
/** Each refused request may be a line in an audit log. */
const REFUSED_POLL_MS = 60_000

export interface Watched {
  /** Sends a new request. Never rejects. */
  read(): Promise<void>
  /** How the latest request went. */
  state(): 'read' | 'failed' | 'refused'
  /** A writer has announced a change, with its notice, or has released the election of the controls. */
  heard(notice?: string): void
}

export function pollIntervalMs({ leaseMs }: MemoBackend['timing']): number {
  return Math.max(POLL_MIN_MS, leaseMs / POLLS_PER_LEASE)
}

export class ControlsWatch {
  readonly #backend: MemoBackend
  readonly #election: string
  readonly #watched: Watched
  readonly #closed: AbortSignal
  readonly #memoWatch: MemoWatch
  #notices: ReleaseNotices | undefined
  #subscribing: Promise<void> | undefined
  #polling: Promise<void> | undefined
  #woken = Promise.withResolvers<true>()

  constructor(backend: MemoBackend, election: string, watched: Watched, closed: AbortSignal) {
    this.#backend = backend
    this.#election = election
    this.#watched = watched
    this.#closed = closed
    this.#memoWatch = new MemoWatch(backend, election, () => this.wake(), closed)
  }

  get isPolling(): boolean {
    return this.#polling !== undefined
  }

  /** Passes on the notifications, which costs no requests. Never rejects, because the next call tries again. */
  listen(): Promise<void> {
    return (this.#subscribing = this.#subscribe())
  }

  /** Listens, and reads at intervals and after `wake()`. */
  poll(): void {
    this.#polling ??= this.#poll()
  }

  /** A failing request may break its connection, which wakes the listeners, so only the poll may repeat it. */
  wake(): void {
    if (this.#watched.state() === 'read') this.#woken.resolve(true)
  }

  /** Call it once `closed` has aborted. */
  async ended(): Promise<void> {
    await Promise.all([this.#polling, this.#subscribing, this.#memoWatch.ended()])
    await this.#notices?.close()
  }

  readonly #subscribe = coalesced(async () => {
    if (this.#closed.aborted) return
    const heard = (notice?: string): void => this.#watched.heard(notice)
    this.#notices ??= await this.#backend.memo
      .onRelease?.(this.#election, heard, { signal: this.#closed, onWrite: heard })
      .catch(() => undefined)
  })

  async #poll(): Promise<void> {
    const { env, timing } = this.#backend
    const [watched, signal] = [this.#watched, this.#closed]
    const pollMs = pollIntervalMs(timing)
    for (let polls = 1; !signal.aborted; polls++) {
      await this.listen()
      if (watched.state() === 'read' && !signal.aborted) this.#memoWatch.resume()
      const ms = watched.state() === 'refused' ? Math.max(pollMs, REFUSED_POLL_MS) : pollMs
      const isWoken = await answerWithin(this.#woken.promise, false, { clock: env.clock, ms, signal })
      this.#woken = Promise.withResolvers()
      const isAnnounced = this.#memoWatch.isUp || this.#notices?.arrive() === true
      const isCovered = isAnnounced && watched.state() === 'read' && polls < POLLS_PER_READ
      if (signal.aborted || (isCovered && !isWoken)) continue
      polls = 0
      await watched.read()
    }
  }
}
