import type { CampaignSession } from './campaign.ts'
import type { DatabaseContext } from './context.ts'
import type { RowVersion } from './election-table.ts'
import { isElection, isStandby } from './row-names.ts'
import { KEPT_LEASES } from './sweeper.ts'

/**
 * The most open bids that are remembered. The bids that can have reached the server are the first of an outage, and
 * should a later one win, a search still finds its row.
 */
const OPEN_BIDS_MAX = 1000

/**
 * Frees rows that point to a session although it does not want them, because the store lost a release or a cancelled
 * bid arrived late. The session would otherwise keep such an election occupied without leading it.
 */
export class Leftovers {
  readonly #context: DatabaseContext
  readonly #session: CampaignSession
  readonly #isCampaigning: (election: string) => boolean
  /** `DataLossTracker.signCount` at the last check. */
  #signCount: number
  #openBids: RowVersion[] = []
  #isSuspected = false
  /** In `clock.monotonicMs()`. */
  #releasedAtMs = -Infinity
  #checkedAtMs: number
  #isChecking = false

  constructor(
    context: DatabaseContext,
    session: CampaignSession,
    isCampaigning: (election: string) => boolean,
  ) {
    this.#context = context
    this.#session = session
    this.#isCampaigning = isCampaigning
    this.#signCount = context.dataLoss.signCount
    this.#checkedAtMs = context.env.clock.monotonicMs()
  }

  suspect(): void {
    this.#isSuspected = true
  }

  /** The bid of a cancelled campaign may have won, or may still arrive. The next check deals with both. */
  withdrawLater(bid: RowVersion): void {
    if (this.#openBids.length < OPEN_BIDS_MAX) this.#openBids.push(bid)
    this.suspect()
  }

  released(): void {
    this.#releasedAtMs = this.#context.env.clock.monotonicMs()
  }

  /**
   * A check is due after every sign of data loss. A loss can also leave no sign, so another check follows a few leases
   * after a release.
   */
  async freeIfDue(): Promise<void> {
    const { env, dataLoss } = this.#context
    if (this.#isChecking || this.#releasedAtMs === -Infinity) return
    const nowMs = env.clock.monotonicMs()
    const pauseMs = KEPT_LEASES * this.#session.leaseMs
    const isRoutine = nowMs - this.#checkedAtMs > pauseMs && this.#checkedAtMs < this.#releasedAtMs + pauseMs
    if (!isRoutine && !this.#isSuspected && this.#signCount === dataLoss.signCount) return
    this.#signCount = dataLoss.signCount
    this.#checkedAtMs = nowMs
    this.#isSuspected = false
    this.#isChecking = true
    await this.#free().catch(() => this.suspect())
    this.#isChecking = false
  }

  /** Raises the tokens that the open bids expect, so that none of them can win after the search that follows. */
  async #withdrawBids(): Promise<void> {
    const bids = new Set(this.#openBids)
    await Promise.all([...bids].map((bid) => this.#session.free({ ...bid, successor: null })))
    this.#openBids = this.#openBids.filter((bid) => !bids.has(bid))
  }

  async #free(): Promise<void> {
    const { id } = this.#session
    if (this.#openBids.length > 0) await this.#withdrawBids()
    for await (const rows of this.#context.pages({ session: id })) {
      const freeing = rows.map(async ({ name, token, session, metadata }) => {
        if (session !== id) return
        if (isStandby(name) && !this.#isCampaigning(metadata ?? ''))
          await this.#context.removals.add({ name, token })
        // A campaign frees a stale row itself, unless it is cancelled first.
        if (!isElection(name) || this.#isCampaigning(name)) return
        if (!(await this.#session.free({ name, token, successor: null }))) this.suspect()
      })
      await Promise.all(freeing)
    }
  }
}
