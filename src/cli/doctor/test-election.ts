import { existsSync } from 'node:fs'
import type { ElectionOptions } from '../../election/options.ts'
import { CLIENT_LEASE_MAX_MS } from '../../lease/timing-rules.ts'
import { asClient, isEmbedded } from '../backends/description.ts'
import type { BackendDescription } from '../backends/description.ts'
import type { Resolved } from '../config/config.ts'
import { formatDuration } from '../config/duration.ts'
import { good, type Check } from './check.ts'

export const TEST_ELECTION = 'mandate-doctor'

export type Terms = Pick<ElectionOptions, 'leaseMs' | 'exclusivity'>

/** The lease and the mode that the user has set. A backend that refuses them to the job refuses the test, too. */
export function termsOf({ lease, exclusivity }: Resolved, description: BackendDescription): Terms {
  return {
    leaseMs: exceedsClientLease(description, lease.value) ? CLIENT_LEASE_MAX_MS : lease.value,
    exclusivity: exclusivity.source === 'default' ? undefined : exclusivity.value,
  }
}

/** A warning, because settings without `self` may be those of a client, or those that all peers share. */
export function untestedLease({ lease }: Resolved, description: BackendDescription): Check | undefined {
  if (!isEmbedded(description) || description.self !== undefined) return undefined
  if (!exceedsClientLease(description, lease.value)) return undefined
  const rule = 'a peer may have it; a client only if `mandate peer` has it too'
  return good('lease', `warning: a lease above ${formatDuration(CLIENT_LEASE_MAX_MS)} is not tested\n${rule}`)
}

/** The test campaigns as a client. A peer of a fixed list may have a longer lease than its cluster grants to clients. */
function exceedsClientLease(description: BackendDescription, leaseMs = 0): boolean {
  if (description.type !== 'raft' && description.type !== 'paxos') return false
  return description.discover === undefined && leaseMs > CLIENT_LEASE_MAX_MS
}

/** The backend without what a test election must not touch, such as the label of the leader's pod. */
export function forDoctor(description: BackendDescription): BackendDescription {
  if (description.type !== 'kubernetes') return asClient(description)
  const { leaderLabel: _label, pod: _pod, events: _events, ...quiet } = description
  return quiet
}

/** The election to read, where winning one would disturb the job. */
export function electionToRead(
  description: BackendDescription,
  isRoot = process.geteuid?.() === 0,
): string | undefined {
  // All elections share this Lease.
  if (description.type === 'kubernetes') return description.lease
  if (description.type !== 'local' || !isRoot) return undefined
  // A folder that root creates would lock the job's user out.
  return existsSync(decodeURIComponent(new URL(description.url).pathname)) ? undefined : TEST_ELECTION
}
