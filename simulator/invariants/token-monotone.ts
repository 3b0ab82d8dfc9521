/**
 * Tokens grow (S2). In both modes, a candidate that campaigns after a win gets a greater token. In time mode a win is
 * reported only after every older leadership is over, so the reports are in the order of the tokens too. There is one
 * exception: a process that was paused may learn late of a leadership that is already over.
 */
import type { HistoryEvent } from '../history/history.ts'
import { ensure, type Checker, type Invariant } from './invariant.ts'
import { Campaigns, whoIs, type Campaign } from './models/campaigns.ts'

export const tokenMonotone: Invariant = {
  name: 'token-monotone',
  claim:
    'The token of a leadership is greater than each that was known before its campaign began. In time mode, while ' +
    'it is valid, it is greater than all earlier ones (S2).',
  types: ['campaign', 'elected'],
  check: () => new TokenMonotone(),
}

interface Newest {
  readonly token: bigint
  readonly owner: Campaign
  readonly at: number
}

class TokenMonotone implements Checker {
  evaluations = 0
  readonly #campaigns = new Campaigns()
  /** By election. */
  readonly #newest = new Map<string, Newest>()
  /** By attempt, the newest token when it began. */
  readonly #before = new Map<number, Newest>()

  observe(event: HistoryEvent): void {
    if (event.type === 'campaign') {
      this.#campaigns.begins(event)
      const newest = this.#newest.get(event.election)
      if (newest !== undefined) this.#before.set(event.attempt, newest)
    }
    if (event.type === 'elected') this.#elected(event)
  }

  #elected({ attempt, token, valid, at }: Extract<HistoryEvent, { type: 'elected' }>): void {
    const owner = this.#campaigns.of(attempt)
    const newest = this.#newest.get(owner.election)
    const floor = owner.exclusivity === 'time' && valid ? newest : this.#before.get(attempt)
    this.#before.delete(attempt)
    if (floor !== undefined) {
      this.evaluations += 1
      ensure(token > floor.token, () => {
        const earlier = `${whoIs(floor.owner)} had ${floor.token} at ${floor.at}`
        return `tokens of '${owner.election}' do not grow: ${earlier}, ${whoIs(owner)} has ${token} at ${at}`
      })
    }
    if (newest === undefined || token > newest.token) this.#newest.set(owner.election, { token, owner, at })
  }
}
