import type { PeerStatus } from './messages.ts'

/** Begins the problem of a peer that does not vote yet. */
export const CRASHED = 'it was not stopped cleanly'

/** What a peer says of itself, such as a disk that hangs. */
export function ownProblem(answer: PeerStatus | undefined): string | null | undefined {
  return answer?.peers.find(({ id }) => id === answer.peer)?.problem
}

export function ownProblems(answers: readonly PeerStatus[]): readonly string[] {
  return answers.flatMap((answer) => (ownProblem(answer) ? `${answer.peer}: ${ownProblem(answer)}` : []))
}

/** A problem that the status names already comes first. */
export function withOwnProblem(status: PeerStatus, problem: string | undefined): PeerStatus {
  if (problem === undefined) return status
  const peers = status.peers.map((peer) =>
    peer.id === status.peer ? { ...peer, problem: peer.problem ?? problem } : peer,
  )
  return { ...status, peers }
}
