/** What the log calls a failed campaign or release. A lock goes by its name, because its election's hash tells nobody anything. */
import type { Metadata } from './backend.ts'
import { LOCK_NAME_KEY } from '../lock-contract/recognition.ts'
import { spreadOfElection } from './spread-names.ts'

export function campaignFor(election: string, metadata: Metadata): string {
  return `campaign for ${lockTitleIn(metadata) ?? `'${election}'`}`
}

/** A spread releases hundreds of elections at once, which is one failure to a reader. */
export function releaseOf(election: string, metadata: Metadata): string {
  const spread = spreadOfElection(election)
  if (spread !== undefined) return `release of the keys of spread '${spread}'`
  return `release of ${lockTitleIn(metadata) ?? `election '${election}'`}`
}

/** Undefined unless the metadata is that of a lock. */
export function lockTitleIn({ [LOCK_NAME_KEY]: name }: Metadata): string | undefined {
  return name === undefined ? undefined : `lock ${JSON.stringify(name)}`
}
