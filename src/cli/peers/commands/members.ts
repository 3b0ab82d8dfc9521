/** `mandate members`: lists or changes the peers that vote. */
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import type { ClusterView, EmbeddedBackend } from '../../../embedded/drivers/embedded/cluster-view.ts'
import { missingQuorum, TWO_PEERS } from '../../../embedded/drivers/embedded/missing-quorum.ts'
import { mayBeDown } from '../../../embedded/drivers/embedded/refusals.ts'
import { isPeerId } from '../../../embedded/drivers/embedded/options.ts'
import type { MembersChange, RaftBackend } from '../../../backends/raft.ts'
import type { ClusterMembers } from '../../../embedded/cluster/wire/messages.ts'
import { MandateError, isMandateError } from '../../../errors.ts'
import { bestView } from '../../../embedded/drivers/report/cluster-report.ts'
import type { CommandContext } from '../../config/command.ts'
import { wantsJson, settingsOf, storeFlags } from '../../config/config.ts'
import { withFlags } from '../../../input/shell-command.ts'
import { formatDuration } from '../../../input/duration.ts'
import { exitCode, UsageError } from '../../terminal/exit-codes.ts'
import { statusOf } from '../../../embedded/drivers/report/peer-lists.ts'
import { isEmbeddedBackend } from '../cluster-identity.ts'
import { backendType, openReader } from '../../reporting/read-only-backend.ts'
import { printResult } from '../../json/print-result.ts'
import { print, printNotice } from '../../terminal/streams.ts'
import { table } from '../../terminal/table.ts'
import { operatorSettings } from '../../operator/settings.ts'

/** A `leaving` peer votes until its replacement has joined. An `awaited` peer will vote once it has started. */
type Role = 'voter' | 'leaving' | 'learner' | 'awaited' | 'client'

interface MemberReport {
  readonly id: string
  readonly address: string
  readonly role: Role
  readonly reachable: boolean
}

export async function members(context: CommandContext): Promise<number> {
  const change = changeOf(context.operands.map((word) => word.trim()))
  const waitMs = settingsOf({ wait: operatorSettings.wait }, context).wait
  await using backend = await openReader(context)
  if (!isEmbeddedBackend(backend)) throw notEmbedded(await backendType(context))
  const before = await statusOf(backend, {})
  if (change === undefined) return report(backend, before, wantsJson(context))
  if (!(await isDone(backend, change, waitMs))) {
    printNotice(`not done within ${formatDuration(waitMs)}: ${nextStep(await statusOf(backend, {}))}`)
    return exitCode.notElected
  }
  report(backend, await statusOf(backend, {}), wantsJson(context))
  const { members, peers = [] } = bestView(before) ?? {}
  const voters = peers.flatMap(({ id, address }) => (members?.voters.includes(id) ? [[id, address]] : []))
  for (const line of outcomeOf(
    change,
    members?.wanted ?? backend.peers,
    Object.fromEntries(voters),
    storeFlags(context),
  ))
    printNotice(line)
  // The change is decided, even if the Raft leader has just handed over.
  return exitCode.done
}

/** Returns undefined if the user only wants the list. @throws a UsageError */
function changeOf([name, ...peers]: readonly string[]): Required<MembersChange> | undefined {
  switch (name) {
    case undefined:
      return undefined
    case 'add':
      if (peers.length > 0) return { add: addressesOf(peers), remove: [] }
      throw new UsageError('specify which peers to add: mandate members add d=10.0.0.4:7401')
    case 'remove':
      if (peers.length > 0) return { add: {}, remove: peers.map(idOf) }
      throw new UsageError('specify which peers to remove: mandate members remove c')
    case 'replace': {
      const [old, next, ...more] = peers
      if (old !== undefined && next !== undefined && more.length === 0)
        return { add: addressesOf([next]), remove: [idOf(old)] }
      throw new UsageError('name the old peer and the new one: mandate members replace c d=10.0.0.4:7401')
    }
    default:
      throw new UsageError(`'${name}' is not a membership change: use add, remove or replace`)
  }
}

/**
 * Rejects anything but a plain id. Otherwise `c=host:port` would count as an unknown peer that is already removed, and
 * `c` would stay a member.
 */
function idOf(peer: string): string {
  if (isPeerId(peer)) return peer
  throw new UsageError(
    `'${peer}' is not an id: name each peer by its id alone, as \`mandate members\` lists it`,
  )
}

function addressesOf(peers: readonly string[]): Readonly<Record<string, string>> {
  const addresses = new Map<string, string>()
  for (const peer of peers) {
    const [, id, address] = /^([^=]+)=(.+)$/.exec(peer) ?? []
    if (id === undefined || address === undefined)
      throw new UsageError(
        peer.includes('@')
          ? `'${peer}' is written as in a URL: write id=host:port, with = in place of @`
          : `'${peer}' has no address: write id=host:port, such as ${peer}=10.0.0.4:7401`,
      )
    if ((addresses.get(id) ?? address) !== address)
      throw new UsageError(`'${id}' has two addresses: give each peer an id of its own`)
    addresses.set(id, address)
  }
  return Object.fromEntries(addresses)
}

/** Returns false if the change was not committed in time. */
async function isDone(
  backend: EmbeddedBackend<Guarantee>,
  change: MembersChange,
  waitMs: number,
): Promise<boolean> {
  if (!canChange(backend)) throw fixedMembers(backend.engine)
  const signal = AbortSignal.timeout(waitMs)
  try {
    await backend.changeMembers(change, { signal })
    return true
  } catch (error) {
    if (signal.aborted && isMandateError(error, 'CANCELLED')) return false
    throw error
  }
}

/**
 * Describes what a change has done. `before` holds the wanted voters before the change, and `voters` also includes
 * those that are being replaced.
 */
