/** The links of a peer, and those of a client, over TCP. */
import type { Clock } from '../../../seams/clock.ts'
import type { ConnectClient } from '../../../seams/transport.ts'
import { connectClientOf } from '../links/client-connection.ts'
import { peerTransport, type PeerTransport, type PeerTransportOptions } from '../links/transport.ts'
import type { Wire } from '../wire/wire.ts'
import { parseAddress } from './address.ts'
import type { Credentials } from './credentials.ts'
import { freshOrLast } from './resolver.ts'
import { tcpConnector } from './tcp-connector.ts'

export interface TcpTransportOptions extends Omit<PeerTransportOptions, 'connector'> {
  /** Allows listening on a non-loopback address without credentials. @default false */
  readonly insecure?: boolean | undefined
  /** Its sockets do not keep the process alive. @default false */
  readonly isUnreferenced?: boolean | undefined
  readonly credentials?: Credentials | undefined
}

/** @throws INVALID_OPTIONS for an invalid address, NOT_A_PEER if `self` is not among the peers */
export function tcpTransport<ToPeer, FromHolder, ToHolder>(
  wire: Wire<ToPeer, FromHolder, ToHolder>,
  { insecure = false, credentials, isUnreferenced, ...options }: TcpTransportOptions,
): PeerTransport<ToPeer, FromHolder, ToHolder> {
  const { clock, peers } = options
  const connector = tcpConnector({
    clock,
    insecure,
    credentials,
    isUnreferenced,
    known: Object.values(peers),
  })
  return peerTransport(wire, { ...options, connector })
}

/** The delay before names are resolved in advance. A look-up cannot be cancelled, and would hold up a short program. */
const RESOLVE_AFTER_MS = 10_000

/**
 * `known` lists the addresses of all peers. A candidate resolves their names one after the other in advance, because a
 * leader that changes to another peer has no time to wait for a slow DNS server.
 */
export function tcpClient<FromHolder, ToHolder>(
  wire: Wire<unknown, FromHolder, ToHolder>,
  clock: Clock,
  credentials?: Credentials,
  known: readonly string[] = [],
): ConnectClient<FromHolder, ToHolder> {
  // Each connection resolves its name again, because a client may dial seldom, and a peer may have moved.
  const lookup = freshOrLast(clock)
  const connect = connectClientOf(wire, clock, () => tcpConnector({ clock, credentials, lookup }))
  const unresolved = [...known]
  const resolveNext = (): void => {
    const address = unresolved.shift()
    if (address !== undefined) lookup(parseAddress(address).host, () => setTimeout(resolveNext).unref())
  }
  let timer: NodeJS.Timeout | undefined
  return (request) => {
    if (request.role === 'candidate') timer ??= setTimeout(resolveNext, RESOLVE_AFTER_MS).unref()
    return connect(request)
  }
}
