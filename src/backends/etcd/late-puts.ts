/**
 * Removes the key that an unanswered request creates after its candidate has left. Such a key would keep the election
 * for as long as the session lives, without a candidate.
 *
 * Nothing limits how late a request may arrive, so the search has to go on until the session ends. It asks etcd for the
 * keys of the session's lease, which takes one request however many were unanswered. A watch on each key would be
 * quicker, but every lock has a key of its own, and all watches have to be created again after each reconnect.
 */
import type { Layout } from '../../clients/etcd/layout.ts'
import type { EtcdCluster } from './cluster.ts'
import { text } from './key-value.ts'
import { queueOf, withdraw } from './requests.ts'

export interface LatePutsOptions {
  readonly cluster: EtcdCluster
  readonly layout: Layout
  readonly lease: bigint
  readonly grantedMs: number
  readonly hasCandidate: (election: string) => boolean
}

export class LatePuts {
  readonly #options: LatePutsOptions
  #arePossible = false
  #isSweeping = false

  constructor(options: LatePutsOptions) {
    this.#options = options
  }

  /** A candidate has left although one of its requests had no answer. */
  expect(): void {
    this.#arePossible = true
  }

  /** Sends nothing before the first `expect()`. Never rejects, because the next sweep makes up for a failed one. */
  async sweep(): Promise<void> {
    if (!this.#arePossible || this.#isSweeping) return
    const { cluster, lease: ID, grantedMs: withinMs } = this.#options
    this.#isSweeping = true
    await cluster
      .call(({ lease }, context) => lease.leaseTimeToLive({ ID, keys: true }, context), { withinMs })
      .then(({ keys }) => Promise.allSettled(keys.map((key) => this.#removeIfLate(text(key)))))
      .catch(() => undefined)
    this.#isSweeping = false
  }

  async #removeIfLate(key: string): Promise<void> {
    const { cluster, layout, lease, grantedMs, hasCandidate } = this.#options
    const election = key.split('/').at(-2) ?? ''
    const isLate = (): boolean => !hasCandidate(election)
    // Another program may have attached a key of its own to the lease.
    if (key !== layout.key(election, lease) || !isLate()) return
    const limits = { withinMs: grantedMs, wanted: isLate }
    const [found] = (await cluster.read(queueOf({ key, isPrefix: false }), limits)).all
    if (found !== undefined && isLate()) await cluster.call(withdraw(key, found.createRevision), limits)
  }
}