export function outcomeOf(
  { add = {}, remove = [] }: MembersChange,
  before: Readonly<Record<string, string>>,
  voters = before,
  flags: readonly string[] = [],
): readonly string[] {
  const command = (change: string): string => withFlags(`mandate members ${change}`, flags)
  const [next] = Object.keys(add)
  const lines = remove.map((id) => {
    const address = before[id] ?? voters[id]
    if (address === undefined) return `${id} is not a member: nothing has changed for it`
    if (next === undefined || next === id || (next in voters && next in before))
      return `${id} is not a member any more`
    return `${next} takes the place of ${id} as soon as it runs. To undo this: ${command(`replace ${next} ${id}=${address}`)}`
  })
  for (const [id, address] of Object.entries(add))
    if (voters[id] !== undefined && (before[id] ?? address) !== address)
      lines.push(
        `${id} was a voter already, and the peers will look for it at ${address}. If you meant a new peer, undo this before ${id} restarts: ${command(`add ${id}=${before[id]}`)}`,
      )
  if (next === undefined && remove.some((id) => id in before && !(id in voters)))
    for (const [id, address] of Object.entries(voters))
      if (!(id in before) && !remove.includes(id))
        lines.push(
          `${id} was being replaced, and still leaves. To keep it: ${command(`add ${id}=${address}`)}`,
        )
  const wanted = Object.keys({ ...before, ...add }).filter((id) => !remove.includes(id))
  return wanted.length === 2 ? [...lines, TWO_PEERS] : lines
}

/** Returns advice for a change that has timed out. */
function nextStep(view: ClusterView): string {
  const problem = missingQuorum(view, true)
  const hasOtherList = view.silent.some(({ kind }) => kind === 'other-peer-list')
  if (problem !== undefined && hasOtherList)
    return `${problem}. Repeat the command with the list that the peers have`
  if (problem !== undefined) {
    const allRun = view.noCluster === undefined && !view.silent.some(mayBeDown)
    return `${problem}. ${allRun ? 'Repeat the command when there is a quorum' : 'Start the other peers, and repeat the command'}`
  }
  const { voters = [], wanted = {} } = bestView(view)?.members ?? {}
  const awaited = Object.keys(wanted).filter((id) => !voters.includes(id))
  const down = view.silent.flatMap(({ peer }) => (wanted[peer] === undefined ? [] : peer))
  const missing = awaited.length > 0 ? awaited : down
  if (missing.length === 0)
    return 'see `mandate status`, and repeat the command. A removal waits for partitioned peers, and for the leases of unresponsive peers and candidates'
  return `the change waits for ${missing.join(' and ')}. Start what is missing, and the cluster continues automatically`
}

function canChange(backend: Backend<Guarantee>): backend is RaftBackend {
  return 'changeMembers' in backend
}

function report(backend: EmbeddedBackend<Guarantee>, view: ClusterView, isJson: boolean): number {
  const best = bestView(view)
  // Engines with fixed membership do not report their members.
  const listed = view.noCluster === undefined ? Object.keys(backend.peers) : []
  const known = best?.members ?? { wanted: backend.peers, voters: listed, learners: [] }
  const wanted = Object.keys(known.wanted).length
  const peers = reportsOf(backend, view, known)
  const quorum = best?.quorum === true
  // The id is shown only if a peer has answered, which confirms that the peers use it.
  const clusterId =
    best !== undefined && canChange(backend) && backend.clusterId.includes('~') ? backend.clusterId : null
  if (isJson) {
    const cluster = best?.cluster ?? backend.cluster
    printResult('members', { at: Date.now(), cluster, clusterId, quorum, wanted, members: peers })
  } else {
    const { length } = known.voters
    if (best !== undefined && length > 0)
      print(`${length} ${length === 1 ? 'voter' : 'voters'}, ${wanted} wanted\n`)
    print(
      table(
        ['PEER', 'ADDRESS', 'ROLE', 'ANSWERS'],
        peers.map(({ id, address, role, reachable }) => [id, address, role, reachable ? 'yes' : 'no']),
      ),
    )
  }
  if (clusterId !== null && !isJson)
    print(
      `\nto start a process with another list of peers, add ?cluster=${clusterId} to its URL (with & after other parameters)`,
    )
  if (quorum) return exitCode.done
  printNotice(missingQuorum(view, backend.engine === 'raft') ?? 'no peer answers')
  return best === undefined ? exitCode.unreachable : exitCode.negative
}

function reportsOf(
  backend: EmbeddedBackend<Guarantee>,
  view: ClusterView,
  { wanted, voters, learners }: Omit<ClusterMembers, 'isCommitted'>,
): readonly MemberReport[] {
  const roleOf = (id: string): Role => {
    if (voters.includes(id)) return id in wanted ? 'voter' : 'leaving'
    if (learners.includes(id)) return 'learner'
    return id in wanted ? 'awaited' : 'client'
  }
  return Object.entries({ ...backend.peers, ...wanted })
    .map(([id, address]) => ({
      id,
      address,
      role: roleOf(id),
      reachable: view.answers.some(({ peer }) => peer === id),
    }))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
}

function notEmbedded(type: string): MandateError<'UNSUPPORTED'> {
  const message = `${type} is not an embedded cluster, so there are no members. This command is for raft://`
  return new MandateError('UNSUPPORTED', message, { feature: 'members' })
}

function fixedMembers(engine: string): MandateError<'UNSUPPORTED'> {
  const message =
    `the peers of ${engine} are a fixed list. To change it safely, stop all peers and clients, wait for the longest lease, ` +
    'move the data directories away, and start them with another list. With raft:// the members can change while it runs'
  return new MandateError('UNSUPPORTED', message, { feature: 'members' })
}
