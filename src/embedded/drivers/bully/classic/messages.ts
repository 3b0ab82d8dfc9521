/**
 * The messages between sessions, peers and observers of a classic bully cluster, and the records of a peer. Epochs in
 * replies are ranks encoded as one number (`advisory-rank.ts`), so that a session need not know its slot.
 */
import { election, id, metadata, session } from '../../../cluster/wire/fields.ts'
import type { EngineMessages } from '../../../cluster/logless/core.ts'
import {
  count,
  duration,
  finite,
  flag,
  list,
  nullable,
  object,
  union,
  type Read,
} from '../../../cluster/wire/shapes.ts'
import type {
  ClassicBody,
  ClassicMessage,
  ClassicRecord,
  Leadership,
  Stamp,
  Candidate,
} from '../../../protocols/bully/classic/types.ts'
import { neededClassicRecords } from '../../../protocols/bully/records.ts'
import { bullyReply, bullyRequest, type BullyReply, type BullyRequest } from '../messages.ts'

const stamp = object<Stamp>({
  incarnation: count,
  at: finite,
  revision: count,
  echo: nullable(object({ incarnation: count, at: finite })),
})
const stand = object<Candidate>({ session, id, priority: finite, leaseMs: duration, metadata })
const reign = object<Leadership>({ epoch: count, slot: count, version: count, stand })

const body = union<ClassicBody, 'type'>('type', {
  claim: { session, id },
  claimed: { session, isFree: flag },
  election: { election, round: count, stand },
  answer: { election, round: count, highest: count, isBetter: flag },
  reign: { revision: count, isChange: flag, election, reign: nullable(reign), heir: nullable(id) },
  reigns: { revision: count, total: count, list: list(object({ election, reign }), 1) },
  beat: { revision: count },
  heard: { of: count, known: count },
  left: { election, session },
})

/** Everything that one write makes durable. */
const write = object({ records: list(object<ClassicRecord>({ election, epoch: count }), 20_000) })

export type ClassicRequest = BullyRequest<ClassicMessage>
export type ClassicWrite = Read<typeof write>

export const classicMessages: EngineMessages<ClassicRequest, BullyReply, ClassicWrite> = {
  engine: 'bully-classic',
  request: bullyRequest(object<ClassicMessage>({ stamp, body })),
  reply: bullyReply,
  record: write,
  compacted: (writes) =>
    neededClassicRecords(writes.flatMap(({ records }) => records)).map((one) => ({ records: [one] })),
  isKeepalive: () => false,
  isObserving: ({ type }) => ['watch', 'unwatch', 'keepalive', 'close'].includes(type),
}
