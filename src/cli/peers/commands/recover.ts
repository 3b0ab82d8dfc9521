/** `mandate recover`: makes the surviving voters abandon the lost ones and bootstrap a new cluster. */
import { setTimeout as pause } from 'node:timers/promises'
import type { ClusterView } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { orderReplica } from '../../../embedded/cluster/discovery/ask-replica.ts'
import { credentialsOf } from '../../../embedded/cluster/tcp/credentials.ts'
import { tcpConnector } from '../../../embedded/cluster/tcp/tcp-connector.ts'
import { MandateError } from '../../../errors.ts'
import { systemClock } from '../../../system/clock.ts'
import { isEmbedded, type BackendDescription, type EmbeddedDescription } from '../../../url/description.ts'
import { found } from './bootstrap.ts'
import type { CommandContext } from '../../config/command.ts'
import { requireBackend, resolveConfig, wantsJson, settingsOf, storeFlags } from '../../config/config.ts'
import { mandateCommand, withFlags } from '../../../input/shell-command.ts'
import { outages } from '../doctor/peers.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { engineOf, statusOf } from '../../../embedded/drivers/report/peer-lists.ts'
import { idOf, isEmbeddedBackend, type Listed } from '../cluster-identity.ts'
import { readerOf } from '../../reporting/read-only-backend.ts'
import { printResult } from '../../json/print-result.ts'
import { printNotice } from '../../terminal/streams.ts'
import { isBlank } from '../../../embedded/cluster/wire/peer-problem.ts'
import { recoverSettings } from '../../operator/settings.ts'

/** Long enough for the voters to leave their cluster, and for the leases that they know of to expire. */
const LIMIT_MS = 15_000
const PAUSE_MS = 500

export async function recover(context: CommandContext): Promise<number> {
  const { yes } = settingsOf(recoverSettings, context)
  return recoverWith(requireBackend(await resolveConfig(context)), context, yes)
}

async function recoverWith(
  description: BackendDescription,
  context: CommandContext,
  isConfirmed: boolean,
): Promise<number> {
  await using backend = await readerOf(description)
  if (!isEmbedded(description) || !isEmbeddedBackend(backend)) {
    const message = `only an embedded cluster has voters of its own, and ${description.type} has none`
    throw new MandateError('INVALID_OPTIONS', message, { option: 'backend' })
  }
  const { answers, silent, noCluster, lostMajority } = await statusOf(backend, {})
  const lost = silent.map(({ peer }) => peer)
  const left = answers.map(({ peer }) => peer)
  const end = (recovered: boolean, text: string, code: number = exitCode.negative): number => {
    if (wantsJson(context)) printResult('recover', { recovered, lost, left })
    printNotice(text)
    return code
  }
  if (noCluster !== undefined)
    return end(
      false,
      answers.length === 0 ? noCluster : `there is nothing to recover: no cluster yet: ${noCluster}`,
    )
  if (answers.some(({ quorum }) => quorum))
    return end(false, 'there is nothing to recover: the cluster has a quorum')
  if (left.length === 0 && lostMajority === undefined)
    return end(false, `no voter answers this command: ${outages(silent).join('; ')}`, exitCode.unreachable)
  const whole = withAwaitedPeers(description, answers)
  if (whole !== undefined) return await recoverWith(whole, context, isConfirmed)
  if (lost.length === 0)
    return end(false, 'there is nothing to recover: all peers answer, so wait for their quorum')
  const gone = silent.map(({ peer, address }) => `${peer} at ${address}`).join(' and ')
  const unseen = description.discover === undefined ? '' : ', nor any other replica that does not answer'
  const loss = `${lost.join(' and ')} ${lost.length === 1 ? 'is' : 'are'} given up`
  const more = description.discover === undefined ? tooFewLeft(description, lost) : ''
  // Show why each peer counts as lost, because one that refuses this process or has no data is still running.
  for (const outage of outages(silent)) printNotice(outage)
  if (!isConfirmed && lostMajority !== undefined) printNotice(lostMajority)
  if (!isConfirmed)
    return end(
      false,
      `${loss}, and ${left.join(' and ') || 'the other replicas'} ${left.length === 1 ? 'bootstraps' : 'bootstrap'} a new cluster, if you add --yes. Make sure that ${gone} never ${lost.length === 1 ? 'returns' : 'return'} with the old data${unseen}${more}`,
    )
  const clock = systemClock()
  const connector = tcpConnector({ clock, credentials: credentialsOf(description) })
  const request = { proposal: null, bootstrap: false, recover: true }
  const options = { connector, clock, request, engine: engineOf(backend) }
  const giveUp = (peers: readonly string[]) =>
    Promise.all(peers.map((peer) => orderReplica(backend.peers[peer] ?? '', options)))
  await giveUp(left)
  printNotice(`waiting up to ${LIMIT_MS / 1000} s for the others to bootstrap a new cluster`)
  const founded = `${loss}, and the others have bootstrapped a new cluster`
  for (const limit = clock.monotonicMs() + LIMIT_MS; ;) {
    await pause(PAUSE_MS)
    const isLast = clock.monotonicMs() >= limit
    if (description.discover !== undefined) {
      const result = await found(context, () => undefined)
      if (result.founded) return end(true, founded, exitCode.done)
      // The replicas may have bootstrapped the new cluster by themselves.
      if (result.replicas.some(({ replica }) => replica.hasLeader === true))
        return end(true, founded, exitCode.done)
      // Non-voting replicas are waiting for the lost voters too, so they get the same order.
      await Promise.all(result.replicas.map(({ address }) => orderReplica(address, options)))
      if (isLast) return end(true, `${loss}. ${result.problem}`)
      continue
    }
    const view = await statusOf(backend, {})
    if (view.answers.some(({ quorum }) => quorum)) {
      reportAbsent(view, lost, description.type === 'raft', storeFlags(context))
      return end(true, founded, exitCode.done)
    }
    const next = `The others will start a new cluster once a majority of the initial peers runs: see \`mandate status\``
    if (isLast) return end(true, `${loss}. ${next}${more}`, exitCode.done)
    // Peers without data were waiting for a member until now. Members of the new cluster must not be told to leave
    // it.
    if (description.type === 'raft')
      await giveUp(view.answers.flatMap(({ peer, members }) => (members === undefined ? peer : [])))
  }
}

