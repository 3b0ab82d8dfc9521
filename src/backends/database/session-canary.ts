/**
 * This process's own session row, which serves as a canary for data loss. Each renewal replaces the expiry that the
 * previous one wrote, so an older expiry or a missing row reveals that the store has lost writes.
 */
import { sessionGone } from '../../runtime/session/failures.ts'
import type { Bid, Call, SessionIdentity, View } from './election-table.ts'
import type { DatabaseContext } from './context.ts'
import type { JoinedSession } from './join.ts'
import { DATA_LOSS_MARKER, TOKEN_FLOOR } from './row-names.ts'
import type { Snapshot } from './snapshot.ts'

/** On a server without an identity, the row is renewed at this interval. A failover takes longer than two intervals. */
const BEAT_SHARE = 1 / 10
const BEAT_MAX_MS = 1000
/** A renewal is retried if an earlier one has arrived late and changed the expiry. */
const ATTEMPTS_MAX = 3

export interface CanaryRequest {
  readonly names: readonly string[]
  readonly bids: readonly Bid[]
  /** Renews the session for this time. Required with bids. */
  readonly forMs: number | undefined
  /** As in `SyncRequest`. */
  readonly isStandby?: boolean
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
  /** Earlier expiries that are late enough to be mistaken for that of an unanswered renewal. */
  readonly replacedUs: readonly number[]
  /** The first renewal since `written` that got no answer, and so may have taken effect. */
  readonly unanswered: Sent | undefined
  /** `unanswered`, or else the renewal in the request that is being answered. */
  readonly unconfirmedRenewal: Sent | undefined
  /** The TTL that this request has asked for, if it was a renewal. */
  readonly askedMs: number | undefined
}

/** What a process can find in its own row, and which sign of data loss that is. README.md explains each verdict. */
const SIGN_AFTER = {
  renewed: 'none',
  unchanged: 'none',
  'late-renewal': 'none',
  'rolled-back': 'lost',
  vanished: 'lost',
  evicted: 'away',
} as const

type Verdict = keyof typeof SIGN_AFTER

export interface Finding {
  readonly verdict: Verdict
  readonly sign: (typeof SIGN_AFTER)[Verdict]
  /**
   * A server without an identity may have failed over since the last renewal, which is a separate sign of data loss.
   */
  readonly isUnwatched: boolean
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

  /** Sends a request that has reached the head of the queue. @throws BACKEND_UNAVAILABLE if the session has ended */
  async sync({ names, bids, forMs, isStandby = false }: CanaryRequest, call: Call): Promise<Snapshot> {
    const { env, dataLoss, leases, table } = this.#context
    for (let attempt = 0; attempt < ATTEMPTS_MAX && !this.#isClosed; attempt++) {
      const sentAtMs = env.clock.monotonicMs()
      const earlier = this.#unanswered
      const renewal = forMs === undefined ? undefined : { fromUs: this.#written.expiresAtUs, forMs, bids }
      if (renewal !== undefined) this.#unanswered ??= { sentAtMs, forMs: this.#leaseMs }
      const request = {
        session: this.#session,
        renewal,
        isStandby,
        names: [DATA_LOSS_MARKER, TOKEN_FLOOR, ...names],
      }
      const snapshot = await this.#context.sync(request, call)
      const { view } = snapshot
      // A table may have repeated this renewal itself, after a conflict.
      const unconfirmedRenewal = this.#unanswered
      this.#unanswered = earlier
      if (view === undefined || !this.#learn(view, { unconfirmedRenewal, askedMs: forMs })) {
        if (view === undefined) dataLoss.recordLostWrites({ reason: 'empty' })
        this.#ended()
        break
      }
      if (view.isRenewed)
        this.#wrote({ expiresAtUs: view.candidateSession!.expiresAtUs, sentAtMs, forMs: forMs! })
      // A standby's row may stay unchanged for longer than a lease, so its age would prove nothing.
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
    const { env, dataLoss } = this.#context
    const nowMs = env.clock.monotonicMs()
    const lastSeenAtMs = this.#seenAtMs
    const { verdict, sign, isUnwatched, isAlive } = examine(view, nowMs, {
      id: this.#session.id,
      leaseMs: this.#leaseMs,
      scope: this.#view.scope,
      written: this.#written,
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
    if (verdict === 'late-renewal' || verdict === 'rolled-back') {
      const sentAtMs = verdict === 'late-renewal' ? request.unconfirmedRenewal!.sentAtMs : -Infinity
      this.#wrote({ expiresAtUs: view.candidateSession!.expiresAtUs, sentAtMs, forMs: this.#leaseMs })
    }
    return isAlive
  }

  #wrote(written: Written): void {
    const replacedUs = [...this.#replacedUs, this.#written.expiresAtUs]
    this.#written = written
    this.#unanswered = undefined
    this.#replacedUs = replacedUs.filter((us) => us >= leastNextUs(written, this.#leaseMs))
  }
}

/** Compares the session's row in an answer with what the process expects. `nowMs` is `clock.monotonicMs()`. */
export function examine(view: View, nowMs: number, expected: Expected): Finding {
  const { id, leaseMs, scope, written, unanswered } = expected
  const { candidateSession } = view
  // Behind routers, each answer may come from another clock, so its time cannot show that the session has expired.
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

function verdictOnExpiry(expiresAtUs: number, isRenewed: boolean, expected: Expected): Verdict {
  const { leaseMs, written, replacedUs, unconfirmedRenewal } = expected
  if (isRenewed) return 'renewed'
  if (expiresAtUs === written.expiresAtUs) return 'unchanged'
  const isNew = expiresAtUs >= leastNextUs(written, leaseMs) && !replacedUs.includes(expiresAtUs)
  return isNew && unconfirmedRenewal !== undefined ? 'late-renewal' : 'rolled-back'
}

/** Others delete a session only after it has expired. A bid may have cut its TTL to one lease. */
function verdictOnAbsence(ageMs: number, nowUs: number, expected: Expected): Verdict {
  const { written, unanswered, askedMs = Infinity } = expected
  const ttlMs = Math.min(askedMs, unanswered?.forMs ?? written.forMs)
  return ageMs < ttlMs && nowUs < written.expiresAtUs ? 'vanished' : 'evicted'
}

/** No renewal after `written` can have written an earlier expiry, unless the server's clock was set back. */
function leastNextUs({ expiresAtUs, forMs }: Written, leaseMs: number): number {
  return expiresAtUs - (forMs - leaseMs) * 1000
}

function beatMsOf(leaseMs: number): number {
  return Math.min(BEAT_MAX_MS, leaseMs * BEAT_SHARE)
}
