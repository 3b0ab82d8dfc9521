import { rankOf } from '../../contract/backend.ts'
import type { AdvisoryRank, Guarantee, LeaderRecord, Metadata, Observer } from '../../contract/backend.ts'
import type { ElectionSettings } from '../options.ts'

export interface LeaderJson {
  readonly id: string
  /** The token as a decimal string. */
  readonly token: string
  readonly tokenScope: string
  readonly metadata: Metadata
}

/** The leader of an election, as an observer sees it. It may have changed by the time you read it. */
export class Leader {
  readonly id: string
  readonly token: bigint
  /** The scope within which tokens are comparable. */
  readonly tokenScope: string
  readonly metadata: Metadata

  constructor(record: LeaderRecord, tokenScope: string) {
    this.id = record.id
    this.token = record.token
    this.tokenScope = tokenScope
    this.metadata = record.metadata
  }

  toJSON(): LeaderJson {
    const { id, token, tokenScope, metadata } = this
    return { id, token: token.toString(), tokenScope, metadata }
  }
}

/** The leader of an advisory election. During a network partition, the other side may have a different one. */
export class AdvisoryLeader {
  readonly id: string
  readonly rank: AdvisoryRank
  readonly metadata: Metadata

  constructor(record: LeaderRecord) {
    this.id = record.id
    this.rank = rankOf(record.token)
    this.metadata = record.metadata
  }
}

/** The type of the leader that observers see. It depends on the guarantee of the backend. */
export type LeaderOf<G extends Guarantee> = G extends 'advisory' ? AdvisoryLeader : Leader

/** `source` is the session or observer that has read the record. */
export function leaderOf(
  record: LeaderRecord,
  { name, backend }: ElectionSettings,
  source: Observer,
): LeaderOf<Guarantee> {
  if (backend.capabilities.guarantee === 'advisory') return new AdvisoryLeader(record)
  return new Leader(record, source.scopeOf?.(name) ?? source.scope)
}
