/** The product's own transport and client on the simulated network, with events for the history. */
import type { PeerIdentity } from '../../src/embedded/cluster/peer/peer-options.ts'
import { connectClientOf } from '../../src/embedded/cluster/links/client-connection.ts'
import { peerTransport } from '../../src/embedded/cluster/links/transport.ts'
import type { Wire } from '../../src/embedded/cluster/wire/wire.ts'
import { MandateError } from '../../src/errors.ts'
import type { Connector } from '../../src/seams/connector.ts'
import type { ConnectClient, Transport } from '../../src/seams/transport.ts'
import { carrying } from './payload.ts'
import type { AnyPeerMessage } from '../history/history.ts'
import type { Incarnation } from '../world/incarnation.ts'
import { markOf } from './message-mark.ts'
import type { Network } from './network.ts'
import type { ProcessClock } from '../time/process-clock.ts'
import type { Stream } from '../plan/random-streams.ts'

export interface TransportTap {
  sent(to: string, message: AnyPeerMessage): void
  received(from: string, message: AnyPeerMessage): void
  rejected(): void
  refused(peer: string): void
}

export interface SimulatedTransportOptions<ToPeer, FromHolder, ToHolder> {
  readonly network: Network
  readonly process: Incarnation
  readonly clock: ProcessClock
  readonly chance: Stream
  readonly peers: Readonly<Record<string, string>>
  readonly identity: PeerIdentity
  readonly cluster: string
  readonly heartbeatMs: number
  readonly wire: Wire<ToPeer, FromHolder, ToHolder>
  readonly tap: TransportTap
}

/** The connector below the links. The address of a peer is its id. */
export function connectorOver(network: Network, process: Incarnation): Connector {
  return {
    dial(address, _maxQueuedBytes, outcome) {
      outcome.connecting()
      return process.touch('dial') ? network.dial(process, address, outcome) : { cancel: () => undefined }
    },
    async listen(address, { accepted }) {
      if (!process.touch('dial')) return new Promise(() => undefined)
      const listener = { process, accept: accepted }
      if (!network.listen(listener))
        throw new MandateError('ADDRESS_IN_USE', `'${address}' runs already`, { address })
      return { address, close: async () => process.act(() => network.unlisten(listener)) }
    },
  }
}

/**
 * Makes messages visible to the history. They are encoded only if the plan says so, because that costs more than
 * everything else.
 */
export function wireOver<ToPeer extends AnyPeerMessage, FromHolder, ToHolder>(
  wire: Wire<ToPeer, FromHolder, ToHolder>,
  isEncoded: boolean,
): Wire<ToPeer, FromHolder, ToHolder> {
  return {
    ...wire,
    peers: carrying(wire.peers, isEncoded, markOf),
    fromHolders: carrying(wire.fromHolders, isEncoded, () => 41),
    toHolders: carrying(wire.toHolders, isEncoded, () => 40),
  }
}

export function simulatedTransport<ToPeer extends AnyPeerMessage, FromHolder, ToHolder>(
  options: SimulatedTransportOptions<ToPeer, FromHolder, ToHolder>,
): Transport<ToPeer, FromHolder, ToHolder> {
  const { network, process, clock, chance, peers, identity, cluster, heartbeatMs, wire, tap } = options
  const self = process.process
  const transport = peerTransport(wire, {
    ...identity,
    self,
    cluster,
    heartbeatMs,
    clock,
    random: chance,
    peers,
    listen: self,
    connector: connectorOver(network, process),
    report: ({ during }) => {
      if (during === 'handshakes' || during.startsWith('connection to')) tap.rejected()
    },
  })
  return {
    start: (events) =>
      transport.start({
        peerUp: (peer, incarnation) => events.peerUp(peer, incarnation),
        peerDown: (peer, reason) => events.peerDown(peer, reason),
        peerRefused: (peer) => {
          tap.refused(peer)
          events.peerRefused(peer)
        },
        peerMessage: (from, message) => {
          tap.received(from, message)
          events.peerMessage(from, message)
        },
        clientMessage: (client, message) => events.clientMessage(client, message),
        clientGone: (client) => events.clientGone(client),
      }),
    send(to, message, lane) {
      if (!process.touch('send')) return
      tap.sent(to, message)
      transport.send(to, message, lane)
    },
    sendToClient(client, message) {
      if (process.touch('send')) transport.sendToClient(client, message)
    },
    problem: (peer) => transport.problem(peer),
    problemKind: (peer) => transport.problemKind?.(peer),
    followPeers: () => {
      if (process.touch('dial')) transport.followPeers?.()
    },
    disconnectClients: () => {
      if (process.touch('dial')) transport.disconnectClients?.()
    },
    reconnect: () => {
      if (process.touch('dial')) transport.reconnect?.()
    },
    close: () => (process.touch('dial') ? transport.close() : new Promise(() => undefined)),
  }
}

/** Connects a client of this process to a peer. */
export function clientConnector<FromHolder, ToHolder>({
  network,
  process,
  clock,
  cluster,
  wire,
}: Pick<
  SimulatedTransportOptions<never, FromHolder, ToHolder>,
  'network' | 'process' | 'clock' | 'cluster'
> & {
  readonly wire: Pick<Wire<never, FromHolder, ToHolder>, 'engine' | 'fromHolders' | 'toHolders'>
}): ConnectClient<FromHolder, ToHolder> {
  const connect = connectClientOf(wire, clock, () => connectorOver(network, process))
  return async (request) => {
    const made = await connect({ ...request, cluster })
    return {
      ...made,
      send: (message) => {
        if (process.touch('send')) made.send(message)
      },
      close: () => {
        if (process.touch('dial')) made.close()
      },
    }
  }
}
