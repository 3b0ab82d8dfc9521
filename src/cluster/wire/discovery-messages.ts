/** The messages between replicas without a fixed list of peers, before Raft and beside it. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import { highestStart, type Leaderships } from './founding.ts'
import { id } from './fields.ts'
import { count, countTo, duration, flag, list, nullable, object, optional, text } from './shapes.ts'
import type { FailureKind } from '../../errors/kinds.ts'

export interface Member {
  readonly id: PeerId
  /** A member is known by its storage: a process that comes back without data under the same id is another replica. */
  readonly storageId: string
  /** Where it was found. It may move. */
  readonly address: string
  readonly hasDisk: boolean
}

/** One replica proposes it. The cluster begins when all members have accepted it, and each replica accepts one plan only. */
export interface ClusterPlan {
  /** Random. */
  readonly id: string
  /** The name of the cluster, which is the scope of its tokens. */
  readonly cluster: string
  readonly founder: PeerId
  readonly members: readonly Member[]
  /** Every token is above it. */
  readonly tokenFloor: number
  /**
   * The pause between the last acceptance and the beginning. A leader of an earlier cluster may still have its lease.
   */
  readonly waitMs: number
}

/** Voters have the ids of the founders. If the replica of one is gone, another replica takes over: it votes under that id. */
export interface Voter {
  readonly id: PeerId
  /** How many replicas were this voter before. */
  readonly turn: number
}

/** The replica that has a vote. */
export interface VoterReplica extends Member {
  readonly voter: Voter
}

export interface ShownReplica extends Leaderships {
  readonly id: PeerId
  readonly storageId: string
  /** The name of the cluster, or a hash of the way in which its replicas are found. */
  readonly cluster: string
  readonly expect: number
  /** By its wall clock, in ms since 1970. */
  readonly startedAt: number
  readonly hasDisk: boolean
  /** Null: the replica has no data. */
  readonly plan: ClusterPlan | null
  /** The cluster of `plan` has begun, and this replica votes there. */
  readonly isMember: boolean
  /** The voter that it has taken over, or is about to. Absent: a founder has its own id. */
  readonly voter?: Voter | undefined
  /** The replicas that have the votes, as far as it knows. A spare shows them only after its cluster is gone. */
  readonly voters?: readonly VoterReplica[] | undefined
  /** Of a member: voters whose replicas are gone, to be taken over. */
  readonly vacant?: readonly Voter[] | undefined
  /** It stops soon, or cannot write. So it takes no vote. */
  readonly isStopping?: boolean | undefined
  /**
   * When this replica last gave up a vote that it could not use, by its wall clock.
   * The value is raised above those of the other replicas, so that this one goes to the end of the line.
   */
  readonly claimFailedAt?: number | undefined
  /** The reason why the replica is in no cluster yet. */
  readonly waits: string | null
}

const memberFields = { id, storageId: id, address: text(512), hasDisk: flag }
const member = object<Member>(memberFields)
export const clusterPlan = object<ClusterPlan>({
  id,
  cluster: text(64, 1),
  founder: id,
  members: list(member, 63),
  tokenFloor: countTo(highestStart + 1),
  waitMs: duration,
})

export const voter = object<Voter>({ id, turn: count })
export const voterReplicas = list(object<VoterReplica>({ ...memberFields, voter }), 63)

export const shownReplica = object<ShownReplica>({
  id,
  storageId: id,
  cluster: text(64, 1),
  expect: count,
  startedAt: duration,
  hasDisk: flag,
  plan: nullable(clusterPlan),
  isMember: flag,
  waits: nullable(text(16_384)),
  voter: optional(voter),
  voters: optional(voterReplicas),
  vacant: optional(list(voter, 63)),
  isStopping: optional(flag),
  claimFailedAt: optional(duration),
  highestToken: count,
  longestLeaseMs: duration,
})

/** The answer at one address. `refused`: no process listens there. `silent`: a cluster may run there. */
export type Answer =
  | { readonly is: 'replica'; readonly replica: ShownReplica }
  | { readonly is: 'refused' }
  | { readonly is: 'silent'; readonly reason: string; readonly kind?: FailureKind }

/** By address. */
export type View = ReadonlyMap<string, Answer>

export interface Located {
  readonly address: string
  readonly replica: ShownReplica
}

export const voterOf = ({ id, voter: taken }: ShownReplica): Voter => taken ?? { id, turn: 0 }

/** Guards accept the tokens of the newer one. */
export const isNewer = (a: ClusterPlan, b: ClusterPlan): boolean =>
  a.tokenFloor > b.tokenFloor || (a.tokenFloor === b.tokenFloor && a.id > b.id)

/** The clusters that run, the newest first. */
export function plansIn(replicas: readonly Located[]): readonly ClusterPlan[] {
  const plans = replicas.flatMap(({ replica: { plan, isMember } }) => (plan !== null && isMember ? plan : []))
  return [...new Map(plans.map((plan) => [plan.id, plan])).values()].toSorted((a, b) =>
    isNewer(a, b) ? -1 : 1,
  )
}

/** Of the replicas of one cluster, those that vote in it. */
export function votersIn(replicas: readonly Located[], plan: ClusterPlan): readonly Located[] {
  return replicas.filter(({ replica }) => replica.isMember && replica.plan?.id === plan.id)
}

/** Each replica once, although several addresses may lead to it. */
export function replicasIn(view: View): readonly Located[] {
  const found = new Map<string, Located>()
  for (const [address, answer] of view) {
    if (answer.is !== 'replica') continue
    const key = `${answer.replica.storageId} ${answer.replica.startedAt}`
    if (!found.has(key)) found.set(key, { address, replica: answer.replica })
  }
  return [...found.values()]
}
