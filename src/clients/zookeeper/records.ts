/** The records that several messages of the protocol contain (`zookeeper.jute`). */
import { JuteReader, JuteWriter } from './jute.ts'

export interface Stat {
  /** The zxid of the write that created the znode: epoch << 32 | counter. Never changes. */
  readonly czxid: bigint
  /** The version of the data. */
  readonly version: number
  /** False for a znode that outlives the session that created it. */
  readonly isEphemeral: boolean
}

export function readStat(reader: JuteReader): Stat {
  const czxid = reader.long()
  // mzxid, ctime, mtime
  reader.skip(24)
  const version = reader.int()
  // cversion, aversion
  reader.skip(8)
  const owner = reader.long()
  // dataLength, numChildren, pzxid
  reader.skip(16)
  return { czxid, version, isEphemeral: owner !== 0n }
}

/** `perms` is a bit mask of read (1), write (2), create (4), delete (8) and admin (16). */
export interface Acl {
  readonly perms: number
  readonly scheme: string
  readonly id: string
}

export function writeAcl(writer: JuteWriter, acl: Acl): void {
  writer.int(acl.perms).text(acl.scheme).text(acl.id)
}

export function readAcl(reader: JuteReader): Acl {
  return { perms: reader.int(), scheme: reader.text(), id: reader.text() }
}

export interface ConnectRequest {
  /** The session to resume, or 0n for a new one. */
  readonly sessionId: bigint
  readonly password: Uint8Array
  readonly timeoutMs: number
  /**
   * A server whose data is older than this zxid refuses the connection, so a client never sees older state.
   */
  readonly lastZxidSeen: bigint
}

export const noPassword: Uint8Array = Buffer.alloc(16)

/** The first frame of a connection; it has no header. */
export function encodeConnect(request: ConnectRequest): Buffer {
  return new JuteWriter()
    .int(0)
    .long(request.lastZxidSeen)
    .int(request.timeoutMs)
    .long(request.sessionId)
    .buffer(request.password)
    .bool(false)
    .frame()
}

export interface ConnectReply {
  /** The timeout that the server grants, within its own limits; 0 or less: the session has expired. */
  readonly timeoutMs: number
  readonly sessionId: bigint
  readonly password: Uint8Array
}

export function decodeConnect(frame: Buffer): ConnectReply {
  const reader = new JuteReader(frame)
  reader.int()
  // Servers before 3.4 end their reply here. Later ones add a read-only flag, which we can ignore because the
  // request excludes read-only servers.
  return { timeoutMs: reader.int(), sessionId: reader.long(), password: reader.buffer() }
}

/** The event that a watch reports. */
export type WatchEventType = 'created' | 'deleted' | 'changed' | 'children' | 'none'

export interface WatchEvent {
  readonly type: WatchEventType
  readonly path: string
}

const eventTypes: ReadonlyMap<number, WatchEventType> = new Map([
  [1, 'created'],
  [2, 'deleted'],
  [3, 'changed'],
  [4, 'children'],
])

export function readWatchEvent(reader: JuteReader): WatchEvent {
  const type = reader.int()
  reader.int()
  return { type: eventTypes.get(type) ?? 'none', path: reader.text() }
}
