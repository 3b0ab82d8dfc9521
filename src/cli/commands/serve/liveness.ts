/**
 * Whether this process should be started again, by the rule of client-go's HealthzAdaptor: only if the backend names this
 * candidate as the leader, and the candidate has not renewed or given up long after the end of its lease. A waiting candidate
 * is healthy, and so is every candidate while the backend fails, because a restart would not help. A candidate that tries to
 * renew gets a failure at least once a lease, so one that gets none does not try.
 */

export interface LivenessFacts {
  /** Monotonic. */
  readonly nowMs: number
  readonly leads: boolean
  /** Whether the backend names this candidate as the leader. */
  readonly isNamed: boolean
  /** When the backend reported its latest failure; -Infinity if there was none. */
  readonly failedAtMs: number
}

export interface LivenessOptions {
  readonly leaseMs: number
  /** How long a lease may be over before this process is unhealthy. */
  readonly toleranceMs: number
}

export class Liveness {
  readonly #options: LivenessOptions
  #led = false
  /** While the backend names this candidate, which does not lead: when its lease ends. */
  #leaseEndMs: number | undefined

  constructor(options: LivenessOptions) {
    this.#options = options
  }

  /** Called after each change of the facts. */
  update({ nowMs, leads, isNamed }: LivenessFacts): void {
    if (leads || !isNamed) this.#leaseEndMs = undefined
    // If it did not lead, an earlier process of the same id did, whose lease has not ended yet.
    else this.#leaseEndMs ??= this.#led ? nowMs : nowMs + this.#options.leaseMs
    this.#led = leads
  }

  /** Why this process should be started again. */
  problem(facts: LivenessFacts): string | undefined {
    this.update(facts)
    const { leaseMs, toleranceMs } = this.#options
    if (this.#leaseEndMs === undefined || facts.nowMs - facts.failedAtMs <= leaseMs + toleranceMs)
      return undefined
    const overMs = facts.nowMs - this.#leaseEndMs
    if (overMs <= toleranceMs) return undefined
    return `the backend names this candidate, whose lease expired ${Math.round(overMs)} ms ago`
  }
}
