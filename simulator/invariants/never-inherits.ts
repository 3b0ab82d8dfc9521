/**
 * Two processes with one id, or two runs of one process (S13). A win belongs to the session of one run, and is not
 * reported to another one. So the next run always gets a new token.
 */
import type { HistoryEvent } from '../history/history.ts'
import { ensure, type CheckContext, type Checker, type Invariant } from './invariant.ts'
import { Campaigns, whoIs, type Campaign } from './models/campaigns.ts'
import { commitEvents } from './models/committed-log.ts'
import { ledgerOf, type Ledger } from './models/ledger.ts'

export const neverInherits: Invariant = {
  name: 'never-inherits',
  claim: 'A new process with a used candidate id gets none of its old leaderships (S13).',
  types: [...commitEvents, 'campaign', 'elected'],
  check: (context) => new NeverInherits(context),
}

class NeverInherits implements Checker {
  evaluations = 0
  readonly #ledger: Ledger
  readonly #campaigns = new Campaigns()
  /** By session, the run to which its first win was reported. */
  readonly #owners = new Map<string, Campaign>()
  /** By candidate id, the session that won last. */
  readonly #last = new Map<string, string>()

  constructor(context: CheckContext) {
    this.#ledger = ledgerOf(context)
  }

  observe(event: HistoryEvent): void {
    this.#ledger.observe(event)
    if (event.type === 'campaign') this.#campaigns.begins(event)
    if (event.type === 'elected') this.#elected(event)
  }

  #elected({ attempt, token, at }: Extract<HistoryEvent, { type: 'elected' }>): void {
    const campaign = this.#campaigns.of(attempt)
    const session = this.#ledger.grant(campaign.election, token)?.session
    if (session === undefined) return
    const last = this.#last.get(campaign.candidate)
    if (last !== undefined && last !== session) this.evaluations += 1
    this.#last.set(campaign.candidate, session)
    const owner = this.#owners.get(session)
    if (owner === undefined) this.#owners.set(session, campaign)
    ensure(owner === undefined || (owner.process === campaign.process && owner.run === campaign.run), () => {
      const won = `${whoIs(campaign)} is elected with ${token} at ${at}`
      return `${won}, a grant to ${session}, which is the session of ${owner === undefined ? '' : whoIs(owner)}`
    })
  }
}
