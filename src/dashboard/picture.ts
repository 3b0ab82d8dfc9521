/** What the live part of the dashboard draws. The page carries it as JSON. */
import type { ObservedLeadership } from './leader-history.ts'

export interface Picture {
  /** In ms since 1970. */
  readonly at: number
  /** Empty without an embedded cluster. */
  readonly peers: readonly PicturedPeer[]
  /** The latest first. */
  readonly leaderships: readonly ObservedLeadership[]
  /** Null if the page is read-only. */
  readonly operations: Operations | null
  /** The leaders that the operator can ask to resign. */
  readonly leaders: readonly PicturedLeader[]
}

/** What an operator can ask of a leader besides resigning. */
export interface Operations {
  /** Whether the operator can choose the next leader. */
  readonly transfer: boolean
}

export interface PicturedLeader {
  readonly election: string
  readonly leader: string
  readonly token: string
  /** The other candidates, as far as they are known. */
  readonly waiting: readonly string[]
}

export interface PicturedPeer {
  readonly id: string
  /** The role as displayed, such as `keeps the log`. */
  readonly role: string
  readonly reachable: boolean
  readonly term: string | null
  readonly appliedIndex: string | null
}
