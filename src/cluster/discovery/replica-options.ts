import type { ClockBounds } from '../../lease/deadline.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Random } from '../../seams/random.ts'
import type { Leaderships } from '../wire/founding.ts'
import type {
  ClusterPlan,
  KnownCluster,
  ShownReplica,
  Voter,
  VoterReplica,
} from '../wire/discovery-messages.ts'

/** What a replica must not forget while it has the same storage id. */
export interface SavedReplica extends Leaderships {
  readonly storageId: string
  readonly plan: ClusterPlan | null
  readonly isMember: boolean
  /** It is a member, but no founder. */
  readonly hasJoined?: boolean | undefined
  /** The last cluster that it has known. The log of a member is more recent. */
  readonly known?: KnownCluster | undefined
  /** This field and the next one were written by releases without a roster. */
  readonly voter?: Voter | undefined
  readonly voters?: readonly VoterReplica[] | undefined
}

export interface ReplicaOptions extends Pick<ShownReplica, 'id' | 'cluster' | 'expect' | 'hasDisk'> {
  /** No token of a cluster is at or below it. @default 0 */
  readonly highestToken?: number
  /** The longest lease that a cluster of these replicas grants. A new cluster may begin after this time. */
  readonly leaseMaxMs: number
  readonly bounds: ClockBounds
  /** True: this replica proposes a cluster only after a call of `found()`. */
  readonly isManual: boolean
  readonly clock: Clock
  readonly random: Random
  /** Null: without data. */
  readonly saved: SavedReplica | null
  /** Returns once it is on the disk, if there is one. */
  save(saved: SavedReplica): void
}
