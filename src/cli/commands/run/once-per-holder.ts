/**
 * Finds out whether the holder of an open run is alive. A store names a killed leader until its lease has expired, so a
 * start that believed the store would skip the run and exit with 0. A Kubernetes Job would then count as complete.
 *
 * A renewal proves that the holder lives, and the databases and Kubernetes show renewals. On other stores, the holder has
 * to outlast the time in which the lease of a dead one would have ended.
 *
 * A holder whose command was told to stop is as good as dead, because its run will be recorded as interrupted.
 */
import type { KubernetesBackend } from '../../../backends/kubernetes.ts'
import type { Backend, Guarantee } from '../../../contract/backend.ts'
import { askedToStopAt } from '../../../election/reports/stuck-report.ts'
import type { Election } from '../../../index.ts'

/** A lease ends a little late on every store. Consul takes up to twice as long, and a cluster may first elect its arbiter. */
const EXPIRY_LEASES = { usual: 1.5, slow: 2.5 }
/** The end of a lease is computed from the server's clock, which each answer corrects a little. */
const JITTER_MS = 100

export interface HolderPlace {
  readonly backend: Backend<Guarantee>
  readonly election: Pick<Election<Guarantee>, 'current'>
  readonly name: string
  /** This start's own lease, which all hosts are advised to share. */
  readonly leaseMs: number
  readonly isConsul: boolean
}

export class RunHolder {
  readonly token: string | null
  readonly #place: HolderPlace
  /** What the first look at the lease has shown. Instants are on the monotonic clock. */
  #firstSeenAtMs: number | undefined
  #firstExpiryMs: number | undefined
  #firstRenewTime: string | null | undefined

  constructor(place: HolderPlace, token: string | null) {
    this.#place = place
    this.token = token
  }

  /**
   * Looks at the election once more. False means that there is no proof yet, so call it again. `isKnownToLive` spares the
   * wait for a renewal, but not the check that the holder still leads and is not stopping.
   */
  async lives(signal: AbortSignal, { isKnownToLive }: { readonly isKnownToLive: boolean }): Promise<boolean> {
    const { backend, election } = this.#place
    const askedAtMs = backend.env.clock.monotonicMs()
    const state = await election.current({ signal })
    if (state.type !== 'led' || !('token' in state.leader) || String(state.leader.token) !== this.token)
      return false
    if (askedToStopAt(state.leader.metadata) !== undefined) return false
    if (isKnownToLive || backend.capabilities.heldBy === 'process') return true
    this.#firstSeenAtMs ??= backend.env.clock.monotonicMs()
    const hasRenewed = (await this.#hasLaterExpiry(signal)) ?? this.#hasLaterRenewTime()
    return hasRenewed ?? askedAtMs - this.#firstSeenAtMs > this.#expiryMs
  }

  get #expiryMs(): number {
    const { backend, leaseMs, isConsul } = this.#place
    return leaseMs * EXPIRY_LEASES[isConsul || backend.reportCluster !== undefined ? 'slow' : 'usual']
  }

  /** Undefined if the store does not say when the lease ends. */
  async #hasLaterExpiry(signal: AbortSignal): Promise<boolean | undefined> {
    const { backend, name } = this.#place
    const { clock } = backend.env
    const askedAtMs = clock.monotonicMs()
    const listing = (await backend.listElections?.({ election: name, signal }))?.elections[0]
    if (listing === undefined) return undefined
    if (String(listing.leader?.token) !== this.token) return false
    if (listing.expiresInMs === null) return undefined
    // The latest that the first lease can end is compared with the earliest that this one can.
    this.#firstExpiryMs ??= clock.monotonicMs() + listing.expiresInMs
    return askedAtMs + listing.expiresInMs > this.#firstExpiryMs + JITTER_MS
  }

  /** Undefined unless the store is Kubernetes. */
  #hasLaterRenewTime(): boolean | undefined {
    const { backend, name } = this.#place
    const lease = (backend as Partial<Pick<KubernetesBackend, 'lease'>>).lease?.(name)
    if (lease === undefined || lease.renewTime === null) return undefined
    this.#firstRenewTime ??= lease.renewTime
    return lease.renewTime !== this.#firstRenewTime
  }
}
