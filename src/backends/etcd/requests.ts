/** The few transactions that an election needs. Each of them is safe to repeat. */
import type { MessageInitShape } from '@bufbuild/protobuf'
import { rangeEnd } from '../../clients/etcd/layout.ts'
import type { CallContext } from './cluster.ts'
import type { EtcdApi } from './grpc.ts'
import { bytes, text } from './key-value.ts'
import type { KeyValue, RequestOpSchema, TxnResponse } from './rpc.generated.ts'
import type { WatchTarget } from './watch-hub.ts'
import { failureOf, isFull } from './failures.ts'

type Op = MessageInitShape<typeof RequestOpSchema>
type Ask<T> = (api: EtcdApi, context: CallContext) => Promise<T>

const ASCENDING = 1
const BY_CREATE_REVISION = 2
/** The field that a comparison reads. */
const CREATE_REVISION = 1
const MOD_REVISION = 2

/** All or some keys of an election, the oldest first. */
export interface Queue {
  /** The revision of the store when the keys were read. */
  readonly at: bigint
  readonly all: readonly KeyValue[]
}

export interface Joined extends Queue {
  /** The key, if it already existed. Undefined if this request created it. */
  readonly found: KeyValue | undefined
}

/** Adds this candidate's key to the queue, unless it exists. */
export function join(prefix: string, key: string, value: Uint8Array, lease: bigint): Ask<Joined> {
  const queue: Op = { request: { case: 'range', value: rangeOf({ key: prefix, isPrefix: true }) } }
  return async ({ kv }, context) => {
    const reply = await kv.txn(
      {
        compare: [isAt(key, 'createRevision', 0n)],
        success: [put(key, value, lease), queue],
        failure: [get(key), queue],
      },
      context,
    )
    const found = reply.succeeded ? undefined : keysIn(reply, 0)[0]
    return { found, at: reply.header?.revision ?? 0n, all: keysIn(reply, 1) }
  }
}

/**
 * Removes the key, and resolves with true if it belonged to this candidacy. If the revision is unknown because the
 * write was never answered, it is looked up first. An unconditional removal that a paused server executes late could
 * hit the key of a later candidacy.
 *
 * `next` is the successor's key, which the same transaction touches. It keeps its value and lease, but its new mod
 * revision tells the successor that the leader has resigned.
 */
export function withdraw(key: string, revision: bigint | undefined, next?: KeyValue): Ask<boolean> {
  const remove: Op = { request: { case: 'deleteRange', value: { key: bytes(key) } } }
  return async ({ kv }, context) => {
    const found = revision ?? (await kv.range({ key: bytes(key) }, context)).kvs[0]?.createRevision
    if (found === undefined) return false
    const compare = [isAt(key, 'createRevision', found)]
    if (next !== undefined) {
      const touch: Op = {
        request: { case: 'put', value: { key: next.key, ignoreValue: true, ignoreLease: true } },
      }
      const isThere = isAt(text(next.key), 'createRevision', next.createRevision)
      try {
        const reply = await kv.txn({ compare: [...compare, isThere], success: [remove, touch] }, context)
        if (reply.succeeded) return true
      } catch (error) {
        // A full store rejects the touch but still allows a delete, so fall through.
        if (!isFull(failureOf(error))) throw error
      }
    }
    const reply = await kv.txn({ compare, success: [remove] }, context)
    const [removed] = reply.responses
    return reply.succeeded && removed?.response.case === 'deleteRange' && removed.response.value.deleted > 0n
  }
}

/** The result of writing a new value. `at` is the key's mod revision. */
export type Replaced =
  | { readonly is: 'done'; readonly at: bigint }
  /** Another value was written meanwhile. */
  | { readonly is: 'changed'; readonly at: bigint }
  /** The key does not belong to this candidacy any more. */
  | { readonly is: 'gone' }

/**
 * Writes only if the key has not changed since `at`. Otherwise an abandoned attempt that is carried out late could
 * replace a newer value.
 */
export function replaceValue(
  key: string,
  { revision, at }: { readonly revision: bigint; readonly at: bigint },
  value: Uint8Array,
  lease: bigint,
): Ask<Replaced> {
  return async ({ kv }, context) => {
    const compare = [isAt(key, 'createRevision', revision), isAt(key, 'modRevision', at)]
    const reply = await kv.txn({ compare, success: [put(key, value, lease)], failure: [get(key)] }, context)
    if (reply.succeeded) return { is: 'done', at: reply.header?.revision ?? at }
    const [found] = keysIn(reply, 0)
    if (found?.createRevision !== revision) return { is: 'gone' }
    const isThere = Buffer.from(found.value).equals(value) && found.lease === lease
    return { is: isThere ? 'done' : 'changed', at: found.modRevision }
  }
}

/** Writes the key only if its mod revision is still `at`. Pass 0n for a key that must not exist. */
export function putIfUnchanged(key: string, at: bigint, value: string): Ask<boolean> {
  const compare = [isAt(key, 'modRevision', at)]
  return async ({ kv }, context) =>
    (await kv.txn({ compare, success: [put(key, bytes(value), 0n)] }, context)).succeeded
}

export function queueOf(target: WatchTarget): Ask<Queue> {
  return async ({ kv }, context) => {
    const { header, kvs } = await kv.range(rangeOf(target), context)
    return { at: header?.revision ?? 0n, all: kvs }
  }
}

function rangeOf({ key, isPrefix }: WatchTarget) {
  const end = isPrefix ? { rangeEnd: bytes(rangeEnd(key)) } : {}
  return { key: bytes(key), ...end, sortOrder: ASCENDING, sortTarget: BY_CREATE_REVISION }
}

function get(key: string): Op {
  return { request: { case: 'range', value: { key: bytes(key) } } }
}

function put(key: string, value: Uint8Array, lease: bigint): Op {
  return { request: { case: 'put', value: { key: bytes(key), value, lease } } }
}

/** A key that does not exist has the create revision 0. */
function isAt(key: string, is: 'createRevision' | 'modRevision', value: bigint) {
  const target = is === 'createRevision' ? CREATE_REVISION : MOD_REVISION
  return { result: 0, target, key: bytes(key), targetUnion: { case: is, value } }
}

function keysIn(reply: TxnResponse, index: number): readonly KeyValue[] {
  const { case: is, value } = reply.responses[index]?.response ?? { case: undefined, value: undefined }
  return is === 'range' ? value.kvs : []
}
