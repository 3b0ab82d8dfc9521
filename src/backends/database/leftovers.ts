import type { CampaignSession } from './campaign.ts'
import type { DatabaseHost } from './host.ts'
import { isElection, isStandby } from './row-names.ts'
import { KEPT_LEASES } from './sweeper.ts'

/**
 * Frees rows that point to a session although it does not want them, because the store lost a release or a cancelled
 * bid arrived late. The session would otherwise keep such an election occupied without leading it.
 */
export class Leftovers {
  readonly #host: DatabaseHost
  readonly #session: CampaignSession
  readonly #isCampaigning: (election: string) => boolean
  #version: number
  #isSuspected = false
  /** In `clock.monotonicMs()`. */
  #releasedAtMs = -Infinity
  #checkedAtMs: number
  #isChecking = false

  constructor(host: DatabaseHost, session: CampaignSession, isCampaigning: (election: string) => boolean) {
    this.#host = host
    this.#session = session
    this.#isCampaigning = isCampaigning
    this.#version = host.history.version
    this.#checkedAtMs = host.env.clock.monotonicMs()
  }

  suspect(): void {
    this.#isSuspected = true
  }

  released(): void {
    this.#releasedAtMs = this.#host.env.clock.monotonicMs()
  }

  /**
   * A check is due after every doubt. A loss can also go unnoticed, so another one follows a few leases after a
   * release.
   */
  async freeIfDue(): Promise<void> {
    const { env, history } = this.#host
    if (this.#isChecking || this.#releasedAtMs === -Infinity) return
    const nowMs = env.clock.monotonicMs()
    const pauseMs = KEPT_LEASES * this.#session.leaseMs
    const isRoutine = nowMs - this.#checkedAtMs > pauseMs && this.#checkedAtMs < this.#releasedAtMs + pauseMs
    if (!isRoutine && !this.#isSuspected && this.#version === history.version) return
    this.#version = history.version
    this.#checkedAtMs = nowMs
    this.#isSuspected = false
    this.#isChecking = true
    await this.#free().catch(() => this.suspect())
    this.#isChecking = false
  }

  async #free(): Promise<void> {
    const { id } = this.#session
    for await (const rows of this.#host.pages({ session: id })) {
      const freeing = rows.map(async ({ name, token, session, metadata }) => {
        if (session !== id) return
        if (isStandby(name) && !this.#isCampaigning(metadata ?? ''))
          await this.#host.removals.add({ name, token })
        // A campaign frees a stale row itself, unless it is cancelled first.
        if (!isElection(name) || this.#isCampaigning(name)) return
        if (!(await this.#session.free({ name, token, successor: null }))) this.suspect()
      })
      await Promise.all(freeing)
    }
  }
}
