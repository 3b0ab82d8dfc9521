/**
 * Elections between the processes of one machine: a folder, and no server.
 *
 * @module
 */
import { isAbsolute } from 'node:path'
import type { Backend } from '../contract/backend.ts'
import { MandateError } from '../errors.ts'
import { LocalDriver, localCapabilities } from './local/driver.ts'
import { fileRecords } from './local/file-records.ts'
import { defineRecordStore, recordStoreCapabilities } from '../runtime/record-store/define-record-store.ts'
import { hasLineEnd, checkOptions, isWithin } from '../contract/option-problems.ts'
import type { OptionRules } from '../contract/option-problems.ts'
import { defineStore } from '../runtime/define-store.ts'
import { oddPath } from '../input/suspicious-names.ts'
import { warningOnce } from '../runtime/option-warnings.ts'
import { COMMON_RULES, type CommonOptions } from '../contract/common-options.ts'
import { backendOptions, storeTiming } from '../runtime/common-options.ts'

export type { Backend } from '../contract/backend.ts'

export interface LocalOptions extends CommonOptions {
  /**
   * A path that is the same for all candidates, such as `/run/billing`. It must be on a local disk or in memory. The
   * folder is created if it is missing.
   */
  readonly folder: string
  /**
   * The lease duration in ms, from 100 ms to 1 h. A leader that was paused for this long steps down when it resumes. On
   * Linux it keeps the election until then; on other systems it is replaced after this time, or after 1 s if that is
   * longer.
   * @default 10000
   */
  readonly leaseMs?: number | undefined
}

const LEASE_MAX_MS = 3_600_000
const LEASE_DEFAULT_MS = 10_000
/** The path of a Unix socket may have 107 bytes, of which the part below the folder takes 34. */
const FOLDER_BYTES_MAX = 73
/** How often a waiting candidate reads the lease record, outside Linux. */
const POLL_MS = 100

const isLinux = (): boolean => process.platform === 'linux'

const RULES: OptionRules<LocalOptions> = {
  ...COMMON_RULES,
  folder: [
    (value: unknown) =>
      typeof value === 'string' &&
      isAbsolute(value) &&
      !hasLineEnd(value) &&
      (!isLinux() || Buffer.byteLength(value) <= FOLDER_BYTES_MAX),
    `an absolute path of at most ${FOLDER_BYTES_MAX} bytes, without a line break`,
  ],
  leaseMs: [
    (value: unknown) => isWithin(value, localCapabilities.limits.minLeaseMs, LEASE_MAX_MS),
    '100 to 3600000 ms',
  ],
}

/**
 * Creates a backend for the processes of one machine. It does not touch `folder` until first use. On Linux the kernel
 * frees an election as soon as its leader dies. On other systems the successor of a dead leader waits for the lease.
 *
 * @throws INVALID_OPTIONS, or UNSUPPORTED under `--permission`; when used: INVALID_OPTIONS, DUPLICATE_ID, …
 */
export function local(options: LocalOptions): Backend {
  checkOptions(options, RULES, (add) => {
    if (options.folder === undefined) add('folder', undefined, RULES.folder[1])
  })
  refusePermissionModel()
  if (!isLinux()) return withLeases(options)
  const { folder, leaseMs = LEASE_DEFAULT_MS } = options
  const timing = storeTiming(options, leaseMs)
  const create = warningOnce([oddPath('folder', folder)], (env) => new LocalDriver(folder, env, leaseMs))
  // No other process measures this lease, so steps of the wall clock are harmless.
  const { onClockStep = 'ignore' } = options
  return defineStore(create, backendOptions({ ...options, onClockStep }, timing))
}

/**
 * Node's permission model forbids `fsync`, whichever paths it allows, and even in its audit mode. A process would lead,
 * but could never record the start of a job.
 */
function refusePermissionModel(): void {
  if (!('permission' in process)) return
  const message =
    'local() does not work under --permission: start Node.js without that flag, or use another backend'
  throw new MandateError('UNSUPPORTED', message, { feature: 'local() under --permission' })
}

/**
 * Only on Linux does a refused connection prove that a process is dead: macOS also refuses one when the listener's queue
 * is full. So other systems rely on leases.
 */
function withLeases({ folder, leaseMs = LEASE_DEFAULT_MS, ...common }: LocalOptions): Backend {
  return defineRecordStore(fileRecords(folder), {
    ...common,
    leaseMs: Math.max(leaseMs, recordStoreCapabilities.limits.minLeaseMs),
    pollMs: POLL_MS,
  })
}
