/**
 * PostgreSQL needs longer to plan a request than to run it, so it pays to keep a statement's plan. But locks can grow a
 * small table within seconds, long before an ANALYZE replaces the plans that scan it.
 */
import type { Bid, Call } from '../database/election-table.ts'
import type { SqlRequests } from '../database/sql-requests.ts'
import type { PostgresLink } from './link.ts'

/** Larger requests are planned each time, because a plan from when the table was small would scan it for each row. */
const PREPARED_ROWS_MAX = 8

/** The plans are discarded after this many requests that have added rows. */
const REPLAN_AFTER_BIDS = 100

/**
 * A direct connection has settings that make every plan use the indexes (`session-settings.ts`), so its plans are kept
 * for good. Behind a pooler those settings could reach other clients, and the two limits above take their place.
 */
export class Plans {
  readonly #link: PostgresLink
  readonly #sql: SqlRequests
  /** Since the prepared statements were last planned. */
  #addingBids = 0

  constructor(link: PostgresLink, sql: SqlRequests) {
    this.#link = link
    this.#sql = sql
  }

  /** Whether a request for this many rows should use a prepared statement. */
  areKeptFor(rowCount: number): boolean {
    const { current, isDirect } = this.#link
    return current?.queryPrepared !== undefined && (isDirect || rowCount <= PREPARED_ROWS_MAX)
  }

  async discardIfGrown(bids: readonly Bid[], o: Call): Promise<void> {
    if (this.#link.isDirect || !this.areKeptFor(0)) return
    if (bids.some(({ token }) => token === 0n)) this.#addingBids++
    if (this.#addingBids < REPLAN_AFTER_BIDS) return
    this.#addingBids = 0
    await this.#sql.unlessRefused('DISCARD PLANS', o)
  }
}
