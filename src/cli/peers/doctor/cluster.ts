/** Checks the peers of an embedded cluster. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { timingPresets } from '../../../lease/timing.ts'
import { isEmbedded, type BackendDescription } from '../../../url/description.ts'
import { version } from '../../../version.ts'
import { reportOf } from '../../../embedded/drivers/report/cluster-report.ts'
import type { ClusterState, PeerReport } from '../../../contract/cluster-report.ts'
import { refusalOfCandidates } from '../../../diagnosis/backend-problems.ts'
import { expiringCertificate } from '../../../embedded/drivers/report/expiring-certificates.ts'
import { statusOf } from '../../../embedded/drivers/report/peer-lists.ts'
import { bad, good } from '../../reporting/check.ts'
import type { Check } from '../../reporting/check.ts'
import { peersCheck } from './peers.ts'
import { isEmbeddedBackend } from '../cluster-identity.ts'
import { dataDirectoryChecks } from './data-directory.ts'

/** A log is reported once it has reached this fraction of its limit. */
const LOG_SHARE = 0.8
/** The round trips of one status request: connecting, the TLS handshake, the greeting and the request itself. */
const ROUND_TRIPS = 4
/** A Raft follower needs two more, because it asks its leader, which confirms the quorum. */
const RAFT_ROUND_TRIPS = 6
const SAMPLES = 3

/** The checks of the peers and of this process's data directory. Empty on other backends. */
export async function embeddedChecks(
  description: BackendDescription,
  backend: Backend<Guarantee>,
): Promise<readonly Check[]> {
  if (!isEmbedded(description) || !isEmbeddedBackend(backend)) return []
  const { heartbeatMs } = { ...timingPresets.default, ...backend.timing }
  const { checks, running } = await clusterChecks(backend, heartbeatMs)
  return [...checks, ...(await dataDirectoryChecks(description, backend, { heartbeatMs, running }))]
}

async function clusterChecks(
  backend: EmbeddedBackend<Guarantee>,
  heartbeatMs: number,
): Promise<{ readonly checks: readonly Check[]; readonly running: readonly string[] }> {
  let fastestMs = Infinity
  let view!: ClusterView
  for (let sample = 0; sample < SAMPLES; sample++) {
    const startMs = performance.now()
    view = await statusOf(backend, {})
    fastestMs = Math.min(fastestMs, performance.now() - startMs)
  }
  const { cluster } = reportOf(backend, view, undefined, Date.now())
  const { peers } = cluster
  // If a peer is silent or waits for a quorum, the measured time is a timeout rather than a round trip.
  const isTimed =
    view.silent.length === 0 &&
    peers.every(({ reachable }) => reachable) &&
    view.answers.every(({ quorum }) => quorum)
  const roundTrips = backend.engine === 'raft' && peers.length > 1 ? RAFT_ROUND_TRIPS : ROUND_TRIPS
  const isSilent = !peers.some(({ reachable }) => reachable)
  const checks = [
    peersCheck(withMembers(view, peers)),
    ...(isTimed ? [timing(fastestMs / roundTrips, heartbeatMs)] : []),
    ...(isSilent ? [] : [logs(cluster), versions(peers)]),
    ...peerCertificates(view),
  ]
  return { checks, running: view.answers.map(({ peer }) => peer) }
}

/** Keeps only current members, because this process's peer list may still name a peer that was removed. */
function withMembers(view: ClusterView, members: readonly PeerReport[]): ClusterView {
  const isMember = ({ peer }: { readonly peer: string }): boolean => members.some(({ id }) => id === peer)
  return { ...view, answers: view.answers.filter(isMember), silent: view.silent.filter(isMember) }
}

function timing(roundTripMs: number, heartbeatMs: number): Check {
  const found = `a round trip takes about ${roundTripMs.toFixed(1)} ms; the heartbeat is ${heartbeatMs} ms`
  return roundTripMs < heartbeatMs
    ? good('timing', found)
    : bad(
        'timing',
        found,
        'if peers or candidates are as far away as this command, use timing=calm or a longer heartbeat in all of them',
      )
}

function logs(cluster: ClusterState): Check {
  const fullShare = ({ logBytes, logBytesMax }: PeerReport): number =>
    (logBytes ?? 0) / (logBytesMax ?? Infinity)
  const full = cluster.peers.filter((peer) => fullShare(peer) > LOG_SHARE).map(({ id }) => id)
  if (full.length === 0) return good('log', 'it is below its limit')
  const fix = 'end elections that nobody needs, or raise logBytesMax on all peers'
  return bad('log', refusalOfCandidates(cluster) ?? `it is nearly full on ${full.join(', ')}`, fix)
}

function peerCertificates({ answers }: ClusterView): readonly Check[] {
  const name = 'certificate'
  const due = answers.flatMap((answer) => {
    const problem = expiringCertificate(answer, Date.now())
    return problem === undefined ? [] : [`peer ${answer.peer}: ${problem}`]
  })
  if (due.length > 0) return [bad(name, due.join('; '), 'replace the files there, which needs no restart')]
  const [first] = answers
    .flatMap(({ peer, expiries = [] }) => expiries.map((expiry) => ({ peer, ...expiry })))
    .toSorted((one, other) => one.untilMs - other.untilMs)
  if (first === undefined) return []
  const day = new Date(first.untilMs).toISOString().slice(0, 10)
  return [good(name, `among the peers, the ${first.of} of ${first.peer} expires first, on ${day}`)]
}

function versions(peers: readonly PeerReport[]): Check {
  const others = peers.filter((peer) => peer.version !== null && peer.version !== version)
  if (others.length === 0) return good('versions', `${version} here and on every peer that answers`)
  const found = `${version} here, ${others.map((peer) => `${peer.version} on ${peer.id}`).join(', ')}`
  return bad('versions', found, 'finish the upgrade: some features stay off until every peer is upgraded')
}
