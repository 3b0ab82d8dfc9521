/** The messages between replicas without a fixed list of peers, before Raft and beside it. */
import type { Configuration, PeerId } from '../../protocols/quorum/types.ts'
import type { LogBase } from '../../protocols/raft/types.ts'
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

export interface KnownMember extends Member {
  readonly isStopping: boolean
  /** There is evidence, or an operator's word, that its log no longer exists. */
  readonly isGone: boolean
}

/** The members of a cluster, according to one replica's log. */
export interface KnownMembers extends Configuration {
  /** Orders such copies: the last term in that log, and the index of its last change of the members. */
  readonly version: LogBase
  readonly members: readonly KnownMember[]
  readonly longestLeaseMs: number
}

export interface KnownCluster extends KnownMembers {
  readonly plan: ClusterPlan
}

/** In releases without a roster, a replica voted under the id of a founder. Their data and their answers say which. */
export interface Voter {
  readonly id: PeerId
  /** How many replicas were this voter before. */
  readonly turn: number
}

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
  /** The cluster of `plan` has begun, and this replica runs a Raft peer for it. */
  readonly isMember: boolean
  /** The last cluster that it has known, if any. Absent: its release has no roster. */
  readonly known?: KnownCluster | null | undefined
  /** Its peer follows a Raft leader, or is one. */
  readonly hasLeader?: boolean | undefined
  readonly voter?: Voter | undefined
  readonly voters?: readonly VoterReplica[] | undefined
  /** It stops soon, or cannot write, so it cannot be a founder. */
  readonly isStopping?: boolean | undefined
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

export const knownCluster = object<KnownCluster>({
  plan: clusterPlan,
  version: object({ term: count, index: count }),
  voters: list(id, 63),
  outgoing: optional(list(id, 63)),
  members: list(object<KnownMember>({ ...memberFields, isStopping: flag, isGone: flag }), 63),
  longestLeaseMs: duration,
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
  known: optional(nullable(knownCluster)),
  hasLeader: optional(flag),
  isStopping: optional(flag),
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

/** The id of a replica in Raft. It is its own, unless its log comes from a release without a roster. */
export const peerIdOf = ({ id, voter: taken }: ShownReplica): PeerId => taken?.id ?? id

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

/** The replicas that run a peer for this cluster. */
export function membersIn(view: View, plan: ClusterPlan): readonly Located[] {
  return replicasIn(view).filter(({ replica }) => replica.isMember && replica.plan?.id === plan.id)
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
