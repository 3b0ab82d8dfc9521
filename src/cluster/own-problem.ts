import type { PeerStatus } from './messages.ts'

/** What a peer says of itself, such as a disk that hangs. */
export function ownProblem(answer: PeerStatus | undefined): string | null | undefined {
  return answer?.peers.find(({ id }) => id === answer.peer)?.problem
}

/** A problem that the status names already comes first. */
export function withOwnProblem(status: PeerStatus, problem: string | undefined): PeerStatus {
  if (problem === undefined) return status
  const peers = status.peers.map((peer) =>
    peer.id === status.peer ? { ...peer, problem: peer.problem ?? problem } : peer,
  )
  return { ...status, peers }
}
