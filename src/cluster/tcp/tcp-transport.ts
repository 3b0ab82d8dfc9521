/** The links of a peer, and those of a client, over TCP. */
import type { Clock } from '../../seams/clock.ts'
import type { ConnectClient } from '../../seams/transport.ts'
import { connectClientOf } from '../links/client-connection.ts'
import { peerTransport, type PeerTransport, type PeerTransportOptions } from '../links/transport.ts'
import type { Wire } from '../wire.ts'
import type { Credentials } from './credentials.ts'
import { freshOrLast } from './resolver.ts'
import { tcpConnector } from './tcp-connector.ts'

export interface TcpTransportOptions extends Omit<PeerTransportOptions, 'connector'> {
  /** Listen off loopback without credentials. @default false */
  readonly insecure?: boolean | undefined
  readonly credentials?: Credentials | undefined
}

/** @throws INVALID_OPTIONS for an address that is none, NOT_A_PEER if `self` is not among the peers */
export function tcpTransport<ToPeer, FromHolder, ToHolder>(
  wire: Wire<ToPeer, FromHolder, ToHolder>,
  { insecure = false, credentials, ...options }: TcpTransportOptions,
): PeerTransport<ToPeer, FromHolder, ToHolder> {
  const { clock, peers } = options
  const connector = tcpConnector({ clock, insecure, credentials, known: Object.values(peers) })
  return peerTransport(wire, { ...options, connector })
}

export function tcpClient<FromHolder, ToHolder>(
  wire: Wire<unknown, FromHolder, ToHolder>,
  clock: Clock,
  credentials?: Credentials,
): ConnectClient<FromHolder, ToHolder> {
  // Each connection resolves its name again, because a client may dial seldom, and a peer may have moved.
  const lookup = freshOrLast(clock)
  return connectClientOf(wire, clock, () => tcpConnector({ clock, credentials, lookup }))
}
