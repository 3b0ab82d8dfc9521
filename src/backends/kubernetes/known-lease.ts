/**
 * What one process knows about one Lease, from reads, from a watch and from its own writes. These arrive on several
 * connections and in any order, so older states are ignored. The one exception is an older state in answer to a
 * request that was sent after everything we know, which means that the cluster was restored from a backup.
 */
import type { LeaseSeen } from '../../runtime/record-store/lease-store.ts'
import { MandateError } from '../../errors.ts'
import { acquisitionOf, isBlank, readLease, refilled } from './lease-object.ts'
import type { KubernetesObject, LeaseVersion, LockFormat } from './lock-format.ts'

export interface KnownLeaseOptions {
  readonly format: LockFormat
  readonly tokenBase: bigint
  /** The lease duration of objects without one, in ms. */
  readonly leaseMs: number
  /** Called with both resourceVersions if the cluster was restored or rebuilt. */
  readonly onWentBack?: (from: bigint, to: bigint) => void
}

interface State {
  readonly object: KubernetesObject
  /** Null if the object was deleted. */
  readonly version: LeaseVersion
  /** The newest resourceVersion so far, including that of a deletion. */
  readonly newest: bigint
  /** The current leadership and its token. */
  readonly acquisition: { readonly key: string; readonly token: bigint }
}

export class KnownLease {
  readonly #options: KnownLeaseOptions
  #state: State | undefined
  #updateCount = 0

  constructor(options: KnownLeaseOptions) {
    this.#options = options
  }

  /** The last object seen, or null if there has been none. */
  get object(): KubernetesObject | null {
    return this.#state?.object ?? null
  }

  get version(): LeaseVersion {
    return this.#state?.version ?? null
  }

  /** The token of the current leadership. */
  get token(): bigint {
    return this.#state?.acquisition.token ?? 0n
  }

  /**
   * A counter of updates. Read it before a request: if it has grown when the answer arrives, that answer may be
   * outdated.
   */
  get updateCount(): number {
    return this.#updateCount
  }

  /** Records the answer to a read. `countAtSend` is the value that `updateCount` had when the read was sent. */
  answered(object: KubernetesObject | null, countAtSend: number): LeaseSeen<LeaseVersion> {
    const state = this.#state
    if (object === null) {
      if (state !== undefined && this.#updateCount === countAtSend) this.#state = { ...state, version: null }
    } else if (state === undefined || this.#updateCount === countAtSend || numberOf(object) >= state.newest) {
      this.#adopt(object)
      if (state !== undefined && numberOf(object) < state.newest)
        this.#options.onWentBack?.(state.newest, numberOf(object))
    }
    if (this.version !== (state?.version ?? null)) this.#updateCount++
    return this.seen()
  }

  /** Records a watch event. Returns undefined if it brings nothing new. */
  pushed(object: KubernetesObject, event: 'changed' | 'deleted'): LeaseSeen<LeaseVersion> | undefined {
    const state = this.#state
    const number = numberOf(object)
    if (state !== undefined && number <= state.newest) return undefined
    this.#updateCount++
    if (event === 'changed') this.#adopt(object)
    else if (state !== undefined) this.#state = { ...state, version: null, newest: number }
    return this.seen()
  }

  /** Records the answer to our own write. For a renewal, `renews` is the token of the leadership. */
  wrote(
    object: KubernetesObject,
    renews: bigint | null,
  ): { readonly version: string; readonly token: bigint } {
    const version = versionOf(object)
    const token = renews ?? this.#options.tokenBase + BigInt(version)
    const acquisition = { key: acquisitionOf(object, this.#options.format), token }
    this.#updateCount++
    const state = this.#state
    if (state === undefined || BigInt(version) >= state.newest) {
      this.#state = { object, version, newest: BigInt(version), acquisition }
    } else if (state.acquisition.key === acquisition.key) {
      // The watch was faster, and showed a later change of our own leadership without its token.
      this.#state = { ...state, acquisition }
    }
    return { version, token }
  }

  seen(): LeaseSeen<LeaseVersion> {
    if (this.#state === undefined) return { record: null, version: null, token: 0n }
    const { object, version, acquisition } = this.#state
    const { record } = readLease(object, this.#options.leaseMs, this.#options.format)
    // An operator deleted the object. That does not stop its leader, so candidates wait for the rest of its lease.
    const isGone = version === null && record.holder === ''
    const renewTime = this.#options.format.fieldsOf(object).renewTime ?? undefined
    return { record: isGone ? null : { ...record, renewTime }, version, token: acquisition.token }
  }

  #adopt(found: KubernetesObject): void {
    const { format, tokenBase, leaseMs } = this.#options
    // Treat a blank object like a deletion. `kubectl replace` with a manifest does not stop the leader either.
    const replaced = isBlank(found, format) ? this.#state : undefined
    const object = replaced === undefined ? found : refilled(found, replaced.object, format)
    const version = versionOf(object)
    const { record, token } = readLease(object, leaseMs, format)
    const key = acquisitionOf(object, format)
    const before = this.#state?.acquisition
    // A token never changes once it has been reported. If the leader has recorded none (client-go never does, and
    // ours only with its first renewal), we use the version that first showed its leadership. That is above its
    // predecessor's token, and below its successor's.
    const written = record.holder === '' ? null : token
    const shown = replaced?.acquisition.token ?? tokenBase + (written ?? BigInt(version))
    const acquisition = { key, token: before?.key === key ? before.token : shown }
    this.#state = { object, version, newest: BigInt(version), acquisition }
  }
}

function numberOf(object: KubernetesObject): bigint {
  return BigInt(versionOf(object))
}

/**
 * Returns the resourceVersion. It is a decimal number that grows across the cluster (KEP-5504), so it can serve as a
 * token.
 */
function versionOf({ metadata }: KubernetesObject): string {
  const version = metadata?.resourceVersion ?? ''
  if (/^[0-9]{1,40}$/.test(version)) return version
  const reason = `resourceVersion ${JSON.stringify(version)} is not a decimal number`
  throw new MandateError('PROTOCOL_ERROR', `the API server sent an object whose ${reason}`, { reason })
}
