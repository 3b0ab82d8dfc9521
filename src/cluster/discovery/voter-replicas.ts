/** Which replica has each vote of a cluster. A silent voter cannot tell, so the others remember it. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import {
  replicasIn,
  voterOf,
  votersIn,
  type ClusterPlan,
  type Located,
  type Member,
  type View,
  type VoterReplica,
} from '../wire/discovery-messages.ts'

export function foundersOf({ members }: ClusterPlan): readonly VoterReplica[] {
  return members.map((member) => ({ ...member, voter: { id: member.id, turn: 0 } }))
}

/**
 * Adds to `known` what the replicas in `view` are, and what they tell of the others. Returns `known` itself if there is
 * no news. A voter of which nothing is known is absent.
 */
export function learnVoters(
  plan: ClusterPlan,
  view: View,
  known: readonly VoterReplica[] = [],
): readonly VoterReplica[] {
  const latest = new Map<PeerId, VoterReplica>(known.map((each) => [each.voter.id, each]))
  const replicas = replicasIn(view)
  for (const { replica } of replicas) {
    if (replica.plan?.id !== plan.id) continue
    for (const told of replica.voters ?? [])
      if (told.voter.turn > (latest.get(told.voter.id)?.voter.turn ?? -1)) latest.set(told.voter.id, told)
  }
  for (const seen of votersIn(replicas, plan).map(voterReplica)) {
    const before = latest.get(seen.voter.id)
    const isSame = before?.storageId === seen.storageId && before.id === seen.id
    if (isSame && isAt(before.address, seen, view)) continue
    if (seen.voter.turn >= (before?.voter.turn ?? 0)) latest.set(seen.voter.id, seen)
  }
  const voters = [...latest.values()]
  const hasNews = voters.some((each, index) => each !== known[index])
  return hasNews ? voters : known
}

export function voterReplica({ address, replica }: Located): VoterReplica {
  const { id, storageId, hasDisk } = replica
  return { id, storageId, address, hasDisk, voter: voterOf(replica) }
}

/** A replica may have several addresses, and the one that is known stays while it leads there. */
export function isAt(address: string, { storageId }: Pick<Member, 'storageId'>, view: View): boolean {
  const answer = view.get(address)
  return answer?.is === 'replica' && answer.replica.storageId === storageId
}
