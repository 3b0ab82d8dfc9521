/** Checks that a majority of the voters supports each valid leadership, for every engine. */
import type { HistoryEvent } from '../../history/history.ts'
import { ensure, type Checker } from '../invariant.ts'
import { Campaigns, whoIs, type Campaign } from './campaigns.ts'
import { isMajority } from './majority.ts'

/** The history of the sessions of an engine. */
export interface SessionHistory {
  observe(event: HistoryEvent): void
  /** The session that won this token; undefined: none that has to be checked. */
  winnerOf(campaign: Campaign, token: bigint): { readonly key: string; readonly leaseMs: number } | undefined
  /** When the newest keepalive that this voter received was sent; undefined: it received none. */
  heardFrom(session: string, voter: string): number | undefined
}

export class MajoritySupport implements Checker {
  evaluations = 0
  readonly #voters: readonly string[]
  readonly #sessions: SessionHistory
  readonly #campaigns = new Campaigns()
  readonly #tokens = new Map<number, bigint>()

  constructor(voters: readonly string[], sessions: SessionHistory) {
    this.#voters = voters
    this.#sessions = sessions
  }

  observe(event: HistoryEvent): void {
    this.#sessions.observe(event)
    if (event.type === 'campaign') this.#campaigns.begins(event)
    if (event.type === 'elected') this.#tokens.set(event.attempt, event.token)
    if ((event.type === 'elected' || event.type === 'checked') && event.valid) this.#valid(event)
  }

  #valid({ attempt, at }: Extract<HistoryEvent, { type: 'elected' | 'checked' }>): void {
    const campaign = this.#campaigns.of(attempt)
    const token = this.#tokens.get(attempt)
    const session = token === undefined ? undefined : this.#sessions.winnerOf(campaign, token)
    // Another checker finds a token that was never granted.
    if (session === undefined) return
    this.evaluations += 1
    const { key, leaseMs } = session
    const heard = (voter: string): number => this.#sessions.heardFrom(key, voter) ?? -Infinity
    const supporters = this.#voters.filter((voter) => heard(voter) >= at - leaseMs)
    ensure(isMajority(supporters.length, this.#voters.length), () => {
      const sent = this.#voters.map((voter) => `${voter} ${heard(voter)}`).join(', ')
      const claim = `${whoIs(campaign)} says at ${at} that it leads '${campaign.election}' with ${token}`
      return `${claim}; the newest keepalive of ${key} at each voter was sent at: ${sent} (lease ${leaseMs} ms)`
    })
  }
}
