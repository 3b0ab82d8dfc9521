import type { Clock } from '../../seams/clock.ts'
import type { SessionRow } from './election-table.ts'
import type { ServerClock } from './server-clock.ts'

/** A session without an election lives for this many leases, and is renewed once per lease. */
export const STANDBY_LEASES = 3

interface ObservedSession {
  readonly row: SessionRow
  /** When this expiry was first read, in `clock.monotonicMs()`. */
  readonly sinceMs: number
}

/** Decides when a session has expired, be it another process's or an earlier one of this process. */
export class Leases {
  readonly #clock: Clock
  readonly #serverClock: ServerClock
  readonly #observed = new Map<string, ObservedSession>()

  constructor(clock: Clock, serverClock: ServerClock) {
    this.#clock = clock
    this.#serverClock = serverClock
  }

  saw(row: SessionRow): void {
    const known = this.#observed.get(row.id)
    if (known?.row.expiresAtUs === row.expiresAtUs) return
    if (known === undefined) this.#forgetOld()
    this.#observed.set(row.id, { row, sinceMs: this.#clock.monotonicMs() })
  }

  /** The row of this session as it was last read. */
  newest(session: string): SessionRow | undefined {
    return this.#observed.get(session)?.row
  }

  /**
   * The time until the session expires, or until it has gone unrenewed for `leases` of its leases. The second limit
   * replaces a dead leader even if the server's clock was set back. An expiry that another clock may have written
   * counts only after the lease of that renewal has certainly passed.
   */
  leftMs(row: SessionRow, leases = 1): number {
    const nowMs = this.#clock.monotonicMs()
    const known = this.#observed.get(row.id)
    const sinceMs = known?.row.expiresAtUs === row.expiresAtUs ? known.sinceMs : nowMs
    const expiresAtMs = this.#serverClock.latestMs(row.expiresAtUs, row.leaseMs)
    const certainAtMs = Math.min(sinceMs, this.#serverClock.sameSinceMs) + row.leaseMs
    return Math.min(Math.max(expiresAtMs, certainAtMs), sinceMs + leases * row.leaseMs) - nowMs
  }

  #forgetOld(): void {
    const nowMs = this.#clock.monotonicMs()
    for (const [id, { row, sinceMs }] of this.#observed)
      if (nowMs - sinceMs > 2 * STANDBY_LEASES * row.leaseMs) this.#observed.delete(id)
  }
}
