import type { BackendEnv, LeaseTiming } from '../../contract/backend.ts'
import { settledOrAborted } from '../../waiting/abort.ts'
import { deferred } from '../../waiting/deferred.ts'
import type { Call, ElectionTable, LivingSession, ReadCall, SeenElection } from './election-table.ts'
import type { Notices } from './notices.ts'
import { RequestQueue } from './request-queue.ts'
import type { RequestOptions } from './request-queue.ts'
import type { ServerHistory } from './server-history.ts'

export interface Database {
  readonly table: ElectionTable
  readonly notices: Notices
  readonly env: BackendEnv
  readonly timing: LeaseTiming
  readonly history: ServerHistory
}

/** A session without an election lives for so many leases, and is renewed once per lease. */
export const STANDBY_LEASES = 3
/**
 * The share of the lease that a request may take. If a renewal gets no answer, another one still fits into the lease.
 */
const REQUEST_SHARE = 0.4
const REQUEST_MAX_MS = 5000
/** The pause between two reads if no notices arrive, as a share of the lease. */
const POLL_SHARE = 1 / 10
const POLL_MIN_MS = 50
const POLL_MAX_MS = 5000
/** The clocks of two machines run at different rates, so a reader waits a little longer than the lease. */
const MARGIN_MS = 1
/** A shorter wait needs no explanation. */
const QUIET_UNREPORTED_MS = 3000

/** After so many leases an election is read although its leader lives, because an operator may have deleted it. */
const UNREAD_LEASES = 10

export interface ReadOptions extends RequestOptions {
  /** Returns the session to renew, if it is due when the request is sent. */
  readonly standby?: () => LivingSession | undefined
  readonly leaseMs?: number
  /** The last answer, if no notice has arrived since. */
  readonly last?: SeenElection | undefined
}

/** The state that the sessions and observers of one driver share. */
export class DatabaseHost {
  readonly table: ElectionTable
  readonly notices: Notices
  readonly env: BackendEnv
  readonly timing: LeaseTiming
  readonly history: ServerHistory
  readonly closed = new AbortController()
  /** The highest token that this process has read. New tokens are above it, even if the database lost the newest ones. */
  highest = 0n
  /** By candidate id, the lease of its session in this process. */
  readonly ownLeases = new Map<string, number>()
  readonly #requests: RequestQueue
  /** By session: the end of its lease as it was read last, in `clock.monotonicMs()`. */
  readonly #leases = new Map<string, number>()
  /** By election: the shared read that waits for its turn. */
  readonly #unsent = new Map<string, Promise<SeenElection>>()
  /** The end of the quiet time that was reported last, in `clock.monotonicMs()`. */
  #quietUntil = -Infinity
  /** The end of the wait that was last blamed on the server's clock. */
  #slowClockUntil = -Infinity

  constructor({ table, notices, env, timing, history }: Database) {
    this.table = table
    this.notices = notices
    this.env = env
    this.timing = timing
    this.history = history
    const requestMs = Math.min(REQUEST_MAX_MS, timing.leaseMs * REQUEST_SHARE)
    this.#requests = new RequestQueue(env.clock, requestMs, this.closed.signal)
  }

  ask<T>(request: (call: Call) => Promise<T>, o: RequestOptions = {}): Promise<T> {
    return this.#requests.run((signal) => request({ signal }), o)
  }

  async read(election: string, { standby, last, leaseMs, ...o }: ReadOptions): Promise<SeenElection> {
    return this.ask(
      async (call) =>
        this.#unchanged(last) ?? this.#read(election, { ...call, leaseMs, standby: standby?.() }),
      o,
    )
  }

  /** Callers share a read until it is sent. Otherwise frequent ones would fill the queue, and delay a takeover. */
  readShared(election: string, { signal }: RequestOptions): Promise<SeenElection> {
    const known = this.#unsent.get(election)
    if (known !== undefined) return settledOrAborted(known, signal)
    const { promise, resolve, reject } = deferred<SeenElection>()
    this.#unsent.set(election, promise)
    const forget = (): void => {
      if (this.#unsent.get(election) === promise) this.#unsent.delete(election)
    }
    const send = (call: Call): Promise<SeenElection> => {
      forget()
      return this.#read(election, call)
    }
    this.ask(send).finally(forget).then(resolve, reject)
    return settledOrAborted(promise, signal)
  }

  async #read(election: string, call: ReadCall): Promise<SeenElection> {
    const seen = this.#withQuietTime(await this.table.read(election, call), call)
    if (seen.token > this.highest) this.highest = seen.token
    this.#leases.set(seen.session ?? '', this.env.clock.monotonicMs() + seen.freeInMs)
    return seen
  }

