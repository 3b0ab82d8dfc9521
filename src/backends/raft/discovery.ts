/** Discovery over seams: `raft({ discover })` runs it on real sockets and folders, and the simulator on others. */
import { connectClientOf } from '../../cluster/links/client-connection.ts'
import { peerTransport } from '../../cluster/links/transport.ts'
import type { LookUp } from '../../cluster/tcp/look-up.ts'
import type { PeerIdentity, PeerTap, TuningMode } from '../../cluster/peer/peer-options.ts'
import { raftWire } from '../../cluster/wire/wire.ts'
import { kindOf } from '../../errors.ts'
import type { Timing } from '../../lease/timing.ts'
import type { Connector } from '../../seams/connector.ts'
import type { BackendEnv } from '../../contract/backend.ts'
import { DiscoveringDriver } from './discovering-driver.ts'
import { RaftDriver, type RaftEdges } from './driver.ts'
import { startReplica, type ReplicaProcess, type ReplicaProcessOptions } from './replica-process.ts'
import type { FailureKind } from '../../errors/kinds.ts'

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
  /** Null: this process is a client. */
  readonly replica: Pick<
    ReplicaProcessOptions,
    'id' | 'expect' | 'highestToken' | 'isManual' | 'dataDir' | 'listen'
  > | null
  readonly tap?: PeerTap | undefined
}

/** Links refuse each other like this while a vote moves to another replica. The search finds real duplicates. */
const MOVED_VOTE = new Set<FailureKind | undefined>(['wrong-address', 'duplicate-peer'])

export function discoveringDriver(
  settings: DiscoverySettings,
  { lookUp, connector, replica, tap }: DiscoveryEdges,
  env: BackendEnv,
): DiscoveringDriver {
  const { timing, cluster, leaseMaxMs } = settings
  const { clock, random } = env
  const connectClient = connectClientOf(raftWire, clock, () => connector)
  const known = { cluster, leaseMaxMs, bounds: timing, connector }
  const inCluster: BackendEnv = {
    clock,
    random,
    // After each founding, voters that are gone are expected. Whoever waits for a quorum is told why there is none.
    report: (failure) => {
      if (failure.activity !== 'connect') env.report(failure)
    },
  }
  /** `name`: only replicas that accepted the same plan work together. */
  const links = (name: string, peers: Readonly<Record<string, string>>, own: ReplicaProcess) => {
    const self = own.replica.voter ?? own.replica.shown.id
    const options = { self, cluster: name, peers, heartbeatMs: timing.heartbeatMs, clock, random }
    const { listener, asked } = own
    const report: BackendEnv['report'] = (failure) => {
      if (!MOVED_VOTE.has(kindOf(failure.error))) env.report(failure)
    }
    return (identity: PeerIdentity) =>
      peerTransport(raftWire, {
        ...identity,
        ...options,
        report,
        asked,
        listen: listener.address,
        connector: listener,
      })
  }
  /** The voter may have been replaced, and replicas tell no client about that. */
  const lostVoter = (): void => {
    if (replica === null) driver.followNews()
  }
  const connectTo =
    (name: string): RaftEdges['connectClient'] =>
    ({ events, ...request }) => {
      const closed: typeof events.closed = (reason) => {
        lostVoter()
        events.closed(reason)
      }
      const message: typeof events.message = (each) => events.message(each)
      return connectClient({ ...request, cluster: name, events: { message, closed } })
    }
  const driver: DiscoveringDriver = new DiscoveringDriver(
    {
      ...settings,
      lookUp,
      connector,
      startReplica:
        replica && ((othersChanged) => startReplica({ ...known, ...replica, othersChanged }, env)),
      createDriver: (plan, peers, own) => {
        const name = `${cluster}~${plan.id}`
        const peer: RaftEdges['peer'] =
          own === undefined
            ? null
            : {
                self: own.replica.voter ?? own.replica.shown.id,
                takesOver: own.replica.shown.voter !== undefined,
                replaced: () => own.replica.wasReplaced(),
                storage: own.storageFor(plan, name),
                transport: links(name, peers, own),
                tap,
              }
        return new RaftDriver(
          { ...settings, peers, tokenBase: BigInt(plan.tokenFloor), isFounded: true },
          { peer, connectClient: connectTo(name) },
          inCluster,
        )
      },
    },
    env,
  )
  return driver
}
