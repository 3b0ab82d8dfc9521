import type { ClusterView } from '../../backends/embedded/cluster-view.ts'
import { waitIn } from '../../backends/embedded/missing-quorum.ts'
import { IN_OTHER_CLUSTER } from '../../backends/raft/view-without-cluster.ts'
import { BLANK_REASON } from '../../cluster/wire/refusals.ts'
import { ownProblems } from '../../cluster/wire/peer-problem.ts'
import { isOtherCluster } from '../config/pitfalls.ts'
import { bad, good } from './check.ts'
import type { Check } from './check.ts'

/** Names each missing peer once, although every other peer reports it too. */
export function peersCheck({ answers, silent, noCluster }: ClusterView): Check {
  const anyRuns = answers.length > 0 || silent.some(({ reason }) => reason.includes(IN_OTHER_CLUSTER))
  if (noCluster !== undefined && anyRuns)
    return bad('peers', `no cluster yet: ${noCluster}`, 'see docs/discovery.md')
  const strangers = silent.filter(({ reason }) => isOtherCluster(reason))
  // With a wrong list, the other peers may be silent only because their addresses are wrong.
  if (strangers.some(({ reason }) => reason.includes('the same `cluster`')))
    return bad('peers', outages(strangers).join('; '), 'give all processes the same `cluster`')
  if (strangers.length > 0) {
    const [, difference = ''] = /(: .+);/.exec(strangers[0]?.reason ?? '') ?? []
    const orBase = difference === '' ? ' or token base' : ''
    const found = `another list of peers${orBase} on ${strangers.map(({ peer }) => peer).join(', ')}${difference}`
    const fix = `give all processes the same list of peers, letter by letter${orBase && ', and the same token base'}`
    return bad('peers', found, fix)
  }
  const missing = [...outages(silent), ...lostConnections(answers, silent)]
  const late = answers.filter(({ quorum }) => !quorum).map(({ peer }) => peer)
  // A peer without a quorum is a consequence of the missing ones.
  if (missing.length === 0 && late.length > 0) missing.push(`no quorum yet on ${late.join(', ')}`)
  const own = ownProblems(answers)
  if (missing.length === 0 && own.length > 0)
    return bad('peers', own.join('; '), 'restart no other peer until `mandate status --wait` ends')
  if (missing.length === 0) return good('peers', `all ${answers.length} answer and have caught up`)
  const allSay = (words: RegExp): boolean =>
    silent.length > 0 && silent.every(({ reason }) => words.test(reason))
  if (allSay(/certificate there (has expired|is not for)/))
    return bad('peers', missing.join('; '), 'renew the certificates of the peers, or their authority')
  if (allSay(/are not those of peer/))
    return bad('peers', missing.join('; '), 'check the addresses, or give these peers their own credentials')
  if (allSay(/secret|certificate/)) {
    const odd = silent.map(({ peer }) => peer).join(' and ')
    const fix =
      answers.length === 0
        ? 'give this command the credentials of the peers'
        : `compare the credentials of ${odd} with those of this command, which the other peers accept`
    return bad('peers', missing.join('; '), fix)
  }
  if (silent.length === 0 && waitIn(answers) !== '')
    return bad('peers', `no quorum yet${waitIn(answers)}`, 'wait, because a restart begins that time anew')
  if (silent.some(({ reason }) => reason.includes('was removed from the cluster')))
    return bad('peers', missing.join('; '), "stop the removed peers, and give this command today's list")
  const allRun = allSay(BLANK_REASON)
  const isStuck = silent.length > 0 && answers.length > 0 && late.length === answers.length
  const lastResort = isStuck ? '; if peers of Raft never return, see `mandate recover`' : ''
  const fix = allRun
    ? 'check that all peers can reach each other, and see "A lost disk" in docs/raft.md'
    : `start them and read what they print, or check the network between them${lastResort}`
  return bad('peers', missing.join('; '), fix)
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

/** Between peers that answer. Both ends report one, and it is named once. */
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
