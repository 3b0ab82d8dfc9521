/**
 * Decides when a candidate bids. It waits for the leader to release the election or to expire, and then lets others go
 * first who have a better claim: the successor of a transfer, earlier waiters for a lock, or the rivals of a process
 * that has just led. Only the wait for a lease matters for safety, and `leases.ts` measures that.
 */
import { otherExclusivity } from '../../contract/other-exclusivity.ts'
import { isHeldAsLock } from '../../lock-contract/recognition.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { backOffMs } from '../../waiting/back-off.ts'
import type { DatabaseContext } from './context.ts'
import type { NamedRow, SessionIdentity } from './election-table.ts'
import type { LockLine } from './lock-line.ts'
import { blockedTakeover, RETRY_MS } from './locked-row.ts'
import type { Notification } from './notifier.ts'
import type { RowReader } from './row-reader.ts'
import { lookForStandby, StandbyRow } from './standbys.ts'

/** After a transfer, the other candidates reserve the election for the successor for this many polls. */
const RESERVED_POLLS = 3

/** What a waiting candidate sends next. A bid names the token of the vacancy, from a read or a notification. */
export type NextRequest = { readonly is: 'read' } | { readonly is: 'bid'; readonly token: bigint }

/** The part of its session that a waiting candidate needs. */
interface StandbySession extends SessionIdentity {
  readonly leaseMs: number
  suspectLeftovers(): void
}

export class VacancyWait {
  /** Until this time, a vacancy is left to other standbys. */
  yieldUntilMs = -Infinity
  readonly #context: DatabaseContext
  readonly #session: StandbySession
  readonly #claim: Claim
  /** Only a lock has a line. A waiter's place in it is also its standby row. */
  readonly #line: LockLine | undefined
  #standby: StandbyRow | LockLine | undefined
  /** The vacancy that this candidate is trying to fill. `bids` includes the bid that is about to be sent. */
  #vacancy: { readonly token: bigint; readonly sinceMs: number; bids: number; isReported?: true } | undefined

  constructor(context: DatabaseContext, session: StandbySession, claim: Claim, line: LockLine | undefined) {
    this.#context = context
    this.#session = session
    this.#claim = claim
    this.#line = line
  }

  /** Waits until the election may be vacant, or until its row has to be read again. */
  async next(row: NamedRow, reader: RowReader): Promise<NextRequest> {
    const { env, leases } = this.#context
    const { sessionRow, token, exclusivity = 'time' } = row
    const line = this.#line
    if (line?.isKnown === false) return { is: 'read' }
    const leftMs = sessionRow === null ? 0 : leases.leftMs(sessionRow)
    if (leftMs > 0) {
      // Time mode and token mode cannot share an election, so a living leader in the other mode refuses this candidate.
      // `leftMs` cannot show that it lives, because it distrusts the server's clock and may outlast the lease.
      // `aliveForMs` believes that clock, and a leader that has expired by it is simply waited out.
      if (exclusivity !== this.#claim.exclusivity && this.#context.aliveForMs(row) > 0)
        throw otherExclusivity(this.#claim, exclusivity)
      this.#vacancy = undefined
      this.yieldUntilMs = -Infinity
      const isPolled = line !== undefined && !this.#context.notifier.isReceiving
      return this.#standBy(reader, row, isPolled ? Math.min(leftMs, line.pollMs) : leftMs)
    }
    if (this.#vacancy?.token !== token) this.#vacancy = { token, sinceMs: env.clock.monotonicMs(), bids: 0 }
    const vacancy = this.#vacancy
    const vacantMs = env.clock.monotonicMs() - vacancy.sinceMs
    const reservedMs = this.#reservedMs(row, vacantMs)
    if (reservedMs > 0) return this.#standBy(reader, row, reservedMs)
    // Nothing announces that a waiter has left the line, so the others poll while they leave a vacancy to it.
    if (line !== undefined && line.reservedMs(vacantMs) > 0) return this.#standBy(reader, row, line.pollMs)
    line?.overtake()
    // After its own release this session would always win the election back, because standbys that poll learn later.
    const yieldMs = this.yieldUntilMs - env.clock.monotonicMs()
    if (yieldMs > 0 && (await lookForStandby(this.#context, this.#claim, this.#session)) === 'found')
      return this.#standBy(reader, row, yieldMs)
    // The leader's lease has run out, but the row is vacant only once its session is deleted. If the leader has renewed
    // since our read, nothing is deleted and the bid fails.
    if (sessionRow !== null) await this.#context.evict(row)
    if (vacancy.bids++ === 0) return { is: 'bid', token }
    // We have bid, yet the row has the same token, so it is probably locked, and further bids back off. The lock is
    // reported after a lease, but only once three bids have failed, because that time may have gone into a wait above.
    if (vacantMs > this.#session.leaseMs && vacancy.bids > 3 && !vacancy.isReported) {
      vacancy.isReported = true
      env.report({ during: 'waiting for a transaction to end', error: blockedTakeover(this.#claim) })
    }
    // The caller of a lock would otherwise be told that the store is silent.
    if (isHeldAsLock(this.#claim.metadata) && vacancy.bids > 3) this.#claim.waiting()
    const notification = await reader.waitForChange(row, backOffMs(env.random, vacancy.bids - 1, ...RETRY_MS))
    return notification === undefined ? { is: 'bid', token } : this.#requestAfter(notification)
  }

  /** A rival's win would have changed the token, so if a vacancy outlasts a bid, its row is probably locked. */
  hasOutlastedBid(token: bigint): boolean {
    return this.#vacancy?.token === token && this.#vacancy.bids > 1
  }

  /** Removes the standby row a little later, so that the work need not wait while that request is built and sent. */
  won(): void {
    if (this.#standby !== undefined) this.#context.env.clock.afterPoll(() => this.leave())
  }

  /** Removes the standby row. */
  leave(): void {
    this.#standby?.remove().catch(() => this.#session.suspectLeftovers())
    this.#standby = undefined
  }

  /**
   * Returns how much longer a transfer reserves the election for another candidate. A transfer leaves a vacant row with
   * the successor as its `holder` and no metadata. The successor may be dead, so the others wait only for a few polls.
   *
   * A new token is normally the server's time in microseconds, so it also tells when the transfer took place. After the
   * server's clock was set back, that time lies in the future. The wait therefore counts from when this candidate first
   * saw the vacancy, if that makes it shorter.
   */
  #reservedMs({ token, holder, metadata }: NamedRow, vacantMs: number): number {
    if (metadata !== null || holder === null || holder === this.#session.candidateId) return 0
    const sinceTransferMs = (this.#context.dataLoss.serverClock.earliestUs() - Number(token)) / 1000
    return RESERVED_POLLS * this.#context.pollMs - Math.max(sinceTransferMs, vacantMs)
  }

  /** Waits for a change of the row. Meanwhile a standby row shows this candidate to operators and to a transfer. */
  async #standBy(reader: RowReader, row: NamedRow, withinMs: number): Promise<NextRequest> {
    this.#standby ??= this.#line ?? new StandbyRow(this.#context, this.#session, row.name)
    void this.#standby.write().then(() => this.#claim.waiting())
    return this.#requestAfter(await reader.waitForChange(row, withinMs))
  }

  /** A release announces its token, so the candidate can bid without reading the row again, unless others go first. */
  #requestAfter(notification: Notification | undefined): NextRequest {
    const mayBid = notification?.is === 'freed' && this.#line?.isFirst !== false
    return mayBid ? { is: 'bid', token: notification.token } : { is: 'read' }
  }
}
