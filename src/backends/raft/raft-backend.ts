import type { Cancellable } from '../../contract/backend.ts'
import type { EmbeddedBackend } from '../embedded/cluster-view.ts'

export interface RaftBackend extends EmbeddedBackend {
  readonly engine: 'raft'
  /**
   * The cluster by its whole id. A process whose `peers` are not those with which the cluster began has to be started with
   * `cluster: clusterId`, unless the cluster has a name and the list has only grown, to less than twice its first size.
   */
  readonly clusterId: string
  /**
   * Adds voters and removes some. Resolves when the cluster has decided it, and peers that are only removed do not vote any more.
   * A peer that is added votes once it runs and has the log; until then a peer whose place it takes goes on. A peer to remove may
   * be gone already. Reports once if it waits for silent peers. The cluster may still make the change after CANCELLED or CLOSED.
   * @throws INVALID_OPTIONS, UNSUPPORTED (an older peer, or `discover`), FORBIDDEN, CANCELLED, CLOSED (by a `close()` meanwhile)
   */
  changeMembers(change: MembersChange, o?: Cancellable): Promise<void>
}

export interface MembersChange {
  /** id → `host:port` of peers that are to vote. */
  readonly add?: Readonly<Record<string, string>> | undefined
  /** Ids of peers that are not to vote any more. */
  readonly remove?: readonly string[] | undefined
}
