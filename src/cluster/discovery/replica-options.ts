import type { ClockBounds } from '../../lease/deadline.ts'
import type { Clock } from '../../seams/clock.ts'
import type { Random } from '../../seams/random.ts'
import type { Leaderships } from '../wire/founding.ts'
import type { ClusterPlan, ShownReplica, Voter, VoterReplica } from '../wire/discovery-messages.ts'

/** What a replica must not forget while it has the same storage id. */
export interface SavedReplica extends Leaderships {
  readonly storageId: string
  readonly plan: ClusterPlan | null
  readonly isMember: boolean
  /** That it has taken over. Before it is a member, its voter waits to be let in. */
  readonly voter?: Voter | undefined
  /** The replicas that have the votes, as far as this one knows. */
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
  /** Resolves once it is on the disk. @default `save` */
  readonly saveLater?: ((saved: SavedReplica) => Promise<void>) | undefined
}
