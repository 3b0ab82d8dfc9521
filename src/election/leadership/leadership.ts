import type { Candidacy, Exclusivity, RaisedToken } from '../../contract/backend.ts'
import type { LeadershipBase } from './leadership-api.ts'
import { HeldLeadershipBase, type Win } from './leadership-base.ts'

export interface LeadershipJson {
  readonly election: string
  readonly candidateId: string
  /** The token as a decimal string. */
  readonly token: string
  readonly tokenScope: string
  readonly exclusivity: Exclusivity
  readonly valid: boolean
  readonly remainingMs: number
}

/**
 * The leadership of an elected candidate. A process may pause between `isValid()` and its next action, so the resource
 * that it writes to should check the token.
 */
export interface Leadership extends LeadershipBase {
  /** The fencing token, which is greater than that of every earlier leadership of this election within `tokenScope`. */
  readonly token: bigint
  /** Compare tokens only if they have the same scope, such as a cluster id. */
  readonly tokenScope: string
  readonly exclusivity: Exclusivity
  toJSON(): LeadershipJson
}

export class HeldLeadership extends HeldLeadershipBase implements Leadership {
  /** Only the token of a lock ever changes. */
  token: bigint
  readonly tokenScope: string
  readonly exclusivity: Exclusivity
  readonly #candidacy: Candidacy

  constructor(win: Win, token: bigint) {
    super(win)
    this.token = token
    this.tokenScope = win.tokenScope
    this.exclusivity = win.settings.exclusivity
    this.#candidacy = win.candidacy
  }

  /** For a lock between two holders. See `Candidacy.raiseToken`. */
  async raiseToken(withinMs: number): Promise<RaisedToken | undefined> {
    const raised = await this.#candidacy.raiseToken?.(withinMs)
    if (raised !== undefined) this.token = raised.token
    return raised
  }

  protected get tokenText(): string {
    return this.token.toString()
  }

  get title(): string {
    return `token ${this.token}`
  }

  toJSON(): LeadershipJson {
    return {
      election: this.electionName,
      candidateId: this.candidateId,
      token: this.tokenText,
      tokenScope: this.tokenScope,
      exclusivity: this.exclusivity,
      valid: this.isValid(),
      remainingMs: this.remainingMs(),
    }
  }
}
