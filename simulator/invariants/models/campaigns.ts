/** Assigns events to attempts, because most events of the API have only the number of their campaign. */
import type { Exclusivity } from '../../../src/contract/backend.ts'
import type { HistoryEvent } from '../../history/history.ts'
import { Violated } from '../invariant.ts'

export interface Campaign {
  readonly attempt: number
  readonly process: string
  readonly run: number
  readonly candidate: string
  readonly election: string
  readonly exclusivity: Exclusivity
  readonly since: number
}

export class Campaigns {
  readonly #campaigns = new Map<number, Campaign>()

  begins(event: Extract<HistoryEvent, { type: 'campaign' }>): Campaign {
    const { attempt, process, run, candidate, election, exclusivity, at } = event
    const campaign = { attempt, process, run, candidate, election, exclusivity, since: at }
    this.#campaigns.set(attempt, campaign)
    return campaign
  }

  /** @throws Violated for an attempt that never began, because such a history proves nothing. */
  of(attempt: number): Campaign {
    const campaign = this.#campaigns.get(attempt)
    if (campaign === undefined)
      throw new Violated(`the history tells of attempt ${attempt}, which never began`)
    return campaign
  }
}

/** For messages: the process, its run and the candidate. */
export function whoIs({ attempt, process, run, candidate }: Campaign): string {
  const as = candidate === process ? '' : ` as ${candidate}`
  return `${process}${as} (run ${run}, attempt ${attempt})`
}
