import { checkLease } from '../../contract/backend.ts'
import type { Backend, BackendCapabilities } from '../../contract/backend.ts'
import { memoIn } from '../../contract/memo.ts'
import { anything, checkOptions } from '../../contract/option-problems.ts'
import type { OptionRules } from '../../contract/option-problems.ts'
import { defineStore } from '../define-store.ts'
import { guardingOneRecord } from './one-record.ts'
import { RecordSessions } from './record-sessions.ts'
import { Sightings } from './sightings.ts'
import { StoredRecords } from './stored-records.ts'
import type { RecordStore } from './stored-records.ts'
import { COMMON_RULES, type CommonOptions } from '../../contract/common-options.ts'
import { backendOptions, storeTiming } from '../common-options.ts'

export interface RecordStoreOptions extends CommonOptions {
  /** The lease duration in ms, at least 1000. A leader writes its record three times per lease. @default 10000 */
  readonly leaseMs?: number | undefined
  /**
   * How often a waiting candidate and an observer read the record, in ms.
   * @default a third of the lease; the whole lease if the store has a watch
   */
  readonly pollMs?: number | undefined
}

export const recordStoreCapabilities: BackendCapabilities = {
  guarantee: 'linearizable',
  exclusivity: ['time'],
  tokenSource: "the winner's clock in microseconds, or the last token plus one",
  expiry: 'observed',
  order: 'race',
  transfer: 'hint',
  proclaim: true,
  earlyLoss: ['operator'],
  limits: { minLeaseMs: 1000, nameBytes: 253, metadataBytes: 4096, nestedNames: true },
}

const BID_MS = 250

const RULES: OptionRules<RecordStoreOptions> = {
  leaseMs: anything,
  pollMs: anything,
  ...COMMON_RULES,
}

/**
 * Creates a backend from any store with compare-and-swap. Each election is stored as one string, and Mandate handles
 * leases, tokens, timeouts and lost replies.
 *
 * If a record is deleted by hand, a candidate that has not read it can win while the previous leader is still active.
 * @throws INVALID_OPTIONS
 */
export function defineRecordStore<Version extends string | number>(
  store: RecordStore<Version>,
  options: RecordStoreOptions = {},
): Backend {
  checkOptions(options, RULES, (add) => {
    for (const method of ['read', 'write'] as const)
      if (typeof store?.[method] !== 'function') add(`store.${method}`, undefined, 'a function')
  })
  const { leaseMs = 10_000 } = options
  const timing = storeTiming(options, leaseMs)
  checkLease(leaseMs, recordStoreCapabilities, timing)
  const { pollMs = store.watch === undefined ? leaseMs / 3 : leaseMs } = options
  // A poll may come a fifth later than planned, and is followed by a write.
  const reactionMs = store.watch === undefined ? 1.2 * pollMs + BID_MS : BID_MS
  const sightings = new Sightings<string>()
  return defineStore(
    (env) => {
      const sessions = new RecordSessions(new StoredRecords(store, env), env, { timing, pollMs }, sightings)
      return {
        capabilities: { ...recordStoreCapabilities, reactionMs },
        scope: () => Promise.resolve(store.scope),
        open: (request) =>
          Promise.resolve(guardingOneRecord(sessions.open(request), store, env.clock, leaseMs)),
        observe: (election, on) => sessions.observe(election, on),
        memo: memoIn<Version>((election, signal) => {
          const name = `${election}.memo`
          return {
            read: async () => {
              const found = await store.read(name, { signal })
              return found ? { value: found.text, version: found.version } : undefined
            },
            replace: async (version, text) =>
              void (await store.write(name, text, version ?? null, { signal })),
          }
        }),
        close: () => sessions.close(),
      }
    },
    backendOptions(options, timing),
  )
}
