/**
 * The releases of one session. A promoted standby may lack them. The session would then renew elections that it does not
 * lead, so it reads them at each new server, and frees those that still name it.
 */
import type { Claim } from '../../runtime/session/store-driver.ts'
import type { Claimed } from './election-table.ts'
import type { DatabaseHost } from './host.ts'

/** So many releases are remembered. A lock for each order would otherwise fill the memory. */
const RELEASES_MAX = 1000

interface Release {
  /** The result of `renew` before the release was sent, or last checked. Undefined: a check is due. */
  history: string | undefined
  /** True: this release freed the election, and the session has not campaigned since. */
  readonly isFresh: boolean
  /** The token that an unanswered `take` named. It may still win, so the election is checked until it has another. */
  readonly bidOn?: bigint
  /** The number of its checks so far. */
  checks?: number
}

export class Releases {
  readonly #host: DatabaseHost
  readonly #session: string
  readonly #byElection = new Map<string, Release>()
  /** These are not repeated while the claim lasts, because they could free its win. A campaign frees an old grant itself. */
  readonly #suspended = new WeakMap<Claim, Release>()
  #isSending = false

  constructor(host: DatabaseHost, session: string) {
    this.#host = host
    this.#session = session
  }

  get isEmpty(): boolean {
    return this.#byElection.size === 0
  }

  /** A claim begins. Returns true if the previous claim freed this election. */
  suspend(claim: Claim): boolean {
    const release = this.#byElection.get(claim.election)
    if (release === undefined) return false
    this.#byElection.delete(claim.election)
    this.#suspended.set(claim, { ...release, isFresh: false })
    return release.isFresh
  }

  /** A claim has ended. If it released nothing, the earlier release is remembered again. */
  ended(claim: Claim, release = this.#suspended.get(claim)): void {
    this.#suspended.delete(claim)
    if (release !== undefined) this.#byElection.set(claim.election, release)
    if (this.#byElection.size > RELEASES_MAX) this.#byElection.delete(this.#byElection.keys().next().value!)
  }

  /** Checks each release that this server has not confirmed, the newest first. Never rejects. */
  async repeat(history: string): Promise<void> {
    if (this.#isSending) return
    this.#isSending = true
    const due = [...this.#byElection].filter(([, release]) => release.history !== history).toReversed()
    // A check that keeps failing, as on a locked row, must not block the others.
    due.sort(([, a], [, b]) => (a.checks ?? 0) - (b.checks ?? 0))
    try {
      for (const [election, release] of due) {
        release.checks = (release.checks ?? 0) + 1
        const { session, token: seen } = await this.#host.read(election, {})
        if (session === this.#session) await this.#free({ election, session, seen }, release)
        if (seen !== release.bidOn) release.history = history
      }
    } catch {
      // The next renewal checks the rest.
    } finally {
      this.#isSending = false
    }
  }

  async #free(claimed: Claimed, release: Release): Promise<void> {
    await this.#host.ask(async (call) => {
      if (this.#byElection.get(claimed.election) === release) await this.#host.table.free(claimed, call)
    })
  }
}
