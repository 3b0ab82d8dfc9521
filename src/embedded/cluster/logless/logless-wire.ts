/** Builds the message codecs for the engines without a replicated log, Paxos and bully (`core.ts`). */
import { jsonCodec } from '../wire/codec.ts'
import { election, host, id, memoField, session } from '../wire/fields.ts'
import { handoverFromPeer, handoverOfPeers, handoverToPeer } from '../wire/handover-router.ts'
import { isReading } from '../wire/memos.ts'
import { errorReply, peerStatus } from '../wire/messages.ts'
import { count, flag, list, nullable, optional, union } from '../wire/shapes.ts'
import type { Wire } from '../wire/wire.ts'
import {
  carriedAtOnce,
  type AnswerMessage,
  type RequestMessage,
  type CarriedMessage,
  type EngineName,
  type EngineMessages,
} from './core.ts'

export interface EngineWire<Request, Reply> extends Wire<
  CarriedMessage<Request, Reply>,
  RequestMessage<Request>,
  AnswerMessage<Reply>
> {
  readonly engine: EngineName
}

export function engineWire<Request, Reply, Record>(
  messages: EngineMessages<Request, Reply, Record>,
): EngineWire<Request, Reply> {
  const requests = list(messages.request, carriedAtOnce)
  const replies = list(messages.reply, carriedAtOnce)
  return {
    engine: messages.engine,
    peers: jsonCodec(
      'PeerMessage',
      union<CarriedMessage<Request, Reply>, 'kind'>('kind', {
        ask: { session, host, requests },
        answer: { session, replies },
        ...handoverOfPeers,
      }),
    ),
    fromHolders: jsonCodec(
      'AskMessage',
      union<RequestMessage<Request>, 'type'>('type', {
        ask: { session, to: nullable(id), requests, isNew: optional(flag) },
        status: { id: count, election: nullable(election), memo: optional(memoField) },
        ...handoverToPeer,
      }),
    ),
    toHolders: jsonCodec(
      'AnswerMessage',
      union<AnswerMessage<Reply>, 'type'>('type', {
        answer: { session, from: id, replies },
        status: { id: count, status: peerStatus, memo: optional(memoField) },
        ...handoverFromPeer,
        error: { error: errorReply },
      }),
    ),
    supersedes(message) {
      if (message.kind !== 'ask') return undefined
      const [only, ...others] = message.requests
      if (only === undefined || others.length > 0 || !messages.isKeepalive(only)) return undefined
      return `keepalive ${message.session}`
    },
    roleFor(message) {
      if (message.type === 'operator-asks') return 'operator'
      const isObserving =
        isReading(message) || (message.type === 'ask' && message.requests.every(messages.isObserving))
      return isObserving ? 'observer' : 'candidate'
    },
  }
}
