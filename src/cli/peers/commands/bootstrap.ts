/**
 * `mandate bootstrap`: bootstraps a cluster from the running replicas, even if some discovered addresses do not
 * respond.
 */
import { noReplicaAnswers } from '../../../embedded/drivers/raft/view-without-cluster.ts'
import { setTimeout as pause } from 'node:timers/promises'
import { askReplicas, orderReplica } from '../../../embedded/cluster/discovery/ask-replica.ts'
import { foundersNeeded, isReady, tooFew } from '../../../embedded/cluster/discovery/decision.ts'
import {
  plansIn,
  replicasIn,
  type ClusterPlan,
  type Located,
} from '../../../embedded/cluster/wire/discovery-messages.ts'
import { credentialsOf } from '../../../embedded/cluster/tcp/credentials.ts'
import { lookUpOf } from '../../../embedded/cluster/tcp/look-up.ts'
import { tcpConnector } from '../../../embedded/cluster/tcp/tcp-connector.ts'
import { MandateError } from '../../../errors.ts'
import { systemClock } from '../../../system/clock.ts'
import { isEmbedded } from '../../../url/description.ts'
import type { CommandContext } from '../../config/command.ts'
import { requireBackend, resolveConfig, wantsJson } from '../../config/config.ts'
import { exitCode } from '../../terminal/exit-codes.ts'
import { printResult } from '../../json/print-result.ts'
import { print, printNotice } from '../../terminal/streams.ts'

const LIMIT_MS = 10_000
const PAUSE_MS = 500

interface Result {
  readonly founded: boolean
  /** The voters of the running cluster, or null if there is no cluster. */
  readonly members: readonly string[] | null
  /** Why no cluster was bootstrapped. */
  readonly problem: string | null
}

export async function bootstrap(context: CommandContext): Promise<number> {
  const isJson = wantsJson(context)
  const { replicas, ...result } = await found(context, isJson ? () => undefined : print)
  const { founded, members, problem } = result
  if (isJson) {
    const seen = replicas.map(({ address, replica: { id } }) => ({ id, address }))
    printResult('bootstrap', { ...result, replicas: seen })
  } else if (founded) print(`bootstrapped the cluster of ${members?.join(', ')}`)
  if (problem !== null) printNotice(problem)
  return founded ? exitCode.done : exitCode.negative
}

export async function found(
  context: CommandContext,
  say: (line: string) => unknown,
): Promise<Result & { readonly replicas: readonly Located[] }> {
  const description = requireBackend(await resolveConfig(context))
  if (!isEmbedded(description) || description.discover === undefined) {
    const message =
      'only a cluster that uses discovery can be bootstrapped, such as raft://?discover=dns:billing-peers:7401&expect=3'
    throw new MandateError('INVALID_OPTIONS', message, { option: 'backend' })
  }
  const clock = systemClock()
  const connector = tcpConnector({ clock, credentials: credentialsOf(description) })
  const lookUp = lookUpOf(description.discover)
  const poll = async () => {
    const options = { connector, clock, request: { proposal: null, bootstrap: false } }
    return askReplicas(await lookUp(), options)
  }
  const view = await poll()
  const replicas = replicasIn(view)
  const not = (problem: string, members: readonly string[] | null = null) => {
    return { founded: false, members, problem, replicas }
  }
  if (replicas.length === 0) return not(noReplicaAnswers(view))
  const [running] = plansIn(replicas)
  if (running !== undefined) {
    const known = replicas.find(({ replica }) => replica.plan?.id === running.id)?.replica.known
    const voters = known?.voters ?? idsOf(running)
    return not(`the cluster of ${voters.join(', ')} is already running`, voters)
  }
  for (const { address, replica } of replicas) say(`${replica.id} at ${address} is in no cluster`)
  const byAge = replicas.toSorted((a, b) => a.replica.startedAt - b.replica.startedAt)
  const founder = byAge.find(isReady) ?? byAge[0]
  const expect = founder === undefined ? 1 : foundersNeeded(founder.replica)
  if (founder === undefined || replicas.length < expect)
    return not(
      `${replicas.length} of ${expect} replicas run: start the others, or restart all with a lower \`expect\`. If they still form no cluster, run \`mandate bootstrap\` again`,
    )
  await orderReplica(founder.address, { connector, clock, request: { proposal: null, bootstrap: true } })
  // A new cluster starts only after the leases of any earlier cluster have expired.
  let waitMs = 0
  let seen = replicas
  for (const since = clock.monotonicMs(); clock.monotonicMs() - since < LIMIT_MS + waitMs;) {
    await pause(PAUSE_MS)
    seen = replicasIn(await poll())
    const [plan] = plansIn(seen)
    if (plan !== undefined) return { founded: true, members: idsOf(plan), problem: null, replicas }
    const planned = Math.max(0, ...seen.map(({ replica }) => replica.plan?.waitMs ?? 0))
    if (planned > Math.max(waitMs, LIMIT_MS))
      printNotice(
        `the cluster begins in about ${Math.ceil(planned / 1000)} s, when all earlier leases have expired`,
      )
    waitMs = Math.max(waitMs, planned)
  }
  const unable = seen.flatMap(({ replica }) => (replica.isStopping === true ? replica.id : []))
  const next =
    unable.length === 0
      ? 'see `mandate status`'
      : (tooFew(seen, expect) ??
        `${unable.join(' and ')} cannot vote. Run this again, which leaves such replicas out`)
  return not(`no cluster after ${Math.round((LIMIT_MS + waitMs) / 1000)} s: ${next}`)
}

const idsOf = ({ members }: ClusterPlan): readonly string[] => members.map(({ id }) => id)
