import type { AdvisoryRank, Guarantee } from '../contract/backend.ts'
import { HeldLeadershipBase } from './leadership-base.ts'
import type { LeadershipBase, Win } from './leadership-base.ts'
import type { Leadership } from './leadership.ts'

export interface AdvisoryLeadershipJson {
  readonly election: string
  readonly candidateId: string
  readonly rank: AdvisoryRank
  readonly valid: boolean
  readonly remainingMs: number
}

/**
 * The leadership of an advisory election. Each part of a split network can have a leader, so there is no token, and guards do
 * not accept it. For work that may be done twice.
 */
export interface AdvisoryLeadership extends LeadershipBase {
  /**
   * When the parts of a split network meet, the leader with the higher rank stays, and its epoch grows. A leader in another
   * part may have any rank, so it cannot be used as a token.
   */
  readonly rank: AdvisoryRank
  toJSON(): AdvisoryLeadershipJson
}

/** The result of `campaign()`. It depends on the guarantee of the backend. */
export type LeadershipOf<G extends Guarantee> = G extends 'advisory' ? AdvisoryLeadership : Leadership

export class HeldAdvisoryLeadership extends HeldLeadershipBase implements AdvisoryLeadership {
  #rank: AdvisoryRank

  constructor(win: Win, rank: AdvisoryRank) {
    super(win)
    this.#rank = rank
  }

  get rank(): AdvisoryRank {
    return this.#rank
  }

  rankChanged(rank: AdvisoryRank): void {
    this.#rank = rank
  }

  protected get tokenText(): string {
    return ''
  }

  get title(): string {
    return `rank ${this.#rank.epoch}.${this.#rank.slot}`
  }

  toJSON(): AdvisoryLeadershipJson {
    return {
      election: this.electionName,
      candidateId: this.candidateId,
      rank: this.#rank,
      valid: this.isValid(),
      remainingMs: this.remainingMs(),
    }
  }
}
