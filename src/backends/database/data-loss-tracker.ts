/**
 * Tracks whether the store can be trusted. A store that has lost writes may have forgotten a leader that is still
 * working, so a process starts its work no sooner than one lease after the last sign of data loss.
 *
 * A process that has evidence of a loss writes the data-loss marker, with the time and the server's identity. The
 * marker warns the other processes, and lets a later process that finds the same identity start without waiting.
 */
import type { Clock } from '../../seams/clock.ts'
import type { Call, ElectionTable, LongestLease, SessionRow, View } from './election-table.ts'
import { Leases } from './leases.ts'
import { DATA_LOSS_MARKER } from './row-names.ts'
import { ServerClock } from './server-clock.ts'

/** The stored record of the last possible loss. Its lease is the longest that a forgotten leader may have had. */
interface DataLossMarker extends LongestLease {
  /** Increases with each marker, so that an older marker that a restore brings back is recognized. */
  readonly serial: number
  readonly identity: string | null
  readonly sinceUs: number
}

/** How the log describes each sign of data loss. */
const DATA_LOSS_SIGNS = {
  empty: 'the store is new or was emptied',
  replaced: 'the server was restarted or replaced',
  noted: 'the store was just created, restarted or restored',
  lost: 'the store has lost recent writes',
  unwatched: 'the server does not report failovers, and this process has not been watching it',
  away: 'this process lost its session',
} as const

type DataLossSign = keyof typeof DATA_LOSS_SIGNS

