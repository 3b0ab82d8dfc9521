/** Tells from the server's answers whether a failover can lose writes, and whose clock gives the time. */
import type { View } from '../database/election-table.ts'

interface Id {
  toHexString(): string
}

export interface Hello {
  readonly msg?: string
  readonly setName?: string
  readonly setVersion?: number
  readonly electionId?: Id
  readonly topologyVersion?: { readonly processId: Id }
}

export type Origin = Pick<View, 'identity' | 'clockId'>

/** A forced reconfiguration, which may discard majority writes, raises `setVersion` by at least this much. */
const FORCED_STEP = 10_000

export const isRouter = ({ msg }: Hello): boolean => msg === 'isdbgrid'

/** Services that imitate MongoDB have no `topologyVersion`, and may not keep its promise about majority writes. */
export const isReplicated = (hello: Hello): boolean =>
  hello.topologyVersion !== undefined && (isRouter(hello) || hello.setName !== undefined)

/**
 * Majority writes survive a change of primary, and so does the `uuid` of a collection, while a restored dump gets a new
 * one. Without it, every restart or failover counts as a possible loss.
 */
export function originOf(hello: Hello, uuid: string | undefined): Origin {
  const { topologyVersion, electionId, setVersion = 0 } = hello
  if (isRouter(hello)) return { identity: uuid ?? null, clockId: null }
  if (topologyVersion === undefined) return { identity: null }
  const primary = `${topologyVersion.processId.toHexString()}.${electionId?.toHexString() ?? ''}`
  if (uuid === undefined) return { identity: primary }
  return { identity: `${uuid}.${Math.floor(setVersion / FORCED_STEP)}`, clockId: primary }
}
