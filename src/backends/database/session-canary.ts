/**
 * This process's own session row, which serves as a canary for data loss. Each renewal replaces the expiry that the
 * previous one wrote, so an older expiry or a missing row reveals that the store has lost writes.
 *
 * The hard part is to tell that from two ordinary events, because a false alarm makes every process wait. A renewal
 * that got no answer may have changed the expiry after all, and a rival may have deleted the row because it had
 * expired. `SessionCanary` sends the session's requests and remembers what they have written or may have written, and
 * `examine` compares that with the row in each answer.
 */
import { sessionGone } from '../../runtime/session/failures.ts'
import type { Bid, Call, SessionIdentity, View } from './election-table.ts'
import type { DatabaseContext } from './context.ts'
import type { JoinedSession } from './join.ts'
import { DATA_LOSS_MARKER, TOKEN_FLOOR } from './row-names.ts'
import type { Snapshot } from './snapshot.ts'
import { KEPT_LEASES } from './sweeper.ts'

/**
 * On a server without an identity, the row is renewed each time this fraction of a lease has passed, and at least every
 * `BEAT_MAX_MS`. We assume that a failover takes longer than two such intervals.
 */
const BEAT_SHARE = 1 / 10
const BEAT_MAX_MS = 1000
/** How many times `sync` tries a renewal that finds another expiry than it expected. */
const ATTEMPTS_MAX = 3

export interface CanaryRequest {
  readonly names: readonly string[]
  readonly bids: readonly Bid[]
  /** Renews the session for this time. Required with bids. */
  readonly forMs: number | undefined
  /** As in `SyncRequest`. */
  readonly isStandby?: boolean
  /** As in `SyncRequest`. */
  readonly bidFor?: readonly string[]
}

interface Written extends Sent {
  readonly expiresAtUs: number
}

interface Sent {
  readonly forMs: number
  /** In `clock.monotonicMs()`. */
  readonly sentAtMs: number
}

/** What a process knows about its row when an answer arrives. */
export interface Expected {
  readonly id: string
  readonly leaseMs: number
  readonly scope: string
  /** The last renewal that is known to have taken effect. */
  readonly written: Written
  /** The time since that renewal was confirmed, by the wall clock. */
  readonly wallAgeMs: number
  /** The lease that the process would wait after `evicted`, which is the session's or else the backend's longer one. */
  readonly waitMs: number
  /** Earlier expiries that are late enough to be mistaken for that of an unanswered renewal. */
  readonly replacedUs: readonly number[]
  /** The first renewal since `written` that got no answer, and so may have taken effect. */
  readonly unanswered: Sent | undefined
  /** `unanswered`, or else the renewal in the request that is being answered. */
  readonly unconfirmedRenewal: Sent | undefined
  /** The TTL that this request has asked for, if it was a renewal. */
  readonly askedMs: number | undefined
}

/**
 * What a process can find in its own row, and which sign of data loss that is. `lost` is evidence of a loss, and `away`
 * only means that the process could have missed one. `DataLossTracker` explains the wait after each, and why none
 * follows `long-away`.
 */
const SIGN_AFTER = {
  /** This request has replaced the expiry that the process wrote last. */
  renewed: 'none',
  /** The row still has that expiry. */
  unchanged: 'none',
  /** The row has a new expiry, which a renewal without an answer may have written. */
  'late-renewal': 'none',
  /** The row has an expiry that was already replaced, or one that no renewal explains. */
  'rolled-back': 'lost',
  /** The row is missing or another session's, although it cannot have expired by either clock. */
  vanished: 'lost',
  /** The row is missing or another session's, and may have expired. */
  evicted: 'away',
  /** The same after more than `KEPT_LEASES` leases, when any process's routine sweep deletes the row. */
  swept: 'long-away',
} as const

type Verdict = keyof typeof SIGN_AFTER

export interface Finding {
  readonly verdict: Verdict
  readonly sign: (typeof SIGN_AFTER)[Verdict]
  /**
   * A server without an identity may have failed over since the last renewal, which is a separate sign of data loss.
   */
  readonly isUnwatched: boolean
  /** False if the row is missing, has expired, or belongs to a store with another scope. The session then ends. */
  readonly isAlive: boolean
}

export class SessionCanary {
  readonly #context: DatabaseContext
  readonly #session: SessionIdentity
  readonly #leaseMs: number
  readonly #ended: () => void
  #view: View
  #seenAtMs: number
  #written: Written
  #writtenAtWallMs: number
  #unanswered: Sent | undefined
  #replacedUs: readonly number[] = []
  #isClosed = false

  constructor(context: DatabaseContext, joined: JoinedSession, ended: () => void) {
    this.#context = context
    this.#session = { id: joined.id, candidateId: joined.candidateId }
    this.#leaseMs = joined.leaseMs
    this.#ended = ended
    this.#view = joined.view
    this.#seenAtMs = context.env.clock.monotonicMs()
    this.#written = joined
    this.#writtenAtWallMs = context.env.clock.wallMs()
  }