/**
 * Says what to do about abandoned peers. Those that have already restarted are skipped, so that their new data is kept.
 */
function reportAbsent(
  { silent }: ClusterView,
  lost: readonly string[],
  canRemove: boolean,
  flags: readonly string[],
): void {
  const absent = silent
    .filter(({ peer, kind }) => lost.includes(peer) && !isBlank(kind))
    .map(({ peer }) => peer)
  if (absent.length === 0) return
  const remove = canRemove ? `, or run: ${withFlags(mandateCommand('members remove', absent), flags)}` : ''
  printNotice(
    `the list of peers still has ${absent.join(' and ')}: start ${absent.length === 1 ? 'it' : 'each'} with an empty directory${remove}`,
  )
}

/**
 * Adds the peers that the cluster waits for but this command's list lacks, or returns undefined if there are none. A
 * member waits for its voters, and a peer without data waits for its whole list.
 */
function withAwaitedPeers(
  description: EmbeddedDescription,
  answers: ClusterView['answers'],
): EmbeddedDescription | undefined {
  if (description.type !== 'raft' || description.discover !== undefined) return undefined
  const unlisted = answers
    .flatMap(({ members, peers }) => peers.filter(({ id }) => members?.voters.includes(id) !== false))
    .filter(({ id, address }) => address !== '' && !Object.hasOwn(description.peers, id))
    .map(({ id, address }) => [id, address] as const)
  if (unlisted.length === 0) return undefined
  const peers = { ...description.peers, ...Object.fromEntries(unlisted) }
  return { ...description, peers, cluster: idOf(description).option }
}

/**
 * A new cluster needs a majority of the initial peers. Returns advice if too few are left, and otherwise an empty
 * string.
 */
export function tooFewLeft(description: Listed, lost: readonly string[]): string {
  const listed = Object.keys(description.peers)
  const first = idOf(description).firstAmong(listed)
  if (first === undefined)
    return (
      '. This list lacks a peer with which the cluster began, or has more than 12. Peers with such a list cannot bootstrap a new one: ' +
      'if an initial peer was removed, add it to all lists, start it with an empty directory, and run this again. See "After a membership change" in docs/operations/raft-maintenance.md'
    )
  const missing = lost.filter((peer) => first.includes(peer))
  if (first.length > 2 * missing.length) return ''
  // If the list has grown, a peer without data waits for all peers until it is told to abandon them.
  const again = first.length < listed.length ? ` of ${first.join(', ')} runs. Then run this again` : ' runs'
  return `. Too few are left to bootstrap: start ${missing.join(' or ')} with an empty directory, until a majority${again}`
}
