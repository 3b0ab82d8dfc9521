/** Options of Raft that the other embedded engines do not have. */
import type { TuningMode } from '../../cluster/peer/peer-options.ts'
import { EMBEDDED_RULES, type EmbeddedOptions } from '../embedded/options.ts'
import { oneOf, type OptionRules } from '../../../contract/option-problems.ts'

export interface RaftOptions extends EmbeddedOptions {
  /**
   * With `adaptive`, heartbeats and the election timeout follow the measured network, so that an unresponsive Raft
   * leader is replaced sooner. It is never slower than `timing`, and does not affect leases or guarantees.
   * @default 'fixed'
   */
  readonly tuning?: TuningMode | undefined
  /** The log size in bytes above which new campaigns are rejected, if compaction cannot shrink it. @default 256 MiB */
  readonly logBytesMax?: number | undefined
}

export const RAFT_RULES: OptionRules<RaftOptions> = {
  ...EMBEDDED_RULES,
  tuning: oneOf('fixed', 'adaptive'),
  logBytesMax: [
    (value: unknown) => Number.isSafeInteger(value) && (value as number) > 0,
    'a whole number of bytes above 0',
  ],
}
