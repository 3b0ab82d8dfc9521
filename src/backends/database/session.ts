/** One session in a database: a row that expires, and the elections that point to it. */
import { between } from '../../seams/random.ts'
import type { Cancellable, Metadata, SessionTicket } from '../../contract/backend.ts'
import { otherExclusivity } from '../embedded/refusals.ts'
import type { Claim, SessionDriver } from '../../runtime/session/store-driver.ts'
import { pause } from '../../waiting/pause.ts'
import type {
  Call,
  Claimed,
  EndingSession,
  LivingSession,
  SeenElection,
  SessionIdentity,
} from './election-table.ts'
import { STANDBY_LEASES, type DatabaseHost } from './host.ts'
import { Releases } from './releases.ts'

export interface OpenSession extends LivingSession {
  readonly scope: string
  readonly leaseMs: number
  /** `clock.monotonicMs()` before the session was requested. */
  readonly sentAt: number
  /** The result of `renew` when the session was opened. */
  readonly history: string | undefined
}

/** How long a leader waits before it reads its election again, if notices arrive. */
const WITH_NOTICES_MS = 3_600_000
const YIELD_MS = 100
/** The pause between two attempts if another candidate was faster, or a transaction holds the row. */
const RETRY_MS = [10, 50] as const
/** The losers of an election lock its row for a moment, just when the winner publishes its address. */
const PUBLISH_PAUSE_MS = { first: 5, last: 320 }

export class DatabaseSession implements SessionDriver {
  readonly scope: string
  readonly grantedMs: number
  readonly #host: DatabaseHost
  readonly #identity: SessionIdentity
  /**
   * A new server that lacks the sessions may wait only for the lease of the backend. The leader that it has lost most
   * likely had the lease of this session. In `clock.monotonicMs()`.
   */
  readonly #quietUntil: number
  /** The elections that each claim holds, or may hold because an answer is missing. */
  readonly #held = new Map<Claim, Claimed & { readonly isWon: boolean }>()
  readonly #releases: Releases
  /** The result of the last `renew`. */
  #history: string | undefined
  /** False: the last renewal has failed, or found no session. */
  #isRenewed = true
  #checking: { readonly history: string; readonly done: Promise<unknown> } | undefined
  #renewal: { readonly sentAt: number; readonly forMs: number }

  constructor(host: DatabaseHost, open: OpenSession) {
    const { scope, leaseMs, id, candidateId, sentAt, forMs, history } = open
    this.scope = scope
    this.grantedMs = leaseMs
    this.#host = host
    this.#identity = { id, candidateId }
    this.#releases = new Releases(host, id)
    this.#renewal = { sentAt, forMs }
    this.#history = history
    this.#quietUntil = leaseMs > host.timing.leaseMs ? host.history.changedAtMs + leaseMs : -Infinity
  }

