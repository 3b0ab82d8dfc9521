/** What a replica that votes, or takes over a vote, learns from the others: whether it has to leave its cluster. */
import {
  isNewer,
  replicasIn,
  voterOf,
  votersIn,
  type ClusterPlan,
  type ShownReplica,
  type View,
  type Voter,
} from '../wire/discovery-messages.ts'
import { Voters } from './voters.ts'

/** A member leaves its cluster after this time without a majority, if too few others can come back. */
const STUCK_MS = 10_000
/** A replica that takes over a vote gives up after this time without a member. */
const ALONE_MS = 5000

export class VoterWatch {
  /** The voters of which this member knows that they are gone. */
  vacant: readonly Voter[] = []
  readonly #plan: ClusterPlan
  /** Of a member. */
  #voters: Voters | undefined
  /** Since when too few members answer. */
  #stuckSince: number | undefined

  constructor(plan: ClusterPlan) {
    this.#plan = plan
  }

  get isStuck(): boolean {
    return this.#stuckSince !== undefined
  }

  /** This replica has stopped for good. */
  left(storageId: string): void {
    this.#voters?.left(storageId)
  }

  /** `named`: the addresses of the look-up. Returns true if the replica `own` has to leave. */
  saw(own: ShownReplica, view: View, named: ReadonlySet<string>, now: number): boolean {
    if (this.#isSucceeded(own, view)) return true
    return own.isMember ? this.#sawAsMember(own, view, named, now) : this.#sawNoMember(view, now)
  }

  #sawAsMember(own: ShownReplica, view: View, named: ReadonlySet<string>, now: number): boolean {
    const plan = this.#plan
    const isRival = replicasIn(view).some(({ replica: { plan: other, isMember, expect } }) => {
      return isMember && other?.cluster === plan.cluster && expect === own.expect && isNewer(other, plan)
    })
    if (isRival) return true
    this.#voters ??= new Voters(plan, voterOf(own).id)
    const { hasMajority, canHaveMajority, vacant } = this.#voters.saw(own.voters ?? [], view, named, now)
    this.vacant = vacant
    this.#stuckSince = hasMajority ? undefined : (this.#stuckSince ?? now)
    return this.#stuckSince !== undefined && !canHaveMajority && now - this.#stuckSince >= STUCK_MS
  }

  /** Only members can let a voter in that was taken over. */
  #sawNoMember(view: View, now: number): boolean {
    const isAlone = votersIn(replicasIn(view), this.#plan).length === 0
    this.#stuckSince = isAlone ? (this.#stuckSince ?? now) : undefined
    return this.#stuckSince !== undefined && now - this.#stuckSince >= ALONE_MS
  }

  /** Another replica took over the voter that this one is, perhaps while this one was cut off. */
  #isSucceeded(own: ShownReplica, view: View): boolean {
    const mine = voterOf(own)
    return replicasIn(view).some(({ replica }) => {
      if (replica.plan?.id !== this.#plan.id || replica.storageId === own.storageId) return false
      const { id, turn } = voterOf(replica)
      return id === mine.id && (turn > mine.turn || (turn === mine.turn && replica.storageId > own.storageId))
    })
  }
}
