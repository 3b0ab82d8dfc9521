import type { ClusterView } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { electsNobody, SLOW_DISKS, waitIn } from '../../../embedded/drivers/embedded/missing-quorum.ts'
import { ownProblems, isBlank } from '../../../embedded/cluster/wire/peer-problem.ts'
import { bad, good } from '../../reporting/check.ts'
import type { Check } from '../../reporting/check.ts'
import { advice } from '../../reporting/advice.ts'
import { isTlsFailure, type FailureKind } from '../../../errors/kinds.ts'
import type { ComparedView } from '../../../embedded/drivers/report/peer-lists.ts'

/** Names each missing peer once, although every other peer reports it too. */
export function peersCheck({ answers, silent, noCluster }: ComparedView): Check {
  const otherNames = silent.filter(({ kind }) => kind === 'other-cluster-name')
  const anyRuns = answers.length > 0 || otherNames.length > 0
  if (noCluster !== undefined && anyRuns)
    return bad('peers', `no cluster yet: ${noCluster}`, 'see docs/backends/discovery.md')
  const mismatched = silent.filter(({ kind }) => kind === 'other-peer-list')
  // With a wrong list, the other peers may be silent only because their addresses are wrong.
  if (otherNames.length > 0)
    return bad(
      'peers',
      outages([...otherNames, ...mismatched]).join('; '),
      'give all processes the same `cluster`',
    )
  if (mismatched.length > 0) {
    const difference = mismatched[0]?.difference === undefined ? '' : `: ${mismatched[0].difference}`
    const orBase = difference === '' ? ' or token base' : ''
    const found = `another list of peers${orBase} on ${mismatched.map(({ peer }) => peer).join(', ')}${difference}`
    const fix = `give all processes exactly the same list of peers${orBase && ', and the same token base'}`
    return bad('peers', found, fix)
  }
  const missing = [...outages(silent), ...lostConnections(answers, silent)]
  if (electsNobody({ answers }))
    return bad('peers', ['most peers answer, but have elected nobody', ...missing].join('; '), SLOW_DISKS)
  const late = answers.filter(({ quorum }) => !quorum).map(({ peer }) => peer)
  // If peers are missing, a lack of quorum is only a consequence, so it is not listed separately.
  if (missing.length === 0 && late.length > 0) missing.push(`no quorum yet on ${late.join(', ')}`)
  const own = ownProblems(answers)
  if (missing.length === 0 && own.length > 0)
    return bad('peers', own.join('; '), 'restart no other peer until `mandate status --wait` ends')
  if (missing.length === 0) return good('peers', `all ${answers.length} answer and have caught up`)
  if (silent.length === 0 && waitIn(answers) !== '')
    return bad('peers', `no quorum yet${waitIn(answers)}`, advice['blank-peer-awaits-lease'])
  return bad('peers', missing.join('; '), fixOfMissing({ answers, silent }))
}

const CREDENTIAL_KINDS: readonly FailureKind[] = [
  'credentials',
  'permissions',
  'peer-credentials',
  'peer-identity',
  'handshake-closed',
]

function fixOfMissing({ answers, silent }: ClusterView): string {
  const all = (matches: (kind: FailureKind) => boolean): boolean =>
    silent.length > 0 && silent.every(({ kind }) => matches(kind))
  for (const shared of ['invalid-certificate', 'peer-identity'] as const)
    if (all((kind) => kind === shared)) return advice[shared]
  if (all((kind) => isTlsFailure(kind) || CREDENTIAL_KINDS.includes(kind))) {
    if (answers.length === 0) return 'give this command the credentials of the peers'
    const odd = silent.map(({ peer }) => peer).join(' and ')
    return `compare the credentials of ${odd} with those of this command, which the other peers accept`
  }
  if (silent.some(({ kind }) => kind === 'removed-peer')) return advice['removed-peer']
  if (all(isBlank)) return advice['blank-peer']
  const isStuck = silent.length > 0 && answers.length > 0 && !answers.some(({ quorum }) => quorum)
  const lastResort = isStuck ? '; if Raft peers never return, see `mandate recover`' : ''
  return `start them and check their logs, or check the network between them${lastResort}`
}

/** One sentence for all peers with the same reason. */
export function outages(silent: ClusterView['silent']): string[] {
  const byReason = new Map<string, string[]>()
  for (const { peer, address, reason } of silent) {
    const short = reason.replace(` at ${address}`, '').replace(`peer '${peer}' has no`, 'the peer has no')
    byReason.set(short, [...(byReason.get(short) ?? []), peer])
  }
  return [...byReason].map(
    ([reason, peers]) => `${peers.join(', ')} ${peers.length > 1 ? 'do' : 'does'} not answer (${reason})`,
  )
}

/** Lists the broken connections between peers that answer. Both ends report each one, but it is listed once. */
function lostConnections(answers: ClusterView['answers'], silent: ClusterView['silent']): string[] {
  const named = new Set(silent.map(({ peer }) => peer))
  return answers.flatMap(({ peer, peers }) => {
    const lost = peers.filter(({ id, reachable }) => !reachable && !named.has(id))
    if (lost.length === 0 || named.has(peer)) return []
    for (const id of [peer, ...lost.map((each) => each.id)]) named.add(id)
    const reasons = lost.map(({ id, problem }) => (problem ? `${id} (${problem})` : id))
    return [`${peer} has no connection to ${reasons.join(', ')}`]
  })
}
