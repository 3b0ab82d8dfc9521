/**
 * The state of one Lease as one process knows it, from answers, from a watch and from its own writes. These arrive on
 * several connections and in any order. So the known state goes back in one case only: the API server returns an older
 * state to a request that was sent after all of them. The cluster was then restored from a backup.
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
  /** Null: the object was deleted. */
  readonly version: LeaseVersion
  /** The newest resourceVersion so far, including that of a deletion. */
  readonly newest: bigint
  /** The present leadership and its token. */
  readonly acquisition: { readonly key: string; readonly token: bigint }
}

export class KnownLease {
  readonly #options: KnownLeaseOptions
  #state: State | undefined
  #news = 0

  constructor(options: KnownLeaseOptions) {
    this.#options = options
  }

  /** Null: there was no object so far. */
  get object(): KubernetesObject | null {
    return this.#state?.object ?? null
  }

  get version(): LeaseVersion {
    return this.#state?.version ?? null
  }

  /** The token of the present leadership. */
  get token(): bigint {
    return this.#state?.acquisition.token ?? 0n
  }

  /** Read this before a request. If it has grown when the answer arrives, the answer may be outdated. */
  get news(): number {
    return this.#news
  }

  /** Takes the answer to a request. `askedAt` is the value of `news` when it was sent. */
  answered(object: KubernetesObject | null, askedAt: number): LeaseSeen<LeaseVersion> {
    const state = this.#state
    if (object === null) {
      if (state !== undefined && this.#news === askedAt) this.#state = { ...state, version: null }
    } else if (state === undefined || this.#news === askedAt || numberOf(object) >= state.newest) {
      this.#adopt(object)
      if (state !== undefined && numberOf(object) < state.newest)
        this.#options.onWentBack?.(state.newest, numberOf(object))
    }
    if (this.version !== (state?.version ?? null)) this.#news++
    return this.seen()
  }

  /** Takes an event of a watch. Returns undefined if it brings nothing new. */
  pushed(object: KubernetesObject, event: 'changed' | 'deleted'): LeaseSeen<LeaseVersion> | undefined {
    const state = this.#state
    const number = numberOf(object)
    if (state !== undefined && number <= state.newest) return undefined
    this.#news++
    if (event === 'changed') this.#adopt(object)
    else if (state !== undefined) this.#state = { ...state, version: null, newest: number }
    return this.seen()
  }

  /** Takes the answer to our own write. `renews`: the token of the leadership that was renewed. */
  wrote(
    object: KubernetesObject,
    renews: bigint | null,
  ): { readonly version: string; readonly token: bigint } {
    const version = versionOf(object)
    const token = renews ?? this.#options.tokenBase + BigInt(version)
    const acquisition = { key: acquisitionOf(object, this.#options.format), token }
    this.#news++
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
    // `kubectl replace` with a manifest stops no leader, just as a deletion does not.
    const replaced = isBlank(found, format) ? this.#state : undefined
    const object = replaced === undefined ? found : refilled(found, replaced.object, format)
    const version = versionOf(object)
    const { record, token } = readLease(object, leaseMs, format)
    const key = acquisitionOf(object, format)
    const before = this.#state?.acquisition
    // A token that was reported once stays. A leader may have written none: client-go never does, and ours does with
    // its first renewal. It then gets the version that first showed its leadership, which is above its predecessor's
    // and below its successor's.
    const written = record.holder === '' ? null : token
    const shown = replaced?.acquisition.token ?? tokenBase + (written ?? BigInt(version))
    const acquisition = { key, token: before?.key === key ? before.token : shown }
    this.#state = { object, version, newest: BigInt(version), acquisition }
  }
}

function numberOf(object: KubernetesObject): bigint {
  return BigInt(versionOf(object))
}

/** The version is a decimal number that grows over the whole cluster (KEP-5504), so it can be a token. */
function versionOf({ metadata }: KubernetesObject): string {
  const version = metadata?.resourceVersion ?? ''
  if (/^[0-9]{1,40}$/.test(version)) return version
  const reason = `resourceVersion ${JSON.stringify(version)} is not a decimal number`
  throw new MandateError('PROTOCOL_ERROR', `the API server sent an object whose ${reason}`, { reason })
}
