/** The problems of the store itself, and of the peers of an embedded cluster. */
import type { ClusterState } from '../contract/cluster-report.ts'
import { DOCTOR, type Problem } from './problems.ts'

export function backendProblems(readFailure: string | null, cluster: ClusterState | null): Problem[] {
  const problem = (headline: string, description: string): Problem[] => [
    { kind: 'backend', headline, description, ...DOCTOR },
  ]
  if (cluster !== null && noPeerAnswers(cluster))
    return problem('no peer answers', 'No peer answers, so it is unknown who leads')
  if (cluster?.quorum.ok === false) {
    const silent = cluster.peers.filter(({ voter, reachable }) => voter && !reachable)
    return problem(
      'no quorum',
      silent.length < cluster.quorum.size
        ? 'The cluster has no quorum, so nobody can lead'
        : 'The peers that answer have no quorum. The others may be down or only cut off, so it is unknown who leads',
    )
  }
  const rivalry = rivalryIn(cluster)
  return [
    ...(readFailure === null
      ? []
      : problem('cannot read the store', `Cannot read the store: ${readFailure}`)),
    ...(rivalry === undefined ? [] : problem('rival clusters', rivalry)),
    ...(cluster?.peers ?? []).flatMap(({ id, reachable, problem: reason }) => {
      if (reachable && reason === null) return []
      const headline = `peer ${id} ${reachable ? 'has a problem' : 'is silent'}`
      return problem(headline, `Peer '${id}': ${reason ?? 'no answer'}`)
    }),
  ]
}

/** Explains why a cluster with a quorum refuses new candidates, or returns undefined if it accepts them. */
export function refusalOfCandidates(cluster: ClusterState | null): string | undefined {
  const leader = cluster?.peers.find(({ id }) => id === cluster.leader)
  const { logBytes = null, logBytesMax = null } = leader ?? {}
  if (logBytes === null || logBytesMax === null || logBytes <= logBytesMax) return undefined
  return (
    `the log of the cluster has ${logBytes} bytes, and above ${logBytesMax} (logBytesMax) every new candidate is refused. ` +
    'End elections that nobody needs, or raise the limit: see "Growth of the log" in docs/backends/raft.md'
  )
}

/** The peers may then be down, or only out of this process's reach. */
export function noPeerAnswers({ quorum, peers }: ClusterState): boolean {
  return !quorum.ok && !peers.some(({ reachable }) => reachable)
}

/** Warns if several clusters have the same name, because each of them may have a leader. */
export function rivalryIn(cluster: ClusterState | null): string | undefined {
  const [newest, ...others] = cluster?.rivals ?? []
  if (newest === undefined || others.length === 0) return undefined
  return (
    `${others.length + 1} clusters have the name '${cluster?.id}'. Guards accept the tokens of the one that ` +
    `${newest.join(', ')} bootstrapped. Stop the voters of the ${others.map((each) => `one of ${each.join(', ')}`).join(' and the ')}, ` +
    'unless they leave it within 10 s: start all replicas with the same `expect`, and name all of them in `discover`'
  )
}
