/** The I/O of a peer or client of an embedded cluster, with real sockets and a real data directory. */
import { credentialsOf } from '../../cluster/tcp/credentials.ts'
import { logStorage } from '../../cluster/log/log-storage.ts'
import type { LogRecord } from '../../cluster/wire/disk-format.ts'
import type { PeerIdentity } from '../../cluster/peer/peer-options.ts'
import { TcpConnection } from '../../cluster/tcp/tcp-connection.ts'
import { tcpClient, tcpTransport } from '../../cluster/tcp/tcp-transport.ts'
import type { Wire } from '../../cluster/wire/wire.ts'
import { publish } from '../../../observability/channels.ts'
import { unreferencedClock } from '../../../system/clock.ts'
import type { Clock } from '../../../seams/clock.ts'
import type { Storage } from '../../../seams/storage.ts'
import type { ConnectClient, Transport } from '../../../seams/transport.ts'
import type { BackendEnv } from '../../../contract/backend.ts'
import { isMandateError } from '../../../errors.ts'
import { runningClusterIn } from '../../cluster/wire/refusals.ts'
import type { ClusterId } from './cluster-id.ts'
import type { EmbeddedOptions } from './options.ts'
import { warn } from '../../../runtime/warn.ts'
import { TWO_PEERS } from './missing-quorum.ts'

export interface PeerEdges<ToPeer, FromHolder, ToHolder> {
  /** The peer in this process; null for a client. */
  readonly peer: {
    readonly self: string
    readonly clock: Clock
    readonly storage: Storage<LogRecord>
    readonly transport: (identity: PeerIdentity) => Transport<ToPeer, FromHolder, ToHolder>
    readonly adoptCluster: (whole: string) => boolean
    readonly wrote: (ms: number) => void
  } | null
  readonly connectClient: ConnectClient<FromHolder, ToHolder>
  readonly flush: () => void
}

interface EdgeEnv {
  /** The id that data directories and handshakes are checked against. */
  readonly id: ClusterId
  readonly heartbeatMs: number
  readonly env: BackendEnv
  /** The peer does not keep the process alive. @default false */
  readonly isUnreferenced?: boolean | undefined
}

export function peerEdges<ToPeer, FromHolder, ToHolder>(
  options: Pick<
    EmbeddedOptions,
    'self' | 'peers' | 'dataDir' | 'listen' | 'tls' | 'secretFile' | 'insecure' | 'onBackgroundFailure'
  >,
  wire: Wire<ToPeer, FromHolder, ToHolder>,
  { id, heartbeatMs, env, isUnreferenced = false }: EdgeEnv,
): PeerEdges<ToPeer, FromHolder, ToHolder> {
  const { self, peers, dataDir, insecure = false } = options
  const credentials = credentialsOf(options, self, (failure) => env.report(failure))
  const dial = tcpClient(wire, env.clock, credentials, Object.values(peers))
  const connectClient: ConnectClient<FromHolder, ToHolder> = (request) =>
    dial({ ...request, cluster: id.whole })
  if (self === undefined || dataDir === undefined)
    return { peer: null, connectClient: adopting(id, connectClient), flush: TcpConnection.flushAll }
  // This is not a failure, so a program that listens for failures is not notified.
  if (
    options.onBackgroundFailure === undefined &&
    Object.keys(peers).length === 2 &&
    wire.engine !== 'bully-classic'
  )
    warn({ during: 'start', error: new Error(TWO_PEERS) })
  const { random } = env
  const clock = isUnreferenced ? unreferencedClock(env.clock) : env.clock
  const report = env.report.bind(env)
  const listen = options.listen ?? peers[self] ?? ''
  const common = {
    self,
    peers,
    listen,
    credentials,
    insecure,
    heartbeatMs,
    clock,
    random,
    report,
    isUnreferenced,
  }
  const adopted = new Set<string>()
  return {
    connectClient,
    flush: TcpConnection.flushAll,
    peer: {
      self,
      clock,
      storage: logStorage({
        dataDir,
        get cluster() {
          return id.whole
        },
        adopt: id.adopt,
        isUnreferenced,
        peer: self,
        random,
        clock,
        report,
      }),
      transport: (identity) =>
        tcpTransport(wire, { ...identity, ...common, cluster: id.whole, mayBeOwn: id.mayBe }),
      // Adopt each id only once, or a peer between two clusters would change sides forever.
      adoptCluster: (whole) => {
        const isNew = !adopted.has(whole)
        adopted.add(whole)
        return isNew && id.adopt(whole)
      },
      wrote: (ms) => publish('mandate:disk-write', () => ({ peerId: self, durationMs: ms })),
    },
  }
}

/** A client whose list is longer than the cluster's original one learns the id when it is first refused. */
function adopting<FromHolder, ToHolder>(
  id: ClusterId,
  connect: ConnectClient<FromHolder, ToHolder>,
): ConnectClient<FromHolder, ToHolder> {
  return (request) =>
    connect(request).catch((error: unknown) => {
      const running = isMandateError(error) ? runningClusterIn(error) : undefined
      if (running === undefined || !id.adopt(running)) throw error
      return connect(request)
    })
}
