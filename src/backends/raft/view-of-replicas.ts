import type { PeerStatus } from '../../cluster/wire/messages.ts'
import type { ClusterView } from '../embedded/cluster-view.ts'

/** Names each voter by the replica that it is. `replicas`: by the id of the voter. */
export function viewOfReplicas(view: ClusterView, replicas: ReadonlyMap<string, string>): ClusterView {
  const nameOf = (voter: string): string => replicas.get(voter) ?? voter
  const answers = view.answers.map(({ members, ...answer }): PeerStatus => {
    return {
      ...answer,
      peer: nameOf(answer.peer),
      leader: answer.leader === null ? null : nameOf(answer.leader),
      peers: answer.peers.map((peer) => ({ ...peer, id: nameOf(peer.id) })),
      ...(members && {
        members: {
          ...members,
          voters: members.voters.map(nameOf),
          learners: members.learners.map(nameOf),
          wanted: Object.fromEntries(
            Object.entries(members.wanted).map(([voter, address]) => [nameOf(voter), address]),
          ),
        },
      }),
    }
  })
  const silent = view.silent.map(({ peer, address, kind, reason }) => {
    const isKnown = replicas.has(peer)
    return {
      peer: nameOf(peer),
      address,
      kind,
      reason: isKnown ? reason : `${reason}; another replica may have taken over its vote`,
    }
  })
  return {
    ...view,
    answers,
    silent,
    isDiscovered: true,
    ...(view.lastVoters && { lastVoters: view.lastVoters.map(nameOf) }),
  }
}

/** Removes the answer of a replaced voter, and lists its successor at `address` as silent. */
export function withoutFormerVoter(view: ClusterView, voter: string, address: string): ClusterView {
  const isOther = ({ peer }: { readonly peer: string }): boolean => peer !== voter
  const successor = {
    peer: voter,
    address,
    kind: 'unavailable',
    reason: 'it has taken over the vote of this replica',
  } as const
  return {
    ...view,
    answers: view.answers.filter(isOther),
    silent: [...view.silent.filter(isOther), successor],
  }
}
