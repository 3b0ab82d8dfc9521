/** How a process reaches the world as a peer or a client of an embedded cluster: real sockets, a real folder. */
import { credentialsOf } from '../../cluster/tcp/credentials.ts'
import { logStorage } from '../../cluster/log/log-storage.ts'
import type { LogRecord } from '../../cluster/wire/messages.ts'
import type { PeerIdentity } from '../../cluster/peer/peer-options.ts'
import { tcpClient, tcpTransport } from '../../cluster/tcp/tcp-transport.ts'
import type { Wire } from '../../cluster/wire/wire.ts'
import { publish } from '../../observability/channels.ts'
import type { Storage } from '../../seams/storage.ts'
import type { ConnectClient, Transport } from '../../seams/transport.ts'
import type { BackendEnv } from '../../contract/backend.ts'
import type { EmbeddedOptions } from './options.ts'
import { warn } from '../../runtime/warn.ts'
import { TWO_PEERS } from './missing-quorum.ts'

export interface PeerEdges<ToPeer, FromHolder, ToHolder> {
  /** The peer in this process; null for a client. */
  readonly peer: {
    readonly self: string
    readonly storage: Storage<LogRecord>
    readonly transport: (identity: PeerIdentity) => Transport<ToPeer, FromHolder, ToHolder>
    readonly wrote: (ms: number) => void
  } | null
  readonly connectClient: ConnectClient<FromHolder, ToHolder>
}

interface EdgeEnv {
  /** The name that folders and handshakes compare. */
  readonly cluster: string
  readonly heartbeatMs: number
  readonly env: BackendEnv
}

export function peerEdges<ToPeer, FromHolder, ToHolder>(
  options: Pick<
    EmbeddedOptions,
    'self' | 'peers' | 'dataDir' | 'listen' | 'tls' | 'secretFile' | 'insecure' | 'onBackgroundFailure'
  >,
  wire: Wire<ToPeer, FromHolder, ToHolder>,
  { cluster, heartbeatMs, env }: EdgeEnv,
): PeerEdges<ToPeer, FromHolder, ToHolder> {
  const { self, peers, dataDir, insecure = false } = options
  const credentials = credentialsOf(options, self, (failure) => env.report(failure))
  const dial = tcpClient(wire, env.clock, credentials, Object.values(peers))
  const connectClient: ConnectClient<FromHolder, ToHolder> = (request) => dial({ ...request, cluster })
  if (self === undefined || dataDir === undefined) return { peer: null, connectClient }
  // This is not a failure, so a program that listens for failures is not notified.
  if (
    options.onBackgroundFailure === undefined &&
    Object.keys(peers).length === 2 &&
    wire.engine !== 'bully-classic'
  )
    warn({ during: 'start', error: new Error(TWO_PEERS) })
  const { clock, random } = env
  const report = env.report.bind(env)
  const listen = options.listen ?? peers[self] ?? ''
  const common = { self, cluster, peers, listen, credentials, insecure, heartbeatMs, clock, random, report }
  return {
    connectClient,
    peer: {
      self,
      storage: logStorage({ dataDir, cluster, peer: self, random, clock, report }),
      transport: (identity) => tcpTransport(wire, { ...identity, ...common }),
      wrote: (ms) => publish('mandate:disk-write', () => ({ peerId: self, durationMs: ms })),
    },
  }
}
