/**
 * This process's own session row, which serves as a witness of the store's history. Each renewal replaces the expiry
 * that the previous one wrote, so an older expiry or a missing row reveals that the store has lost writes.
 */
import { sessionGone } from '../../runtime/session/failures.ts'
import type { Bid, Call, SessionIdentity, View } from './election-table.ts'
import type { DatabaseHost } from './host.ts'
import type { JoinedSession } from './join.ts'
import { HISTORY_NOTE, TOKEN_FLOOR } from './row-names.ts'
import type { Snapshot } from './snapshot.ts'

/** On a server without an identity, the row is renewed at this interval. A failover takes longer than two intervals. */
const BEAT_SHARE = 1 / 10
const BEAT_MAX_MS = 1000
/** A renewal is retried if an earlier one has arrived late and changed the expiry. */
const ATTEMPTS_MAX = 3

export interface WitnessedRequest {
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

export class Witness {
  readonly #host: DatabaseHost
  readonly #session: SessionIdentity
  readonly #leaseMs: number
  readonly #ended: () => void
  #view: View
  #seenAtMs: number
  #written: Written
  /** The first renewal since `#written` that got no answer, and so may have taken effect. */
  #unanswered: Sent | undefined
  /** Earlier expiries that are late enough to be mistaken for that of an unanswered renewal. */
  #replacedUs: readonly number[] = []
  #isClosed = false

  constructor(host: DatabaseHost, joined: JoinedSession, ended: () => void) {
    this.#host = host
    this.#session = { id: joined.id, candidateId: joined.candidateId }
    this.#leaseMs = joined.leaseMs
    this.#ended = ended
    this.#view = joined.view
    this.#seenAtMs = host.env.clock.monotonicMs()
    this.#written = joined
  }

  /**
   * The interval of the extra renewals that detect failovers. Infinity if the server's identity reveals them anyway.
   */
  get beatMs(): number {
    return this.#view.identity === null ? Math.min(BEAT_MAX_MS, this.#leaseMs * BEAT_SHARE) : Infinity
  }

  /** The fraction of the session's life that has passed since its last renewal, or 1 if that got no answer. */
  get usedShare(): number {
    const { sentAtMs, forMs } = this.#written
    return this.#unanswered === undefined ? (this.#host.env.clock.monotonicMs() - sentAtMs) / forMs : 1
  }

  /** Sends a request that has reached the head of the queue. @throws BACKEND_UNAVAILABLE if the session has ended */
  async sync({ names, bids, forMs, isStandby = false }: WitnessedRequest, call: Call): Promise<Snapshot> {
    const { env, history, table } = this.#host
    for (let attempt = 0; attempt < ATTEMPTS_MAX && !this.#isClosed; attempt++) {
      const sentAtMs = env.clock.monotonicMs()
      const earlier = this.#unanswered
      const renewal = forMs === undefined ? undefined : { fromUs: this.#written.expiresAtUs, forMs, bids }
      if (renewal !== undefined) this.#unanswered ??= { sentAtMs, forMs: this.#leaseMs }
      const request = {
        session: this.#session,
        renewal,
        isStandby,
        names: [HISTORY_NOTE, TOKEN_FLOOR, ...names],
      }
      const snapshot = await this.#host.sync(request, call)
      const { view } = snapshot
      // A table may have repeated this renewal itself, after a conflict.
      const open = this.#unanswered
      this.#unanswered = earlier
      if (view === undefined || !this.#examine(view, open, forMs)) {
        if (view === undefined) history.lostWrites(Infinity, 'empty')
        this.#ended()
        break
      }
      if (view.isRenewed) this.#wrote({ expiresAtUs: view.own!.expiresAtUs, sentAtMs, forMs: forMs! })
      await history.warnOthers(table, call)
      if (renewal === undefined || view.isRenewed) return snapshot
    }
    throw sessionGone()
  }

  /** Call this before the row is deleted, which would otherwise look like a loss. */
  close(): void {
    this.#isClosed = true
  }

  /**
   * Reports any doubt to the history, and returns false if the session has ended. `open` is a renewal that may have
   * taken effect.
   */
  #examine(view: View, open: Sent | undefined, askedMs = Infinity): boolean {
    const { env, history } = this.#host
    const { own, scope } = view
    // The clock of a router ends no session.
    const nowUs = view.clockId === null ? -Infinity : view.nowUs
    const nowMs = env.clock.monotonicMs()
    const isSameScope = scope === this.#view.scope
    const lastSeenAtMs = this.#seenAtMs
    this.#view = view
    this.#seenAtMs = nowMs
    history.saw(view)
    const hasGap = this.#unanswered !== undefined || nowMs - this.#written.sentAtMs > 2 * this.beatMs
    if (view.identity === null && hasGap) history.unwatched()
    if (own?.id !== this.#session.id) {
      // Others delete a session only after it has expired. A bid may have cut its life to one lease.
      const { sentAtMs, forMs, expiresAtUs } = this.#written
      const lifeMs = Math.min(askedMs, this.#unanswered?.forMs ?? forMs)
      if (nowMs - sentAtMs < lifeMs && nowUs < expiresAtUs) history.lostWrites(lastSeenAtMs)
      else history.away()
      return false
    }
    const { expiresAtUs } = own
    if (!view.isRenewed && expiresAtUs !== this.#written.expiresAtUs) {
      const isLateRenewal = expiresAtUs >= this.#leastNextUs && !this.#replacedUs.includes(expiresAtUs)
      const late = isLateRenewal ? open : undefined
      if (late === undefined) history.lostWrites(lastSeenAtMs)
      this.#wrote({ expiresAtUs, sentAtMs: late?.sentAtMs ?? -Infinity, forMs: this.#leaseMs })
    }
    return isSameScope && expiresAtUs > nowUs
  }

  /** No renewal after the last one can have written an earlier expiry, unless the server's clock was set back. */
  get #leastNextUs(): number {
    return this.#written.expiresAtUs - (this.#written.forMs - this.#leaseMs) * 1000
  }

  #wrote(written: Written): void {
    const replacedUs = [...this.#replacedUs, this.#written.expiresAtUs]
    this.#written = written
    this.#unanswered = undefined
    this.#replacedUs = replacedUs.filter((us) => us >= this.#leastNextUs)
  }
}
