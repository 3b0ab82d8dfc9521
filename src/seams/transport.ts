/** Messages between peers, and with clients. They may be lost with a connection. Within one lane they stay in order. */

import type { Role } from './connector.ts'
import type { FailureKind } from '../errors/kinds.ts'

/** `urgent`: votes, heartbeats, keepalives. `bulk`: log entries. Bulk never delays urgent. */
export type Lane = 'urgent' | 'bulk'

/** One connection of a client, as the peer that accepted it knows it. */
export type ClientId = number

export interface TransportEvents<PeerMessage, FromClient> {
  /** The link to `peer` works. `incarnation` grows with each start of that peer. */
  peerUp(peer: string, incarnation: number): void
  /** The link to `peer` broke. The peer may be alive. */
  peerDown(peer: string, reason: string): void
  /** The link broke, and the peer's host refused to connect again at once: evidence of death. */
  peerRefused(peer: string): void
  peerMessage(from: string, message: PeerMessage): void
  clientMessage(client: ClientId, message: FromClient): void
  clientGone(client: ClientId): void
}

export interface Transport<PeerMessage, FromClient, ToClient> {
  /** Listens and starts to dial the peers. @throws ADDRESS_IN_USE, INSECURE_LISTENER */
  start(events: TransportEvents<PeerMessage, FromClient>): Promise<void>
  /** The message is dropped while the link is down or its queue is full. */
  send(to: string, message: PeerMessage, lane: Lane): void
  sendToClient(client: ClientId, message: ToClient): void
  /** Why a peer is not connected, for `status` and the no-quorum line; undefined while it is. */
  problem(peer: string): string | undefined
  /** The kind of `problem`. */
  problemKind?(peer: string): FailureKind | undefined
  /** Whether the peer has a connection on which it sends to this one. @default true */
  receivesFrom?(peer: string): boolean
  /** Other peers are the members: connects to the new ones, and refuses those that are gone. */
  followPeers?(): void
  /** Ends the connections of all clients. They go on at the next peer. */
  disconnectClients?(): void
  /** The handshake of this peer has changed, so it connects to every peer again. */
  reconnect?(): void
  /** Ends every connection and the listener. Idempotent. */
  close(): Promise<void>
}

/** The messages that a client gets from its peer. */
export interface ClientEvents<ToClient> {
  message(message: ToClient): void
  /** Once, unless the client closed the connection itself. Nothing is called after it. */
  closed(reason: string): void
}

/** A client's end of its connection to one peer. */
export interface ClientConnection<FromClient> {
  /** The peer that answered. */
  readonly peer: string
  readonly cluster: string
  /** The peers of today, id → address. Absent: those that the client was started with. */
  readonly peers?: Readonly<Record<string, string>> | undefined
  /** The message is lost if the connection breaks. @throws LIMIT_EXCEEDED for more than fits a frame */
  send(message: FromClient): void
  /** Idempotent; no event afterwards. */
  close(): void
}

export interface ConnectRequest<ToClient> {
  readonly address: string
  /** Refused by a peer of another cluster; undefined = any. */
  readonly cluster?: string | undefined
  /** The role that the client needs. @default 'observer' */
  readonly role?: Role | undefined
  readonly events: ClientEvents<ToClient>
  readonly signal?: AbortSignal | undefined
  /** `patient`: the client has no other peer to try. `hurried`: it has enough others, and its lease runs out. */
  readonly pace?: 'patient' | 'hurried' | undefined
  /** Called with true while the attempt waits for the DNS server, and then with false. */
  resolving?(isResolving: boolean): void
}

/** @throws CANCELLED, BACKEND_UNAVAILABLE (nobody answers), CLUSTER_MISMATCH, PROTOCOL_ERROR, LIMIT_EXCEEDED */
export type ConnectClient<FromClient, ToClient> = (
  request: ConnectRequest<ToClient>,
) => Promise<ClientConnection<FromClient>>