  /** Makes a candidate wait one lease after a change of servers. A former primary may not know that it was replaced. */
  #withQuietTime(seen: SeenElection, { leaseMs }: ReadCall): SeenElection {
    const now = this.env.clock.monotonicMs()
    if (seen.history === undefined && seen.leader === null && seen.freeInMs > 0) this.history.wasQuiet(now)
    if (leaseMs === undefined || typeof seen.history !== 'string') return seen
    this.history.seen(seen.history, now)
    const quietMs = this.history.changedAtMs + Math.max(leaseMs, this.timing.leaseMs) - now
    return quietMs > seen.freeInMs ? { ...seen, freeInMs: quietMs } : seen
  }

  /** Reports a lease with more time left than any renewal gives. A living leader corrects that with its next renewal. */
  reportSlowClock({ freeInMs, leasesLeft = 0 }: SeenElection): void {
    const now = this.env.clock.monotonicMs()
    if (leasesLeft <= STANDBY_LEASES + 1 || now < this.#slowClockUntil) return
    this.#slowClockUntil = now + freeInMs
    const message = `the server's clock is behind, or was set back: if the leader is dead, nobody wins for ${Math.ceil(freeInMs / 1000)} s. Synchronise the clocks of the database's machines`
    this.env.report({
      during: 'waiting for a lease to end',
      activity: 'await-lease',
      error: new Error(message),
    })
  }

  /** For a candidate that waits although nobody leads. Reports it once for all elections. */
  reportQuietTime(leftMs: number): void {
    const now = this.env.clock.monotonicMs()
    if (leftMs < QUIET_UNREPORTED_MS || now < this.#quietUntil) return
    this.#quietUntil = now + leftMs
    const hint = clockHint(leftMs, Math.max(this.timing.leaseMs, ...this.ownLeases.values()))
    const message = `the server was just started or replaced, and may have lost a leader: nobody wins for ${Math.ceil(leftMs / 1000)} s${hint}`
    this.env.report({
      during: 'waiting for a lease to end',
      activity: 'await-lease',
      error: new Error(message),
    })
  }

  /**
   * Reports once that bids with the same token were refused for a lease. A session that has ended is refused, too, but a
   * renewal shows that sooner.
   */
  refusals(election: string, leaseMs: number): { add(seen: bigint): void; clear(): void } {
    let token: bigint | undefined
    let reportAtMs = Infinity
    const add = (seen: bigint): void => {
      const now = this.env.clock.monotonicMs()
      if (seen !== token) [token, reportAtMs] = [seen, now + leaseMs]
      if (now < reportAtMs) return
      reportAtMs = Infinity
      const message = `nobody leads '${election}', but an open transaction holds its row, probably one of the last leader: if that process hangs, end it or its connection to the database. A full disk of the server can also block a commit`
      this.env.report({ during: 'waiting for a transaction to end', error: new Error(message) })
    }
    return { add, clear: () => (token = undefined) }
  }

  /**
   * A process that waits for many elections of one leader reads one of them in each lease. The answer says how long that
   * leader lives, and notices tell about the rest.
   */
  #unchanged(last: SeenElection | undefined): SeenElection | undefined {
    const now = this.env.clock.monotonicMs()
    for (const [session, endsAt] of this.#leases) if (endsAt <= now) this.#leases.delete(session)
    const endsAt = this.#leases.get(last?.session ?? '')
    if (last === undefined || endsAt === undefined || !this.notices.arrive) return undefined
    const { unread = 0 } = last
    if (unread === UNREAD_LEASES) return undefined
    return { ...last, freeInMs: endsAt - now, isRenewed: false, unread: unread + 1 }
  }

  /** The time until an election is read again without a notice. `seen` is the last answer, if there was one. */
  againInMs(seen?: SeenElection): number {
    const { leaseMs } = this.timing
    const isNoticed = seen !== undefined && (seen.isNoticed ?? this.notices.arrive)
    const maxMs = isNoticed ? leaseMs : Math.min(POLL_MAX_MS, Math.max(POLL_MIN_MS, leaseMs * POLL_SHARE))
    return seen !== undefined && seen.freeInMs > 0 ? Math.min(seen.freeInMs + MARGIN_MS, maxMs) : maxMs
  }
}

/** Ends the report of a wait that no session with this lease can cause. */
export function clockHint(waitMs: number, leaseMs: number): string {
  if (waitMs <= (STANDBY_LEASES + 1) * leaseMs) return ''
  return ". If no process has such a long lease, the server's clock is behind or was set back"
}
