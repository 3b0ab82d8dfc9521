/** One candidacy in a database, from its first read to its release. */
import type { Cancellable, Metadata } from '../../contract/backend.ts'
import { MandateError } from '../../errors.ts'
import type { Claim } from '../../runtime/session/store-driver.ts'
import { backOffMs } from '../../waiting/back-off.ts'
import { pause } from '../../waiting/pause.ts'
import { otherExclusivity } from '../../contract/other-exclusivity.ts'
import type { Bid, NamedRow, Release, SessionIdentity } from './election-table.ts'
import type { DatabaseContext } from './context.ts'
import type { Notification } from './notifier.ts'
import { RowReader } from './row-reader.ts'
import { leaderIn } from './snapshot.ts'
import { hasStandby, StandbyRow } from './standbys.ts'

/** The part of its session that a campaign needs. */
export interface CampaignSession extends SessionIdentity {
  readonly leaseMs: number
  /** The campaigns that hold their election, or may hold it because a bid went unanswered. */
  readonly heldOrBidding: Set<Campaign>
  /** Reads the row, after making the bid if there is one. */
  exchange(name: string, bid: Bid | undefined, signal: AbortSignal): Promise<NamedRow>
  free(release: Release): Promise<boolean>
  /** Reports that a row may still point to the session although no campaign wants it. */
  suspectLeftovers(): void
}

/** The first and the longest delay before a write is retried after it hit a locked row or lost to a faster rival. */
const RETRY_MS = [20, 200] as const
/** How many times a write to a locked row is retried before it fails. */
const LOCKED_RETRIES = 5
/** After a transfer, the other candidates reserve the election for the successor for this many polls. */
const RESERVED_POLLS = 3

type CampaignState =
  | { readonly is: 'idle' }
  /** The bid may have won, or may still win. */
  | { readonly is: 'bidding'; readonly bid: Bid }
  | { readonly is: 'held'; readonly token: bigint }

/** What a waiting candidate sends next. A bid names the token of the vacancy, from a read or a notification. */
type NextRequest = { readonly is: 'read' } | { readonly is: 'bid'; readonly token: bigint }

export class Campaign {
  readonly claim: Claim
  readonly #context: DatabaseContext
  readonly #session: CampaignSession
  #state: CampaignState = { is: 'idle' }
  #wonAtMs = 0
  /** Until then, a vacancy is left to the standbys, if there are any. */
  #yieldUntilMs = -Infinity
  #lastLeader: { readonly token: bigint; readonly seenAtMs: number } | undefined
  #vacancy: { readonly token: bigint; readonly sinceMs: number; bids: number; isReported?: true } | undefined
  #standby: StandbyRow | undefined
  #unlisten: (() => void) | undefined
  /** How often `release` has found the row locked. It is never reset, because later calls have their own back-off. */
  #lockedReleases = 0

  constructor(context: DatabaseContext, session: CampaignSession, claim: Claim) {
    this.#context = context
    this.#session = session
    this.claim = claim
  }

  /** For how long it has held the election. Undefined if it does not. */
  get ledMs(): number | undefined {
    return this.#token === undefined ? undefined : this.#context.env.clock.monotonicMs() - this.#wonAtMs
  }

