/**
 * The messages between Raft peers that release 0.1.0 knows (`src/cluster/wire/codec.ts` of commit f537ad8). Its codecs drop
 * unknown fields, and reject unknown kinds of messages and commands. These tables never change.
 */
import type { Command } from '../../src/embedded/protocols/registry/types.ts'
import type { AnyPeerMessage } from '../history/history.ts'
import { nameOf, type MessageName } from '../invariants/invariant.ts'

const fieldsOf: { readonly [Name in MessageName]?: readonly string[] } = {
  'pre-vote': ['term', 'lastIndex', 'lastTerm'],
  'pre-vote-reply': ['term', 'granted'],
  vote: ['term', 'lastIndex', 'lastTerm', 'transfer'],
  'vote-reply': ['term', 'granted'],
  append: ['term', 'previousIndex', 'previousTerm', 'entries', 'commit'],
  'append-reply': ['term', 'accepted', 'matchIndex'],
  heartbeat: ['term', 'commit', 'round', 'successors', 'pulse'],
  'heartbeat-reply': ['term', 'round', 'lastIndex'],
  'timeout-now': ['term'],
  keepalive: ['session', 'epoch', 'sequence', 'patient'],
  'keepalive-ack': ['session', 'epoch', 'sequence', 'voter', 'voterIncarnation'],
  'keepalive-refusal': ['session', 'epoch', 'voter', 'reason'],
  'withdraw-request': ['session', 'epoch'],
  'withdraw-answer': ['session', 'epoch', 'voter'],
  propose: ['proposal'],
  'turned-away': ['session', 'error'],
  'read-index': ['id'],
  'read-index-reply': ['id', 'index'],
  'operator-asks': ['id', 'request'],
  'holder-answers': ['id', 'answer'],
}

const commands: readonly Command['type'][] = [
  'open',
  'reopen',
  'batch',
  'grant',
  'expire',
  'suspect',
  'close',
]

/** The part of the message that 0.1.0 rejects; undefined if it reads the message. */
export function unreadablePart(message: AnyPeerMessage): string | undefined {
  const name = nameOf(message)
  if (fieldsOf[name] === undefined) return `the message '${name}'`
  if (message.kind !== 'raft' || message.message.type !== 'append') return undefined
  const entry = message.message.entries.find(({ data }) => data !== null && !commands.includes(data.type))
  return entry && `the command '${entry.data?.type}' at index ${entry.index}`
}

/** An unknown kind of message stays as it is, so that `older-peers-can-read` reports it. */
export function withoutNewerFields<Message extends AnyPeerMessage>(message: Message): Message {
  const fields = fieldsOf[nameOf(message)]
  if (fields === undefined) return message
  const known = (tag: string, all: object): object =>
    Object.fromEntries(Object.entries(all).filter(([key]) => key === tag || fields.includes(key)))
  const { kind } = message
  const older =
    'message' in message ? { kind, message: known('type', message.message) } : known('kind', message)
  return older as Message
}