/** All drivers of a backend share one, because a driver ends whenever its backend is not in use. */
export class DataLossTracker {
  readonly serverClock: ServerClock
  readonly leases: Leases
  /** The highest token that this process has read. New tokens are above it, even if the store has lost it. */
  highestToken = 0n
  /** The token scope in the latest response. */
  scope: string | undefined
  /** Counts the signs of data loss. After each one, a session checks what it holds. */
  signCount = 0
  readonly #clock: Clock
  /** The lease of the backend. */
  readonly #lease: LongestLease
  #view: View | undefined
  #longest: LongestLease
  #markerText: string | null = null
  #serial = 0
  #markedAtMs = -Infinity
  #isMarkerDue = false
  #isSuspected = false
  /** The row of the session that is writing the first marker, until that session has been read again. */
  #adopter: SessionRow | null = null
  #lastSign: DataLossSign = 'empty'
  #suspectedAtMs = -Infinity
  #awayAtMs = -Infinity
  /** The sign of data loss whose wait ends last, and the candidate whose lease determines that wait. */
  #longestWait: {
    readonly untilMs: number
    readonly reason: DataLossSign
    readonly candidateId?: string | undefined
  } = {
    untilMs: -Infinity,
    reason: 'empty',
  }

  /** `leaseMs` is the lease of the backend. */
  constructor(clock: Clock, leaseMs: number) {
    this.#clock = clock
    this.#longest = this.#lease = { leaseMs }
    this.serverClock = new ServerClock(clock)
    this.leases = new Leases(clock, this.serverClock)
  }

  /** Returns when a candidate with this lease may start working if it wins now, as a `clock.monotonicMs()` reading. */
  workFromMs(leaseMs: number): number {
    return Math.max(this.#longestWait.untilMs, this.#suspectedAtMs + leaseMs)
  }

  /**
   * Returns when a candidate with this lease may bid. An earlier win would only keep out rivals that have no reason to
   * wait.
   */
  bidFromMs(leaseMs: number): number {
    return this.#awayAtMs + Math.max(leaseMs, this.#lease.leaseMs)
  }

  /** Says why a candidate with this lease has to wait. */
  explain(leaseMs: number): string {
    const { untilMs, reason, candidateId } = this.#longestWait
    if (candidateId === undefined || untilMs <= this.#suspectedAtMs + leaseMs)
      return `${DATA_LOSS_SIGNS[this.#lastSign]}, so an earlier leader may still be at work`
    return `${DATA_LOSS_SIGNS[reason]}, so an earlier leader may still be at work, and the candidate '${candidateId}' has the longest lease`
  }

  /**
   * Writes the first data-loss marker of a store that is new or was used by earlier versions. Resolves with true if the
   * table knew since when the store is safe.
   */
  async writeFirstMarker(view: View, table: ElectionTable, call: Call): Promise<boolean> {
    if (this.#view !== undefined || markerIn(view) !== null) return false
    this.#adopter = view.candidateSession
    const safeFromUs = await table.safeFromUs(call)
    if (safeFromUs === undefined) return false
    const leaseMs = Math.max(this.#lease.leaseMs, Math.ceil((safeFromUs - view.nowUs) / 1000))
    const marker: DataLossMarker = {
      serial: 0,
      identity: view.identity,
      sinceUs: safeFromUs - leaseMs * 1000,
      leaseMs,
    }
    await table.swap([{ name: DATA_LOSS_MARKER, from: null, to: JSON.stringify(marker) }], call)
    return true
  }

  /** Compares the response to a session's request with the previous one, and records any sign of data loss. */
  saw(view: View): void {
    const last = this.#view
    const text = markerIn(view)
    const hasMoved = view.identity !== last?.identity || view.scope !== last.scope
    const isNewMarker = text !== this.#markerText
    // The store may have forgotten a session that the previous answer still showed.
    this.#longest = longer(longer(this.#lease, view.longest), last?.longest)
    this.serverClock.sawSource(view.clockId)
    this.#view = view
    this.#markerText = text
    if (this.#isSuspected) this.lostWrites({ reason: 'replaced' })
    this.#isSuspected = false
    this.#checkAdoption(view)
    if (!hasMoved && !isNewMarker) return
    if (text === null) return this.lostWrites({ reason: 'empty' })
    const marker = JSON.parse(text) as DataLossMarker
    const isRestored = marker.serial < this.#serial
    this.#serial = Math.max(this.#serial, marker.serial)
    if (isRestored) this.lostWrites()
    else if (isNewMarker && marker.identity === view.identity) this.#follow(marker)
    else if (hasMoved) this.lostWrites({ reason: 'replaced' })
    // The marker's writer uses another node of the same cluster. If we overwrote its marker, it would keep overwriting
    // ours.
    else this.#suspectDataLoss('noted')
  }

  /** Makes the next response count as a sign of data loss, because another server may be granting leases. */
  suspect(): void {
    this.#isSuspected = true
  }

  /**
   * Records that a failover may have gone unnoticed. That is routine on a server without an identity, so only the
   * backend's own lease is waited for.
   */
  recordPossibleFailover(): void {
    this.#suspectDataLoss('unwatched', this.#lease)
  }

  /**
   * Records that a session has expired, so that its row cannot reveal a loss. That is routine after a pause, so only
   * the backend's own lease is waited for.
   */
  recordSessionExpiry(): void {
    this.#awayAtMs = this.#clock.monotonicMs()
    this.#suspectDataLoss('away', this.#lease)
  }

  /**
   * Records evidence that the store has lost writes, and schedules a marker that warns the other processes. `afterMs`
   * is the last time at which the store was seen intact, if that is known. A marker that has appeared since then
   * already covers the loss.
   */
  lostWrites({
    reason = 'lost',
    afterMs,
  }: { readonly reason?: DataLossSign; readonly afterMs?: number } = {}): void {
    this.#suspectDataLoss(reason)
    this.#isMarkerDue ||= afterMs === undefined || this.#markedAtMs <= afterMs
  }

  /** Writes the data-loss marker if one is due. */
  async warnOthers(table: ElectionTable, call: Call): Promise<void> {
    if (!this.#isMarkerDue || this.#view === undefined) return
    const { untilMs, candidateId } = this.#longestWait
    const marker: DataLossMarker = {
      serial: this.#serial + 1,
      identity: this.#view.identity,
      sinceUs: this.#view.nowUs,
      ...longer(this.#longest, { leaseMs: Math.ceil(untilMs - this.#suspectedAtMs), candidateId }),
    }
    const text = JSON.stringify(marker)
    await table.swap([{ name: DATA_LOSS_MARKER, from: this.#markerText, to: text }], call)
    call.signal.throwIfAborted()
    this.#isMarkerDue = false
    this.#markerText = text
    this.#serial = marker.serial
    this.#markedAtMs = this.#clock.monotonicMs()
    // A leader whose row was deleted may have renewed its lease until it could read this marker.
    this.#suspectDataLoss(this.#lastSign)
  }

  #suspectDataLoss(
    reason: DataLossSign,
    { leaseMs, candidateId } = this.#longest,
    atMs = this.#clock.monotonicMs(),
  ): void {
    this.signCount++
    if (atMs >= this.#suspectedAtMs) this.#lastSign = reason
    this.#suspectedAtMs = Math.max(this.#suspectedAtMs, atMs)
    if (atMs + leaseMs > this.#longestWait.untilMs)
      this.#longestWait = { untilMs: atMs + leaseMs, reason, candidateId }
  }

  /** The first marker is wrong if the store was emptied before it arrived. Its writer then had to join again. */
  #checkAdoption({ candidateSession }: View): void {
    if (candidateSession === null || candidateSession.id !== this.#adopter?.id) return
    if (candidateSession.expiresAtUs !== this.#adopter.expiresAtUs) this.lostWrites({ reason: 'empty' })
    this.#adopter = null
  }

  #follow(marker: DataLossMarker): void {
    const nowMs = this.#clock.monotonicMs()
    const sinceMs = this.serverClock.latestMs(marker.sinceUs, longer(marker, this.#longest).leaseMs)
    this.#markedAtMs = nowMs
    this.#suspectDataLoss('noted', longer(this.#lease, marker), Math.min(nowMs, sinceMs))
  }
}

function longer(first: LongestLease, second: LongestLease | undefined): LongestLease {
  return second !== undefined && second.leaseMs > first.leaseMs ? second : first
}

function markerIn({ rows }: View): string | null {
  return rows.find(({ name }) => name === DATA_LOSS_MARKER)?.metadata ?? null
}
