/** What differs between the viewers of one overview. */
import type { Actions } from '../actions/actions.ts'
import type { Probes } from '../overview.ts'

export interface View {
  readonly query: URLSearchParams
  readonly heading: string
  /** Absent for a viewer who may only read. */
  readonly actions?: Pick<Actions, 'covers' | 'handover'> | undefined
  readonly nonce?: string | null | undefined
  /** Only the commands of the CLI have this and the probes. */
  readonly store?: NamedStore | undefined
  readonly probes?: Probes
  /** The `prefix` of a mounted page's database, which commands need too. */
  readonly prefix?: string | undefined
}

export interface NamedStore {
  /** Such as `postgres://app:***@db/shop, prefix shop`. */
  readonly name: string
  /** The flags that make a command act on this store. */
  readonly flags: readonly string[]
  /** The folder in which a command has to run, because the URL is not in its flags and has a relative path. */
  readonly folder?: string
}
