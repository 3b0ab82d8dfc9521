/** The messages of an engine over the transport: between peers, and with sessions and observers in other processes. */
import type { Role } from '../../../seams/connector.ts'
import { holderMessages, peerMessages, gatewayMessages, type Codec } from './codec.ts'
import { isReading } from './memos.ts'
import type { HolderMessage, PeerMessage, GatewayMessage } from './messages.ts'

export interface Wire<ToPeer, FromHolder, ToHolder> {
  /** Named in the handshake: peers of different engines refuse each other. */
  readonly engine: 'raft' | 'paxos' | 'bully' | 'bully-classic'
  readonly peers: Codec<ToPeer>
  readonly fromHolders: Codec<FromHolder>
  readonly toHolders: Codec<ToHolder>
  /** Returns a key if a newer message with that key may replace this one in the queue, and undefined otherwise. */
  supersedes(message: ToPeer): string | undefined
  /** The role that a client needs to send this message. */
  roleFor(message: FromHolder): Role
}

export const raftWire: Wire<PeerMessage, HolderMessage, GatewayMessage> = {
  engine: 'raft',
  peers: peerMessages,
  fromHolders: holderMessages,
  toHolders: gatewayMessages,
  supersedes(message) {
    // Votes and entries have no key, so none of them is replaced.
    if (message.kind === 'raft') {
      const { type } = message.message
      return type === 'heartbeat' || type === 'heartbeat-reply' ? type : undefined
    }
    if (message.kind !== 'support') return undefined
    const { type, session } = message.message
    return type === 'keepalive' || type === 'keepalive-ack' ? `${type} ${session}` : undefined
  },
  roleFor(message) {
    const { type } = message
    if (type === 'operator-asks' || type === 'change-members') return 'operator'
    return type === 'observe' || type === 'unobserve' || isReading(message) ? 'observer' : 'candidate'
  },
}
