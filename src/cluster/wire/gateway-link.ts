/**
 * The connection of a session or observer to a peer: in this process, or over TCP. Over TCP it changes to another peer
 * if one is lost.
 */
import type { MandateError } from '../../errors.ts'
import type { SessionHost } from '../../registry/types.ts'
import type { HolderMessage, GatewayMessage } from './messages.ts'
import type { FailureKind } from '../../errors/kinds.ts'

export interface GatewayLinkEvents<ToHolder = GatewayMessage> {
  /** Whether the link waits for the DNS server. */
  resolving?(isResolving: boolean): void
  /**
   * The link is connected, for the first time or again. Every session must attach again. Never called inside `connect`.
   */
  up(): void
  /** The connection is lost, or none of the peers could be reached. */
  down(reason: string, kind?: FailureKind): void
  message(message: ToHolder): void
  /** Called at least once a heartbeat if the link `beats`, when the peer of this process sends messages anyway. */
  beat?(): void
  /**
   * The peer in this process has lost all leaderships. If it stopped by itself, no event follows. With the code
   * BACKEND_UNAVAILABLE its cluster starts over, and `up` follows. With FORBIDDEN, the peers deny this client its role.
   */
  gone(error: MandateError): void
}

export interface GatewayLink<FromHolder = HolderMessage> {
  /** The peer in the process of this session; null for a client. */
  readonly host: SessionHost | null
  /** True if the link calls `beat`, so that periodic work needs no timer of its own. */
  readonly beats: boolean
  /** The message is lost while the link is down. */
  send(message: FromHolder): void
  /** The peer answers, but its cluster does not. Tries another peer, or the only one if it stays silent. */
  change(reason: string): void
  /** The cluster has answered through this peer, so the next reader may begin there. */
  served?(): void
  /** No event follows. Idempotent. */
  close(): void
}

export type ConnectGateway<FromHolder = HolderMessage, ToHolder = GatewayMessage> = (
  events: GatewayLinkEvents<ToHolder>,
) => GatewayLink<FromHolder>
