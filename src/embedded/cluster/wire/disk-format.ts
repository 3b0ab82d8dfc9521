/**
 * The records that a peer keeps on its disk, and the commands of Raft's log, which `messages.ts` carries too. Types and
 * checks are derived from these tables. A message only has to suit the releases that run beside this one, but every
 * later release has to open these records.
 */
import type { Entry, LogBase, LoggedMembers, Roster } from '../../protocols/raft/types.ts'
import type {
  ElectionSnapshot,
  RegistrySnapshot,
  SessionSnapshot,
} from '../../protocols/registry/snapshot.ts'
import type { Command, FreedReason, RequestResult, SessionRequest } from '../../protocols/registry/types.ts'
import { election, exclusivity, host, id, MANY, metadata, peers, prose, session, token } from './fields.ts'
import type { ClusterGeneration } from './generation.ts'
import {
  count,
  duration,
  finite,
  flag,
  jsonRecord,
  list,
  nullable,
  object,
  oneOf,
  optional,
  text,
  textRecord,
  union,
  type Fields,
  type Read,
} from './shapes.ts'

/** The limit for the lists in a whole registry. Its own limits are in `embedded/protocols/registry/state.ts`. */
const ALL = 1_000_000

// ---- the entries of Raft's log ----------------------------------------------------------------------------------------

const requests = list(
  union<SessionRequest, 'type'>('type', {
    campaign: { election, exclusivity, priority: finite, metadata },
    leave: { election },
    release: { election, token },
    'check-transfer': { election, token, to: id },
    transfer: { election, token, to: id },
    proclaim: { election, token, metadata },
    'turn-away': { election, code: oneOf('LIMIT_EXCEEDED'), message: prose },
  }),
  MANY,
)

export const results = list(
  union<RequestResult, 'is'>('is', {
    queued: {},
    done: {},
    'was-not-holder': {},
    refused: {
      code: oneOf('INVALID_OPTIONS', 'DUPLICATE_ID', 'LIMIT_EXCEEDED', 'CLOSED'),
      message: prose,
      expected: optional(prose),
    },
    'no-such-candidate': {},
  }),
  MANY,
)

export const freedReason = oneOf<FreedReason>('released', 'transferred', 'expired', 'suspected', 'closed')

export const openFields = { session, id, leaseMs: duration, heartbeatMs: optional(duration), host }
export const epochFields = { session, epoch: count }
export const batchFields = { session, number: count, requests }

export const addresses = textRecord(32_768)
export const settingsFields = {
  storageId: id,
  hasDisk: flag,
  expect: count,
  leaseMs: duration,
  isStopping: flag,
}
const roster = object<Roster>({
  replicas: list(object({ id, address: text(512), ...settingsFields }), 63),
  handover: optional(object({ id, voters: peers })),
})
export const members = {
  voters: peers,
  outgoing: optional(peers),
  disks: optional(textRecord(16_384)),
  wanted: optional(addresses),
  list: optional(peers),
  roster: optional(roster),
}
/** The position of an entry in the log. */
export const place = { index: count, term: count }
export const loggedMembers = optional(
  object<LoggedMembers>({ ...place, ...members, learners: peers, since: object<LogBase>(place) }),
)

export const command = union<Command, 'type'>('type', {
  open: openFields,
  reopen: epochFields,
  batch: batchFields,
  grant: { grants: list(object({ election, session }), MANY) },
  expire: epochFields,
  suspect: epochFields,
  close: { session },
  members: { ...members, learners: optional(peers) },
})

export const entries = list(
  object<Entry<Command>>({ index: count, term: count, data: nullable(command) }),
  MANY,
)

// ---- the records ------------------------------------------------------------------------------------------------------

export const generationFields = {
  id: text(128),
  tokenFloor: count,
  members: textRecord(16_384),
} satisfies Fields<ClusterGeneration>

export const registrySnapshot = object<RegistrySnapshot>({
  sessions: list(
    object<SessionSnapshot>({
      key: session,
      id,
      leaseMs: duration,
      heartbeatMs: optional(duration),
      host,
      epoch: count,
      number: count,
      results,
      supersededBy: nullable(session),
      holds: list(election, ALL),
      waits: list(election, ALL),
    }),
    ALL,
  ),
  elections: list(
    object<ElectionSnapshot>({
      name: election,
      exclusivity,
      preferred: nullable(session),
      lastReason: nullable(freedReason),
      sinceIndex: count,
      holder: nullable(object({ session, metadata, index: count })),
      queue: list(object({ session, priority: finite, metadata, index: count }), ALL),
    }),
    ALL,
  ),
  vacant: list(election, ALL),
})

/** One process of a peer, as other peers remember it. */
const peerFields = { peer: id, storageId: id, incarnation: count, run: id }

export const logRecord = union('type', {
  /** The first record of every directory. Versions that predate generations did not write `blank`. */
  identity: { cluster: text(253), peer: id, storageId: id, blank: optional(flag) },
  /** A `ClusterGeneration`, written before this peer takes part in it. */
  founding: { ...generationFields, replaces: optional(flag) },
  /** Written by `open`, before this peer answers any request. */
  incarnation: { incarnation: count, run: id },
  'hard-state': { term: count, votedFor: nullable(id) },
  /** Replaces all entries from its first index on. */
  entries: { entries },
  /** Replaces all entries up to its index. The entries after it follow. */
  snapshot: { ...place, members: loggedMembers, state: registrySnapshot },
  withdrawal: epochFields,
  /** A record of Paxos or bully, which the engine validates itself. */
  engine: { engine: oneOf('paxos', 'bully', 'bully-classic'), record: jsonRecord(8, MANY) },
  /** The last accepted identity of another peer. An older one is rejected. */
  peer: peerFields,
})

export type LogRecord = Read<typeof logRecord>
const peerRecord = object(peerFields)
export type PeerRecord = Read<typeof peerRecord>