  /**
   * The interval of the extra renewals that detect failovers. Infinity if the server's identity reveals them anyway.
   */
  get beatMs(): number {
    return this.#view.identity === null ? beatMsOf(this.#leaseMs) : Infinity
  }

  /** The fraction of the session's TTL that has passed since its last renewal, or 1 if that got no answer. */
  get usedShare(): number {
    const { sentAtMs, forMs } = this.#written
    return this.#unanswered === undefined ? (this.#context.env.clock.monotonicMs() - sentAtMs) / forMs : 1
  }

  /**
   * Sends a request that has reached the head of the queue, and examines the session's row in the answer.
   *
   * A renewal is a compare-and-set on the expiry that we wrote last, so it fails if an unanswered renewal or a rollback
   * has left another one. The session may well be alive then. But the leader counts its lease from this request, so its
   * deadline could fall after the expiry that an earlier request wrote. So the renewal is repeated from the expiry that
   * was found, and this resolves only when one has succeeded.
   * @throws BACKEND_UNAVAILABLE if the session has ended, or no attempt has renewed it
   */
  async sync(
    { names, bids, bidFor, forMs, isStandby = false }: CanaryRequest,
    call: Call,
  ): Promise<Snapshot> {
    const { env, dataLoss, leases, table } = this.#context
    for (let attempt = 0; attempt < ATTEMPTS_MAX && !this.#isClosed; attempt++) {
      const sentAtMs = env.clock.monotonicMs()
      const earlierUnanswered = this.#unanswered
      const renewal = forMs === undefined ? undefined : { fromUs: this.#written.expiresAtUs, forMs, bids }
      // Without an answer the call below throws, so the renewal is noted beforehand. If several renewals in a row go
      // unanswered, we keep the time of the first, and assume a TTL of one lease, which is the shortest that any of
      // them can have asked for.
      if (renewal !== undefined) this.#unanswered ??= { sentAtMs, forMs: this.#leaseMs }
      const request = {
        session: this.#session,
        renewal,
        isStandby,
        bidFor,
        names: [DATA_LOSS_MARKER, TOKEN_FLOOR, ...names],
      }
      const snapshot = await this.#context.sync(request, call)
      const { view } = snapshot
      // A table may resend a request after a transaction conflict, so this renewal may have taken effect although
      // `isRenewed` is false. But it has been answered, so only an earlier one still counts as unanswered.
      const unconfirmedRenewal = this.#unanswered
      this.#unanswered = earlierUnanswered
      if (view === undefined || !this.#learn(view, { unconfirmedRenewal, askedMs: forMs })) {
        if (view === undefined) dataLoss.recordLostWrites({ reason: 'empty' })
        this.#ended()
        break
      }
      if (view.isRenewed)
        this.#wrote({ expiresAtUs: view.candidateSession!.expiresAtUs, sentAtMs, forMs: forMs! })
      // If this session expires during a failover, this process must delete its row before it opens another session.
      // After a change of the server's clock, `leases.ts` allows that only a lease after it first saw the row's expiry,
      // so we report each expiry now. An expiry whose answer was lost cannot be reported, and does cost that lease.
      //
      // A standby's renewal is left out, because its row stays unchanged for longer than a lease. On MongoDB, the
      // renewal follows a bid as a separate request, which is not sent if the bid's reply is lost. That bid may still
      // have won. If we had reported the standby's expiry, another candidate id on the same backend would then take
      // this living session for a leader that has been silent for a lease.
      if (view.isRenewed && forMs === this.#leaseMs) leases.saw(view.candidateSession!)
      await dataLoss.warnOthers(table, call)
      if (renewal === undefined || view.isRenewed) return snapshot
    }
    throw sessionGone()
  }

  /** Call this before the row is deleted, which would otherwise look like a loss. */
  close(): void {
    this.#isClosed = true
  }

  /** Reports any sign of data loss to the `DataLossTracker`, and returns false if the session has ended. */
  #learn(view: View, request: Pick<Expected, 'unconfirmedRenewal' | 'askedMs'>): boolean {
    const { env, dataLoss, timing } = this.#context
    const nowMs = env.clock.monotonicMs()
    const lastSeenAtMs = this.#seenAtMs
    const { verdict, sign, isUnwatched, isAlive } = examine(view, nowMs, {
      id: this.#session.id,
      leaseMs: this.#leaseMs,
      scope: this.#view.scope,
      written: this.#written,
      wallAgeMs: env.clock.wallMs() - this.#writtenAtWallMs,
      waitMs: Math.max(this.#leaseMs, timing.leaseMs),
      replacedUs: this.#replacedUs,
      unanswered: this.#unanswered,
      ...request,
    })
    this.#view = view
    this.#seenAtMs = nowMs
    dataLoss.checkForSigns(view)
    if (isUnwatched) dataLoss.recordPossibleFailover()
    if (sign === 'lost') dataLoss.recordLostWrites({ afterMs: lastSeenAtMs })
    if (sign === 'away') dataLoss.recordSessionExpiry()
    if (sign === 'long-away') dataLoss.recordLongAbsence()
    // The next renewal has to start from the expiry that was found. We do not know when a rolled-back one was written,
    // so its TTL counts as used up, which makes a renewal due.
    if (verdict === 'late-renewal' || verdict === 'rolled-back') {
      const sentAtMs = verdict === 'late-renewal' ? request.unconfirmedRenewal!.sentAtMs : -Infinity
      this.#wrote({ expiresAtUs: view.candidateSession!.expiresAtUs, sentAtMs, forMs: this.#leaseMs })
    }
    return isAlive
  }

  #wrote(written: Written): void {
    const replacedUs = [...this.#replacedUs, this.#written.expiresAtUs]
    this.#written = written
    this.#writtenAtWallMs = this.#context.env.clock.wallMs()
    this.#unanswered = undefined
    this.#replacedUs = replacedUs.filter((us) => us >= leastNextUs(written, this.#leaseMs))
  }
}

/** Compares the session's row in an answer with what the process expects. `nowMs` is `clock.monotonicMs()`. */
export function examine(view: View, nowMs: number, expected: Expected): Finding {
  const { id, leaseMs, scope, written, unanswered } = expected
  const { candidateSession } = view
  // Each of MongoDB's routers has its own clock (`clockId` is null). Any of them may have sent this answer, so its time
  // cannot show that the session has expired.
  const nowUs = view.clockId === null ? -Infinity : view.nowUs
  const ageMs = nowMs - written.sentAtMs
  const isPresent = candidateSession?.id === id
  const verdict = isPresent
    ? verdictOnExpiry(candidateSession.expiresAtUs, view.isRenewed, expected)
    : verdictOnAbsence(ageMs, nowUs, expected)
  return {
    verdict,
    sign: SIGN_AFTER[verdict],
    isUnwatched: view.identity === null && (unanswered !== undefined || ageMs > 2 * beatMsOf(leaseMs)),
    isAlive: isPresent && view.scope === scope && candidateSession.expiresAtUs > nowUs,
  }
}

/**
 * After an unanswered renewal, an unexpected expiry may be its work, but the store may also have been rolled back
 * during that very silence. So the expiry is accepted only if a later renewal can have written it (`leastNextUs`). A
 * standby's earlier expiries can pass that test too, which is why they are remembered in `replacedUs`.
 */
function verdictOnExpiry(expiresAtUs: number, isRenewed: boolean, expected: Expected): Verdict {
  const { leaseMs, written, replacedUs, unconfirmedRenewal } = expected
  if (isRenewed) return 'renewed'
  if (expiresAtUs === written.expiresAtUs) return 'unchanged'
  const isNew = expiresAtUs >= leastNextUs(written, leaseMs) && !replacedUs.includes(expiresAtUs)
  return isNew && unconfirmedRenewal !== undefined ? 'late-renewal' : 'rolled-back'
}

/**
 * Others delete a session only after it has expired. So if the row is gone while both our clock and the server's say
 * that it had time left, the store has lost it. That time may be shorter than we last wrote: a bid cuts a standby's TTL
 * to one lease, and this request or an unanswered one may have done so before the row was deleted.
 */
function verdictOnAbsence(ageMs: number, nowUs: number, expected: Expected): Verdict {
  const { written, unanswered, askedMs = Infinity } = expected
  const ttlMs = Math.min(askedMs, unanswered?.forMs ?? written.forMs)
  if (ageMs < ttlMs && nowUs < written.expiresAtUs) return 'vanished'
  return awayMs(ageMs, nowUs, expected) > KEPT_LEASES * expected.waitMs ? 'swept' : 'evicted'
}

/**
 * Returns the time that has certainly passed since the last renewal. A platform may stop the monotonic clock while it
 * freezes the process. Our wall clock and the server's go on, but either may also have jumped, so both have to agree.
 */
function awayMs(ageMs: number, nowUs: number, { written, wallAgeMs }: Expected): number {
  const serverAgeMs = (nowUs - written.expiresAtUs) / 1000 + written.forMs
  // The age of an expiry that was rolled back is unknown, and counts as infinite elsewhere.
  return Math.max(Number.isFinite(ageMs) ? ageMs : 0, Math.min(wallAgeMs, serverAgeMs))
}

/**
 * Returns the earliest expiry that a renewal after `written` can write, unless the server's clock was set back. That is
 * one lease after `written` took effect. For a leader it is the present expiry, but for a standby it is two leases
 * before that, because a standby renews for three leases and a bid for only one.
 */
function leastNextUs({ expiresAtUs, forMs }: Written, leaseMs: number): number {
  return expiresAtUs - (forMs - leaseMs) * 1000
}

function beatMsOf(leaseMs: number): number {
  return Math.min(BEAT_MAX_MS, leaseMs * BEAT_SHARE)
}