  async acquire(claim: Claim): Promise<bigint> {
    const { table, notices, env } = this.#host
    // The notice of a release reaches the session that sent it first. Without a pause it would win again and again.
    if (this.#releases.suspend(claim)) await pause(env.clock, YIELD_MS, claim.signal)
    const quietMs = this.#quietUntil - env.clock.monotonicMs()
    if (quietMs > 0) {
      claim.waiting()
      this.#host.reportQuietTime(quietMs)
      await pause(env.clock, quietMs, claim.signal)
    }
    if (claim.exclusivity === 'token')
      await this.#host.ask(async (call) => table.prove?.(this.#identity.id, call), claim)
    const reader = notices.reader(claim.election, claim.signal)
    try {
      // The token of the free election, from a notice or from a read.
      let free: bigint | undefined
      let last: SeenElection | undefined
      const refusals = this.#host.refusals(claim.election, this.grantedMs)
      for (;;) {
        if (free === undefined) {
          const seen = await this.#read(claim, last)
          last = undefined
          const { leader, exclusivity = 'time' } = seen
          if (leader !== null && seen.session === this.#identity.id) {
            const asked = this.#held.get(claim)
            // An earlier request took effect, and its answer was lost.
            if (asked !== undefined && seen.token > asked.seen) return this.#won(claim, seen.token)
            // A promoted standby may lack the release of an earlier leadership.
            const left = this.#hold(claim, seen.token, false)
            await this.#host.ask((call) => table.free(left, call), claim)
            continue
          }
          if (leader !== null && exclusivity !== claim.exclusivity) throw otherExclusivity(claim, exclusivity)
          if (seen.freeInMs > 0) {
            refusals.clear()
            claim.waiting()
            if (leader === null) this.#host.reportQuietTime(seen.freeInMs)
            else this.#host.reportSlowClock(seen)
            const notice = await reader.next(this.#host.againInMs(seen))
            if (notice === undefined) last = seen
            free = notice?.freed
            continue
          }
          free = seen.token
        }
        if (free === 0n) await this.#host.ask(async (call) => table.make?.(claim.election, call), claim)
        const token = await this.#take(claim, free)
        if (token !== undefined) return this.#won(claim, token)
        refusals.add(free)
        free = (await reader.next(between(env.random, ...RETRY_MS)))?.freed
      }
    } finally {
      reader.close()
    }
  }

  async release(claim: Claim): Promise<'released' | 'absent'> {
    const held = this.#held.get(claim)
    if (held === undefined) {
      this.#releases.ended(claim)
      return 'released'
    }
    const history = this.#history
    const isFreed = await this.#host.ask((call) => this.#host.table.free(held, call))
    this.#held.delete(claim)
    // This is remembered even if nothing was freed, because the answer to an earlier attempt may be lost.
    if (held.isWon || isFreed) this.#releases.ended(claim, { history, isFresh: isFreed })
    else this.#releases.ended(claim, { history: undefined, isFresh: false, bidOn: held.seen })
    return isFreed ? 'released' : 'absent'
  }

  async updateMetadata(claim: Claim, metadata: Metadata, o: Cancellable): Promise<boolean> {
    const { table, env } = this.#host
    for (let pauseMs = PUBLISH_PAUSE_MS.first; ; pauseMs *= 2) {
      const held = this.#held.get(claim)
      if (held === undefined) return false
      try {
        return await this.#host.ask((call) => table.publish(held, metadata, call), o)
      } catch (error) {
        if (pauseMs > PUBLISH_PAUSE_MS.last || table.isLocked?.(error) !== true) throw error
      }
      await pause(env.clock, pauseMs, claim.signal)
    }
  }

  async renew(o: Cancellable): Promise<number | undefined> {
    const sentAt = this.#host.env.clock.monotonicMs()
    // The lease of a later win counts from that win, so a session without an election is renewed less often.
    if (this.#living.isStandby && sentAt - this.#renewal.sentAt < this.#renewal.forMs / STANDBY_LEASES)
      return this.grantedMs
    let forMs = 0
    const renew = (call: Call): Promise<string | undefined> => {
      // A request that was sent before this one may have won an election meanwhile.
      const living = this.#living
      forMs = living.forMs
      return this.#host.table.renew(living, call)
    }
    this.#isRenewed = false
    const history = await this.#host.ask(renew, { ...o, isRenewal: true })
    if (history === undefined) return undefined
    this.#isRenewed = true
    this.#host.history.seen(history, this.#host.env.clock.monotonicMs())
    // Until this check ends, the lease of each leader counts from the earlier renewal.
    if (history !== this.#history) {
      await this.#checkAll(history)
      this.#history = history
    }
    void this.#releases.repeat(history)
    this.#renewal = { sentAt, forMs }
    return this.grantedMs
  }

  ticket(
    elections: readonly string[] = [...this.#held.values()].map(({ election }) => election),
  ): SessionTicket {
    return { session: JSON.stringify({ ...this.#identity, elections }) }
  }

  async close(): Promise<void> {
    this.#host.ownLeases.delete(this.#identity.candidateId)
    this.#host.history.closed(this.#identity.id, !this.#isRenewed)
    await this.#host.ask((call) => this.#host.table.leave(endingSession(this.ticket()), call))
  }

  /** The session with its life from now on. */
  get #living(): LivingSession & { readonly isStandby: boolean } {
    const isStandby = this.#held.size === 0
    return { ...this.#identity, isStandby, forMs: this.grantedMs * (isStandby ? STANDBY_LEASES : 1) }
  }

  /** Renews the session with the same request if it is due and leads nothing. */
  async #read({ election, signal }: Claim, last: SeenElection | undefined): Promise<SeenElection> {
    const sentAt = this.#host.env.clock.monotonicMs()
    const standby = (): LivingSession | undefined => {
      const isDue = this.#living.isStandby && sentAt - this.#renewal.sentAt > this.grantedMs / 2
      // Only `renew` notices a new server, which may lack releases.
      return isDue && this.#releases.isEmpty ? this.#living : undefined
    }
    const seen = await this.#host.read(election, { signal, standby, last, leaseMs: this.grantedMs })
    if (seen.isRenewed) this.#renewal = { sentAt, forMs: this.grantedMs * STANDBY_LEASES }
    return seen
  }

  async #take(claim: Claim, seen: bigint): Promise<bigint | undefined> {
    const { table, env, highest } = this.#host
    const { metadata, exclusivity, signal } = claim
    const { candidateId } = this.#identity
    const unanswered = this.#held.get(claim)
    const claimed = this.#hold(claim, seen, false)
    const bid = { ...claimed, candidateId, metadata, exclusivity, leaseMs: this.grantedMs, above: highest }
    const sentAt = env.clock.monotonicMs()
    const token = await this.#host.ask((call) => table.take(bid, call), { signal })
    if (token !== undefined) this.#renewal = { sentAt, forMs: this.grantedMs }
    else {
      // An earlier request with the same token may still take effect, and the release prevents that.
      if (unanswered?.seen !== seen) this.#held.delete(claim)
      // The session may have expired while the machine slept. The next renewal shows it.
      this.#renewal = { sentAt: -Infinity, forMs: this.grantedMs }
    }
    return token
  }

  #won(claim: Claim, token: bigint): bigint {
    this.#hold(claim, token, true)
    void this.#watch(claim)
    return token
  }

  #hold(claim: Claim, seen: bigint, isWon: boolean): Claimed {
    const held = { election: claim.election, session: this.#identity.id, seen, isWon }
    this.#held.set(claim, held)
    return held
  }

  /** Reads the election again after a notice of another session, because an operator may have deleted the row. */
  async #watch(claim: Claim): Promise<void> {
    const { notices } = this.#host
    const reader = notices.reader(claim.election, claim.signal)
    while (!claim.signal.aborted) {
      const notice = await reader.next(notices.arrive ? WITH_NOTICES_MS : this.grantedMs / 2)
      if (claim.signal.aborted) return
      // If the check gets no answer, the renewals fail as well.
      if (notice?.by !== this.#identity.id) await this.#check(claim).catch(() => reader.rest())
    }
  }

  /** Reports the loss of an election that another session holds. */
  async #check(claim: Claim): Promise<void> {
    const { session, token } = await this.#host.read(claim.election, claim)
    const held = this.#held.get(claim)
    if (held?.isWon === true && (session !== held.session || token !== held.seen))
      claim.lost(claim.exclusivity === 'token' ? 'superseded' : undefined)
  }

  /** A promoted standby may lack the newest grants of this session. Renewals share a check, which may take long. */
  async #checkAll(history: string): Promise<void> {
    const checks = (): Promise<unknown> =>
      Promise.all([...this.#held.keys()].map((claim) => this.#check(claim)))
    const checking = this.#checking?.history === history ? this.#checking : { history, done: checks() }
    this.#checking = checking
    try {
      await checking.done
    } finally {
      if (this.#checking === checking) this.#checking = undefined
    }
  }
}

export function endingSession({ session }: SessionTicket): EndingSession {
  return JSON.parse(session) as EndingSession
}
