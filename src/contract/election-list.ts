/** What `Backend.listElections` answers. */
import type { Exclusivity, Metadata } from './capabilities.ts'

export interface ListOptions {
  /** Lists only this election, even if it has never had a leader. */
  readonly election?: string | undefined
  /** Lists only the elections whose names begin with this, and leaves out their standbys and the memos. */
  readonly prefix?: string | undefined
  /**
   * Truncates the list after about this many rows of the store, and leaves out the memos.
   * @internal
   */
  readonly rowsMax?: number | undefined
  readonly signal?: AbortSignal | undefined
}

/** One election as an operator sees it. It may be outdated when it arrives, so never base a write on it. */
export interface ElectionListing {
  readonly name: string
  readonly leader: { readonly id: string; readonly token: bigint; readonly metadata: Metadata } | null
  readonly exclusivity: Exclusivity
  /** The time since the win, in ms. Null without a leader. */
  readonly heldMs: number | null
  /** The time left on the leader's lease, in ms. Null without a leader. */
  readonly expiresInMs: number | null
  /** The candidate ids of the standbys, the longest waiting first. */
  readonly waiting: readonly string[]
}

export interface ElectionList {
  /** Sorted by name. */
  readonly elections: readonly ElectionListing[]
  /** The names of the elections that have a memo, which outlives their place in the list. Absent if there are none. */
  readonly memos?: readonly string[]
  /** The scope of all tokens in the list. */
  readonly tokenScope: string
  /** True if the list was truncated. */
  readonly hasMore: boolean
  /**
   * Present while the store makes every winner wait, because it may have lost writes.
   * @internal
   */
  readonly wait?: DataLossWait
}

/** The wait for a leader that the store may have forgotten. @internal */
export interface DataLossWait {
  /** Its whole length. */
  readonly leaseMs: number
  readonly leftMs: number
  /** In ms since 1970, by the store's clock. */
  readonly endsAt: number
  /** The candidate whose long lease has set its length, if one is known. */
  readonly candidateId?: string | undefined
}
