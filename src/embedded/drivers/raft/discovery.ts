/** Wires up discovery. `raft({ discover })` gives it real sockets and directories, and the simulator virtual ones. */
import { connectClientOf } from '../../cluster/links/client-connection.ts'
import { peerTransport } from '../../cluster/links/transport.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import { AddressBook } from '../../cluster/roster/address-book.ts'
import type { RosterOptions } from '../../cluster/roster/roster-options.ts'
import { peerIdOf, type ClusterPlan, type KnownCluster } from '../../cluster/wire/discovery-messages.ts'
import type { PeerTap, TuningMode } from '../../cluster/peer/peer-options.ts'
import { raftWire } from '../../cluster/wire/wire.ts'
import { kindOf } from '../../../errors.ts'
import type { Timing } from '../../../lease/timing.ts'
import type { Connector } from '../../../seams/connector.ts'
import type { BackendEnv } from '../../../contract/backend.ts'
import type { LocalMember } from './cluster-drivers.ts'
import { DiscoveringDriver } from './discovering-driver.ts'
import { RaftDriver, type RaftDriverOptions, type RaftEdges } from './driver.ts'
import { startReplica, type ReplicaProcess, type ReplicaProcessOptions } from './replica-process.ts'
import type { FailureKind } from '../../../errors/kinds.ts'

export interface DiscoverySettings {
  readonly cluster: string
  readonly timing: Timing
  readonly tuning: TuningMode | undefined
  readonly logBytesMax: number
  /** The longest lease that replicas grant. */
  readonly leaseMaxMs: number
  /** Filled with the address of each voter. */
  readonly peers: Record<string, string>
}

export interface DiscoveryEdges {
  readonly lookUp: LookUp
  readonly connector: Connector
  /** Null if this process is a client. */
  readonly replica: Pick<
    ReplicaProcessOptions,
    'id' | 'expect' | 'highestToken' | 'isManual' | 'dataDir' | 'listen'
  > | null
  readonly tap?: PeerTap | undefined
}

/** Refusals that are normal when a new replica takes an old one's address or id. The search finds real duplicates. */
const REPLACED = new Set<FailureKind | undefined>(['wrong-address', 'duplicate-peer'])

/** Only replicas of the same plan work together. */
const handshakeName = ({ cluster, id }: ClusterPlan): string => `${cluster}~${id}`

export function discoveringDriver(
  settings: DiscoverySettings,
  edges: DiscoveryEdges,
  env: BackendEnv,
): DiscoveringDriver {
  const { lookUp, connector, replica } = edges
  const { timing, cluster, leaseMaxMs } = settings
  const known = { cluster, leaseMaxMs, bounds: timing, connector }
  const inCluster: BackendEnv = {
    clock: env.clock,
    random: env.random,
    // Failed connections are normal, because voters come and go. A missing quorum is reported separately.
    report: (failure) => {
      if (failure.activity !== 'connect' && !REPLACED.has(kindOf(failure.error))) env.report(failure)
    },
  }
  const driver: DiscoveringDriver = new DiscoveringDriver(
    {
      ...settings,
      lookUp,
      connector,
      startReplica:
        replica && ((othersChanged) => startReplica({ ...known, ...replica, othersChanged }, env)),
      createClient: (plan, peers) => {
        const connectClient = connectTo(plan, connector, env, () => driver.pollSoon())
        return new RaftDriver(
          optionsFor(plan, peers, settings),
          { peer: null, connectClient, flush: connector.flush },
          inCluster,
        )
      },
      createMember: (first, process, changed) =>
        localMember({ first, process, changed }, settings, edges, inCluster),
    },
    env,
  )
  return driver
}

function optionsFor(
  plan: ClusterPlan,
  peers: Record<string, string>,
  settings: DiscoverySettings,
): RaftDriverOptions {
  const founders = plan.members.map(({ id }) => id).toSorted()
  return {
    ...settings,
    peers,
    firstAmong: () => founders,
    tokenBase: BigInt(plan.tokenFloor),
    isBootstrapped: true,
  }
}

/** `lost` is called when a voter closes a connection, or cannot be reached. */
function connectTo(
  plan: ClusterPlan,
  connector: Connector,
  { clock }: BackendEnv,
  lost?: () => void,
): RaftEdges['connectClient'] {
  const connect = connectClientOf(raftWire, clock, () => connector)
  return ({ events, ...request }) => {
    const closed: typeof events.closed = (reason) => {
      lost?.()
      events.closed(reason)
    }
    const message: typeof events.message = (each) => events.message(each)
    const connecting = connect({ ...request, cluster: handshakeName(plan), events: { message, closed } })
    connecting.catch(() => request.signal?.aborted === true || lost?.())
    return connecting
  }
}

interface MemberDeps {
  /** The cluster's initial members, which apply until its log has a roster. */
  readonly first: KnownCluster
  readonly process: ReplicaProcess
  readonly changed: () => void
}

function localMember(
  { first: { plan, members }, process, changed }: MemberDeps,
  settings: DiscoverySettings,
  { connector, tap }: DiscoveryEdges,
  env: BackendEnv,
): LocalMember {
  const { replica, listener, onDiscoveryRequest } = process
  const { storageId, hasDisk, expect } = replica.advertised
  const self = peerIdOf(replica.advertised)
  const cluster = handshakeName(plan)
  const peers = { [self]: process.address }
  const book = new AddressBook(env.clock)
  const roster: RosterOptions = {
    book,
    changed,
    founders: members.map(({ isGone: _, ...founder }) => ({
      ...founder,
      expect: members.length,
      leaseMs: 0,
    })),
    settings: () => ({
      storageId,
      hasDisk,
      expect,
      leaseMs: settings.leaseMaxMs,
      isStopping: replica.isStopping,
    }),
    copyMemos: (voters) => driver.copyMemos(voters),
    attach: (memberStatus) => void (replica.memory.memberStatus = memberStatus),
  }
  const peer: RaftEdges['peer'] = {
    self,
    roster,
    tap,
    joins: replica.hasJoined,
    replaced: () => replica.wasRemoved(),
    storage: process.storageFor(plan, cluster),
    transport: (identity) =>
      peerTransport(raftWire, {
        ...identity,
        ...env,
        self,
        cluster,
        peers,
        onDiscoveryRequest,
        heartbeatMs: settings.timing.heartbeatMs,
        listen: listener.address,
        connector: listener,
        discovery: { book, ownAddress: () => process.address },
      }),
  }
  const options = { ...optionsFor(plan, peers, settings), gateways: book.gateways }
  const driver = new RaftDriver(
    options,
    { peer, connectClient: connectTo(plan, connector, env), flush: connector.flush },
    env,
  )
  return { driver, book }
}
