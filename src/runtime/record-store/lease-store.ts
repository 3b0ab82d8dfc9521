/** One record with conditional writes, as in Kubernetes or SQL. The state machine in `lease/` makes elections of it. */
import type { LeaseRecord, LeaseWrite } from '../../lease/record.ts'

export type { LeaseRecord, LeaseWrite }

/** One version of a record. `token` belongs to the write that raised `transitions` last; 0n: there is no record. */
export interface LeaseSeen<Version> {
  readonly record: LeaseRecord | null
  readonly version: Version
  readonly token: bigint
}

export interface LeaseStore<Version> {
  readonly scope: string
  /** Linearizable. */
  read(name: string, o: { readonly signal: AbortSignal }): Promise<LeaseSeen<Version>>
  /** The `token` of a write that took effect is greater than that of every earlier one. */
  write(
    name: string,
    next: LeaseRecord,
    expect: Version,
    o: { readonly signal: AbortSignal },
  ): Promise<LeaseWrite<Version>>
  /**
   * Calling `changed` suggests to read again. With `seen`, which must be newer than every answer so far, no read is
   * needed. Rejects when the watch ends, and soon after `o.signal` aborts, because `close` waits for it.
   */
  watch?(
    name: string,
    from: Version,
    changed: (seen?: LeaseSeen<Version>) => void,
    o: { readonly signal: AbortSignal },
  ): Promise<never>
}
