/** What a member of a cluster knows of the replicas that are the other voters. */
import { majoritySize } from '../../protocols/quorum/majority.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import {
  replicasIn,
  type ClusterPlan,
  type Located,
  type Member,
  type View,
  type Voter,
  type VoterReplica,
} from '../wire/discovery-messages.ts'

/** A replica that may come back has so much time, from when it was missed first. */
const MISSING_MS = 10_000

export interface VotersSeen {
  readonly hasMajority: boolean
  /** The voters that are here, and those that may come back, are a majority. */
  readonly canHaveMajority: boolean
  /** To be taken over by other replicas. */
  readonly vacant: readonly Voter[]
}

export class Voters {
  readonly #plan: ClusterPlan
  readonly #own: PeerId
  /** By storage id, because a replica that takes over a vote has its own time. */
  #missingSince: ReadonlyMap<string, number> = new Map()
  readonly #gone = new Set<string>()

  /** `own`: the voter that this process is. */
  constructor(plan: ClusterPlan, own: PeerId) {
    this.#plan = plan
    this.#own = own
  }

  /** This replica has stopped for good. */
  left(storageId: string): void {
    this.#gone.add(storageId)
  }

  /** `voters`: as far as they are known. `named`: the addresses of the look-up. */
  saw(voters: readonly VoterReplica[], view: View, named: ReadonlySet<string>, now: number): VotersSeen {
    const replicas = replicasIn(view)
    const missingSince = new Map<string, number>()
    const vacant: Voter[] = []
    let lost = 0
    for (const { id } of this.#plan.members) {
      const known = voters.find(({ voter }) => voter.id === id)
      const isGone = known !== undefined && this.#gone.has(known.storageId)
      const isHere = replicas.some(({ replica }) => replica.storageId === known?.storageId)
      if (id === this.#own || (isHere && !isGone)) continue
      const key = known?.storageId ?? id
      const since = this.#missingSince.get(key) ?? now
      missingSince.set(key, since)
      // A replica of which nothing is known may come back.
      const isLost = isGone || (known !== undefined && cannotReturn(known, replicas, view, named))
      if (isLost) lost += 1
      if (isLost || now - since >= MISSING_MS) vacant.push(known?.voter ?? { id, turn: 0 })
    }
    this.#missingSince = missingSince
    const count = this.#plan.members.length
    const hasMajority = count - missingSince.size >= majoritySize(count)
    return {
      hasMajority,
      canHaveMajority: count - lost >= majoritySize(count),
      // Without a majority nobody could be let in.
      vacant: hasMajority ? vacant : [],
    }
  }
}

/** It came back without its data, or it had no disk, and at its address is nothing, or another replica. */
function cannotReturn(
  { id, address, hasDisk }: Member,
  replicas: readonly Located[],
  view: View,
  named: ReadonlySet<string>,
): boolean {
  if (replicas.some(({ replica }) => replica.id === id)) return true
  const answer = view.get(address)
  // This address may come from an answer in `view`, and is asked next time.
  return !hasDisk && answer !== undefined && (answer.is !== 'silent' || !named.has(address))
}
