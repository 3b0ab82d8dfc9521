/** What the live part of the dashboard draws. The page carries it as JSON. */
import type { ObservedLeadership } from './leader-history.ts'

export interface Picture {
  /** In ms since 1970. */
  readonly at: number
  /** Empty without an embedded cluster. */
  readonly peers: readonly PicturedPeer[]
  /** The latest first. */
  readonly leaderships: readonly ObservedLeadership[]
  /** Null: nothing can be changed here. */
  readonly operations: Operations | null
  /** Whom the operator can ask to resign. */
  readonly leaders: readonly PicturedLeader[]
}

/** What an operator can ask of a leader, beside to resign. */
export interface Operations {
  /** To name the next leader. */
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
  /** As people read it, such as `keeps the log`. */
  readonly role: string
  readonly reachable: boolean
  readonly term: string | null
  readonly appliedIndex: string | null
}
