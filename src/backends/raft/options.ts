/** Options of Raft that the other embedded engines do not have. */
import type { TuningMode } from '../../cluster/peer/peer-options.ts'
import { EMBEDDED_RULES, type EmbeddedOptions } from '../embedded/options.ts'
import { oneOf, type OptionRules } from '../../contract/option-problems.ts'

export interface RaftOptions extends EmbeddedOptions {
  /**
   * `adaptive`: heartbeats and the wait for a silent Raft leader follow the measured network, so that a peer that died
   * without a word is replaced sooner; never slower than `timing`. Changes no lease, and so no guarantee.
   * @default 'fixed'
   */
  readonly tuning?: TuningMode | undefined
  /** Above this size of the log new campaigns are refused although it is compacted, in bytes. @default 256 MiB */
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
