/** The requests of this client as data, and the content of their replies. Paths here include the chroot. */
import { ZooKeeperError, errorName } from './error-codes.ts'
import { JuteWriter } from './jute.ts'
import type { JuteReader } from './jute.ts'
import { readAcl, readStat, writeAcl } from './records.ts'
import type { Acl, Stat } from './records.ts'

export type CreateMode = 'persistent' | 'ephemeral' | 'ephemeral-sequential' | 'container'

interface Create {
  readonly op: 'create'
  readonly path: string
  readonly data: Uint8Array
  readonly acl: readonly Acl[]
  readonly mode: CreateMode
}
interface Delete {
  readonly op: 'delete'
  readonly path: string
  /** The expected version, or -1 for any. */
  readonly version: number
}
interface SetData {
  readonly op: 'setData'
  readonly path: string
  readonly data: Uint8Array
  readonly version: number
}
interface Check {
  readonly op: 'check'
  readonly path: string
  readonly version: number
}

/** The operations that a transaction may contain. */
export type MultiOperation = Create | Delete | SetData | Check

export type Operation =
  | Create
  | Delete
  | { readonly op: 'exists' | 'getData' | 'getChildren'; readonly path: string; readonly watch: boolean }
  /**
   * `getEphemerals` lists this session's znodes whose paths begin with `path`. It needs ZooKeeper 3.6, but no
   * permission.
   */
  | { readonly op: 'getAcl' | 'getEphemerals' | 'sync'; readonly path: string }
  | { readonly op: 'multi'; readonly operations: readonly MultiOperation[] }
  | { readonly op: 'closeSession' }

export interface Created {
  readonly path: string
  readonly stat: Stat
}

/** The content of the reply, by operation. */
export interface Replies {
  readonly create: Created
  readonly delete: undefined
  readonly exists: Stat
  readonly getData: { readonly data: Buffer; readonly stat: Stat }
  readonly getChildren: { readonly children: readonly string[]; readonly stat: Stat }
  readonly getAcl: readonly Acl[]
  readonly getEphemerals: readonly string[]
  readonly sync: undefined
  readonly multi: undefined
  readonly closeSession: undefined
}

export type Reply = Replies[keyof Replies]

const codes = {
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  sync: 9,
  getChildren: 12,
  check: 13,
  multi: 14,
  /** This is `create2`. Unlike `create` (1), it returns the Stat, which contains the czxid. */
  create: 15,
  createContainer: 19,
  auth: 100,
  setWatches: 101,
  getEphemerals: 103,
  closeSession: -11,
} as const

/** Negative ids are reserved by the protocol. */
export const xids = { notification: -1, auth: -4, setWatches: -8 } as const

const createFlags: Readonly<Record<CreateMode, number>> = {
  persistent: 0,
  ephemeral: 1,
  'ephemeral-sequential': 3,
  container: 4,
}

export function encodeOperation(xid: number, operation: Operation): Buffer {
  const writer = new JuteWriter().int(xid).int(codeOf(operation))
  if (operation.op !== 'multi') return written(writer, operation).frame()
  for (const each of operation.operations) written(writer.int(codeOf(each)).bool(false).int(-1), each)
  return writer.int(-1).bool(true).int(-1).frame()
}

export function encodeAuth(scheme: string, credentials: Uint8Array): Buffer {
  return new JuteWriter().int(xids.auth).int(codes.auth).int(0).text(scheme).buffer(credentials).frame()
}

export interface WatchedPaths {
  readonly data: readonly string[]
  readonly exist: readonly string[]
  readonly child: readonly string[]
}

/** Restores watches on a new connection. The server at once reports all changes since `relativeZxid`. */
export function encodeSetWatches(relativeZxid: bigint, paths: WatchedPaths): Buffer {
  const text = (writer: JuteWriter, path: string): void => void writer.text(path)
  return new JuteWriter()
    .int(xids.setWatches)
    .int(codes.setWatches)
    .long(relativeZxid)
    .list(paths.data, text)
    .list(paths.exist, text)
    .list(paths.child, text)
    .frame()
}

function codeOf(operation: Operation | MultiOperation): number {
  if (operation.op === 'create' && operation.mode === 'container') return codes.createContainer
  return codes[operation.op]
}

type PlainOperation = MultiOperation | Exclude<Operation, { readonly op: 'multi' }>

/** Writes the fields that several requests share, in their common order. */
function written(writer: JuteWriter, operation: PlainOperation): JuteWriter {
  if ('path' in operation) writer.text(operation.path)
  if ('data' in operation) writer.buffer(operation.data)
  if ('acl' in operation) writer.list(operation.acl, writeAcl).int(createFlags[operation.mode])
  if ('version' in operation) writer.int(operation.version)
  if ('watch' in operation) writer.bool(operation.watch)
  return writer
}

export interface ReplyHeader {
  readonly xid: number
  /** 0n or less on replies that do not belong to a transaction. */
  readonly zxid: bigint
  readonly error: number
}

export function readReplyHeader(reader: JuteReader): ReplyHeader {
  return { xid: reader.int(), zxid: reader.long(), error: reader.int() }
}

/** Returns the reply's body, or the server's error. @throws PROTOCOL_ERROR */
export function readReply(reader: JuteReader, operation: Operation, error: number): Reply | ZooKeeperError {
  if (error !== 0) return new ZooKeeperError(errorName(error), pathOf(operation))
  switch (operation.op) {
    case 'create':
      return { path: reader.text(), stat: readStat(reader) }
    case 'exists':
      return readStat(reader)
    case 'getData':
      return { data: reader.buffer(), stat: readStat(reader) }
    case 'getChildren':
      return { children: reader.list((each) => each.text()), stat: readStat(reader) }
    case 'getAcl':
      return reader.list(readAcl)
    case 'getEphemerals':
      return reader.list((each) => each.text())
    case 'multi':
      return readMulti(reader, operation.operations)
    case 'delete':
    case 'sync':
    case 'closeSession':
      return undefined
    default:
      return operation satisfies never
  }
}

/**
 * A transaction succeeds or fails as a whole. If it fails, the server returns an error for each operation: 0 for those
 * before the failed one, and RUNTIMEINCONSISTENCY for those after it.
 */
function readMulti(reader: JuteReader, operations: readonly MultiOperation[]): undefined | ZooKeeperError {
  for (const { path } of operations) {
    if (reader.int() !== FAILED) return undefined
    reader.skip(5)
    const name = errorName(reader.int())
    if (name !== 'OK' && name !== 'RUNTIMEINCONSISTENCY') return new ZooKeeperError(name, path)
  }
  return undefined
}

/** The type code of a failed operation's result. */
const FAILED = -1

export function pathOf(operation: Operation): string | undefined {
  if (operation.op === 'multi') return operation.operations[0]?.path
  return operation.op === 'closeSession' ? undefined : operation.path
}
