import type { ElectionOptions } from '../../../election/options.ts'
import { CLIENT_LEASE_MAX_MS } from '../../../lease/timing-rules.ts'
import { asClient, isEmbedded } from '../../../url/description.ts'
import type { BackendDescription } from '../../../url/description.ts'
import type { Resolved } from '../../config/config.ts'
import { backendKind } from '../../../url/kinds.ts'

export const TEST_ELECTION = 'mandate-doctor'

export type Terms = Pick<ElectionOptions, 'leaseMs' | 'exclusivity'>

/** The lease and the mode that the user has set. A backend that refuses them to the job refuses the test, too. */
export function termsOf({ lease, exclusivity }: Resolved, description: BackendDescription): Terms {
  const isListedPeer =
    isEmbedded(description) && description.self !== undefined && description.discover === undefined
  return {
    // The test campaigns as a client, and the limit for clients does not apply to such a peer.
    leaseMs:
      isListedPeer && lease.value !== undefined ? Math.min(lease.value, CLIENT_LEASE_MAX_MS) : lease.value,
    exclusivity: exclusivity.source === 'default' ? undefined : exclusivity.value,
  }
}

/** The backend without what a test election must not touch, such as the label of the leader's pod. */
export function forDoctor(description: BackendDescription): BackendDescription {
  return backendKind(description)?.doctor?.forTest?.(description) ?? asClient(description)
}

/** The election to read, where winning one would disturb the job. */
export function electionToRead(description: BackendDescription): string | undefined {
  return backendKind(description)?.doctor?.electionToRead?.(description, TEST_ELECTION)
}
