/** Parses Consul's responses without rounding their 64-bit numbers. */
import { fieldsOf, jsonIn } from '../foreign-data.ts'
import { bigintOf, listOf, malformed, parseExact } from './exact-json.ts'
import { durationMs } from '../../input/duration.ts'
import type { TxnRefusal } from './refusals.ts'

export interface KvEntry {
  readonly key: string
  readonly flags: bigint
  /** The stored value in base64. An entry without a value has an empty one. */
  readonly value64: string
  /** The session that holds the key. */
  readonly session: string | undefined
  readonly modifyIndex: bigint
}

export interface SessionInfo {
  readonly id: string
  readonly name: string
  /** The agent to which the session belongs. */
  readonly agent: string
  readonly ttlMs: number | undefined
  readonly createIndex: bigint
}

/** An operation of a transaction that Consul rejected. */
export interface TxnError {
  /** Its index in the transaction, from 0. */
  readonly at: number
  readonly what: string
}

export type TxnResult =
  /**
   * `index` returns the ModifyIndex of the entry that the last operation wrote. A deletion has none. @throws
   * PROTOCOL_ERROR
   */
  | { readonly is: 'applied'; index(): bigint }
  | { readonly is: 'refused'; readonly why: TxnRefusal; readonly errors: readonly TxnError[] }

export function txnErrorsIn(text: string): readonly TxnError[] {
  return listOf(fieldsOf(parseExact(text))['Errors']).map(({ OpIndex, What }) => ({
    at: typeof OpIndex === 'number' ? OpIndex : 0,
    what: String(What),
  }))
}

export function lastIndexIn(text: string): bigint {
  const result = listOf(fieldsOf(parseExact(text))['Results']).at(-1)
  const index = bigintOf(fieldsOf(result?.['KV'])['ModifyIndex'])
  if (index === undefined) throw malformed('the answer to a transaction has no ModifyIndex')
  return index
}

export function entriesIn(text: string): readonly KvEntry[] {
  return listOf(parseExact(text)).map(({ Key, Flags, Value, Session, ModifyIndex }) => {
    const modifyIndex = bigintOf(ModifyIndex)
    if (modifyIndex === undefined) throw malformed('an entry has no ModifyIndex')
    return {
      key: textOf(Key),
      flags: bigintOf(Flags) ?? 0n,
      value64: textOf(Value),
      session: textOf(Session) || undefined,
      modifyIndex,
    }
  })
}

export function sessionsIn(text: string): readonly SessionInfo[] {
  return listOf(parseExact(text)).map(({ ID, Name, Node: agent, TTL, CreateIndex }) => {
    const createIndex = bigintOf(CreateIndex)
    if (typeof ID !== 'string' || createIndex === undefined)
      throw malformed('a session has no ID or CreateIndex')
    return { id: ID, name: textOf(Name), agent: textOf(agent), ttlMs: durationMs(textOf(TTL)), createIndex }
  })
}

/** Reads the answer of `/v1/agent/self`. @throws PROTOCOL_ERROR */
export function datacenterIn(text: string): string {
  const name = textOf(fieldsOf(fieldsOf(parseExact(text))['Config'])['Datacenter'])
  if (name !== '') return name
  throw malformed('the agent reported no datacenter; set the scope')
}

/** The Raft address of an agent. Undefined if it is not a server. */
export function serverAddressIn(text: string): string | undefined {
  const { Addr, Tags } = fieldsOf(fieldsOf(jsonIn(text))['Member'])
  const [host, { role, port }] = [textOf(Addr), fieldsOf(Tags)]
  return role === 'consul' ? `${host.includes(':') ? `[${host}]` : host}:${textOf(port)}` : undefined
}

/**
 * True if the agent's Serf status is leaving (2) or left (3). Such an agent still serves HTTP for a few
 * seconds.
 */
export function isLeavingIn(text: string): boolean {
  const { Status: status } = fieldsOf(fieldsOf(jsonIn(text))['Member'])
  return status === 2 || status === 3
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : ''
}