  /**
   * After most signs of data loss (see `DataLossTracker`), the candidate wins first and waits afterwards, so that a
   * process that sees such signs all the time can still lead.
   */
  async acquire(yieldUntilMs: number): Promise<bigint> {
    const { env, dataLoss } = this.#context
    this.#yieldUntilMs = yieldUntilMs
    const token = await this.#win()
    const waitMs = dataLoss.workFromMs(this.#session.leaseMs) - env.clock.monotonicMs()
    if (waitMs > 0) await this.#waitAfterDataLoss(waitMs)
    return token
  }

  /**
   * Frees the election, and makes any bid that is still in flight fail. Resolves with false if another session has
   * taken it.
   */
  async release(successor: string | null): Promise<boolean> {
    const name = this.claim.election
    this.#stopWaiting()
    this.#unlisten?.()
    let token = this.#token ?? this.#openBid?.token
    while (token !== undefined && !(await this.#session.free({ name, token, successor }))) {
      const row = await this.#context.read(name)
      const isMine = row.session === this.#session.id
      if (row.token === token && isMine)
        await this.#waitOutLock(++this.#lockedReleases, this.#context.closed.signal)
      // If the row is locked, the open bid may be waiting for it.
      if (row.token === token && !isMine) this.#session.suspectLeftovers()
      token = isMine ? row.token : undefined
    }
    const wasTaken = this.#token !== undefined && token === undefined
    this.#setState({ is: 'idle' })
    return !wasTaken
  }

  async publish(metadata: Metadata, o: Cancellable): Promise<boolean> {
    const { queue, table } = this.#context
    const { id: session, candidateId: holder } = this.#session
    const name = this.claim.election
    for (let attempt = 1; this.#token !== undefined; attempt++) {
      const row = { name, token: this.#token, session, holder, metadata: JSON.stringify(metadata) }
      if (await queue.run((call) => table.publish(row, call), o)) return true
      await this.#waitOutLock(attempt, this.claim.signal)
      await this.check()
    }
    return false
  }

  /** Reports the loss of the election if its row no longer shows the win. `read` must send a new request. */
  async check(read = (name: string) => this.#context.read(name)): Promise<void> {
    const token = this.#token
    if (token === undefined) return
    const row = await read(this.claim.election)
    const isIntact = row.token === token && row.session === this.#session.id
    if (isIntact || token !== this.#token || this.claim.signal.aborted) return
    if (row.token <= token) this.#context.dataLoss.lostWrites()
    this.#unlisten?.()
    this.#setState({ is: 'idle' })
    this.#session.suspectLeftovers()
    this.claim.lost(this.claim.exclusivity === 'token' ? 'superseded' : undefined)
  }

  /** A losing bid locks the row until it commits, so the winner waits briefly before it retries a write. */
  async #waitOutLock(attempt: number, signal: AbortSignal): Promise<void> {
    const { clock, random } = this.#context.env
    if (attempt > LOCKED_RETRIES) throw lockedRow(this.claim.election)
    await pause(clock, backOffMs(random, attempt, ...RETRY_MS), signal)
  }

  #waitAfterDataLoss(waitMs: number): Promise<void> {
    this.claim.waiting()
    this.#context.explainWait(waitMs, this.#session.leaseMs)
    return pause(this.#context.env.clock, waitMs, this.claim.signal)
  }

  async #win(): Promise<bigint> {
    const { env, dataLoss } = this.#context
    const { election: name, signal } = this.claim
    const reader = new RowReader(this.#context, name, signal, () =>
      this.#session.exchange(name, undefined, signal),
    )
    try {
      let next: NextRequest = { is: 'read' }
      let hasHeldBack = false
      for (;;) {
        const earlyMs = dataLoss.bidFromMs(this.#session.leaseMs) - env.clock.monotonicMs()
        if (next.is === 'bid' && earlyMs > 0 && !hasHeldBack) {
          hasHeldBack = true
          next = { is: 'read' }
          await this.#waitAfterDataLoss(earlyMs)
        }
        const earlierBid = this.#openBid
        const row: NamedRow = await (next.is === 'read' ? reader.read() : this.#bid(next.token))
        const isMine = row.session === this.#session.id
        if (isMine && this.#openBid !== undefined && row.token > this.#openBid.above) return this.#won(row)
        this.#setState(row.token === earlierBid?.token ? { is: 'bidding', bid: earlierBid } : { is: 'idle' })
        this.#compareWithLast(row)
        next = isMine ? await this.#freeStale(row) : await this.#awaitVacancy(row, reader)
      }
    } finally {
      reader.close()
    }
  }

  #bid(token: bigint): Promise<NamedRow> {
    const { election: name, exclusivity, metadata, signal } = this.claim
    const { highestToken } = this.#context.dataLoss
    const above = highestToken > token ? highestToken : token
    const isBlocked = this.#vacancy?.token === token && this.#vacancy.bids > 1
    const bid = { name, token, above, exclusivity, isBlocked, metadata: JSON.stringify(metadata) }
    this.#setState({ is: 'bidding', bid: this.#openBid?.token === token ? this.#openBid : bid })
    return this.#session.exchange(name, bid, signal)
  }

  /** Frees a row that still points to this session because the store has lost an earlier release. */
  async #freeStale({ name, token }: NamedRow): Promise<NextRequest> {
    if (!(await this.#session.free({ name, token, successor: null }))) throw lockedRow(name)
    return { is: 'read' }
  }

  /** Tokens only increase, so a lower one means that the leader's row was deleted or restored. */
  #compareWithLast(row: NamedRow): void {
    const { token, sessionRow } = row
    const last = this.#lastLeader
    if (last !== undefined && token < last.token)
      this.#context.dataLoss.lostWrites({ afterMs: last.seenAtMs })
    if (last !== undefined && token > last.token && sessionRow !== null)
      this.claim.rivalIsAlive?.(leaderIn(row))
    this.#lastLeader =
      sessionRow === null ? undefined : { token, seenAtMs: this.#context.env.clock.monotonicMs() }
  }

  /** Waits until the election may be vacant, or until its row has to be read again. */
  async #awaitVacancy(row: NamedRow, reader: RowReader): Promise<NextRequest> {
    const { env, leases } = this.#context
    const { sessionRow, token, exclusivity = 'time' } = row
    const leftMs = sessionRow === null ? 0 : leases.leftMs(sessionRow)
    if (leftMs > 0) {
      if (exclusivity !== this.claim.exclusivity && this.#context.aliveForMs(row) > 0)
        throw otherExclusivity(this.claim, exclusivity)
      this.#vacancy = undefined
      this.#yieldUntilMs = -Infinity
      return this.#standBy(reader, row, leftMs)
    }
    if (this.#vacancy?.token !== token) this.#vacancy = { token, sinceMs: env.clock.monotonicMs(), bids: 0 }
    const vacancy = this.#vacancy
    const vacantMs = env.clock.monotonicMs() - vacancy.sinceMs
    const reservedMs = this.#reservedMs(row, vacantMs)
    if (reservedMs > 0) return this.#standBy(reader, row, reservedMs)
    const yieldMs = this.#yieldUntilMs - env.clock.monotonicMs()
    if (yieldMs > 0 && (await hasStandby(this.#context, this.claim, this.#session)))
      return this.#standBy(reader, row, yieldMs)
    if (sessionRow !== null) await this.#context.evict(row)
    if (vacancy.bids++ === 0) return { is: 'bid', token }
    if (vacantMs > this.#session.leaseMs && vacancy.bids > 3 && !vacancy.isReported) {
      vacancy.isReported = true
      env.report({ during: 'waiting for a transaction to end', error: blockedTakeover(row.name) })
    }
    const notification = await reader.waitForChange(row, backOffMs(env.random, vacancy.bids - 1, ...RETRY_MS))
    return notification === undefined ? { is: 'bid', token } : requestAfter(notification)
  }

  /**
   * Returns how much longer a transfer reserves the election for another candidate. The token is the time of the
   * transfer.
   */
  #reservedMs({ token, holder, metadata }: NamedRow, vacantMs: number): number {
    if (metadata !== null || holder === null || holder === this.#session.candidateId) return 0
    const ageMs = (this.#context.dataLoss.serverClock.earliestUs() - Number(token)) / 1000
    return RESERVED_POLLS * this.#context.pollMs - Math.max(ageMs, vacantMs)
  }

  async #standBy(reader: RowReader, row: NamedRow, withinMs: number): Promise<NextRequest> {
    this.#standby ??= new StandbyRow(this.#context, this.#session, row.name)
    void this.#standby.write().then(() => this.claim.waiting())
    return requestAfter(await reader.waitForChange(row, withinMs))
  }

  #stopWaiting(): void {
    this.#standby?.remove().catch(() => this.#session.suspectLeftovers())
    this.#standby = undefined
  }

  #won({ name, token }: NamedRow): bigint {
    this.#setState({ is: 'held', token })
    this.#wonAtMs = this.#context.env.clock.monotonicMs()
    // Remove the standby row later, so that the work need not wait while that request is built and sent.
    if (this.#standby !== undefined) this.#context.env.clock.afterPoll(() => this.#stopWaiting())
    this.#unlisten = this.#context.notifier.listen(name, (notification) => {
      if (notification.is === 'changed' && notification.by === this.#session.id) return
      // A failure can be ignored, because the renewals would then fail as well.
      this.check().catch(() => undefined)
    })
    return token
  }

  /** The session has ended, so there is nothing to release. */
  close(): void {
    this.#unlisten?.()
  }

  get #token(): bigint | undefined {
    return this.#state.is === 'held' ? this.#state.token : undefined
  }

  get #openBid(): Bid | undefined {
    return this.#state.is === 'bidding' ? this.#state.bid : undefined
  }

  #setState(state: CampaignState): void {
    this.#state = state
    if (state.is === 'idle') this.#session.heldOrBidding.delete(this)
    else this.#session.heldOrBidding.add(this)
  }
}

/** A release announces its token, so the candidate can bid without reading the row again. */
function requestAfter(notification: Notification | undefined): NextRequest {
  return notification?.is === 'freed' ? { is: 'bid', token: notification.token } : { is: 'read' }
}

function lockedRow(election: string): MandateError {
  return new MandateError(
    'BACKEND_UNAVAILABLE',
    `an open transaction holds the row of the election '${election}'`,
    {},
    { kind: 'locked' },
  )
}

function blockedTakeover(election: string): Error {
  return new Error(
    `nobody leads '${election}', but an open transaction holds its row, probably one of the last leader. If that process hangs, end it or its database connection. A full disk on the server can also block a commit`,
  )
}
