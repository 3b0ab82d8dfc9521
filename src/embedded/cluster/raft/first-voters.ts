/** Finds a cluster's original voters, to which Raft falls back if the first change in its log is never committed. */
import { MandateError } from '../../../errors.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { isMembersChange } from '../../protocols/raft/log.ts'
import { newestOfEach } from '../wire/folder-records.ts'
import type { LogRecord } from '../wire/disk-format.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import type { RecoveredPeer } from './recovery.ts'

/**
 * `hasJoined` means that this peer joined a running cluster, and learns the voters from its log.
 * @throws CLUSTER_MISMATCH if this process lists other peers, and its data directory does not reveal the original ones
 */
export function firstVoters(
  { self, peers, listed = peers, firstAmong = (ids) => ids }: PeerOptions,
  hasJoined: boolean,
  { snapshot, entries }: Pick<RecoveredPeer, 'snapshot' | 'entries'>,
  records: readonly LogRecord[],
): readonly PeerId[] {
  const ids = Object.keys(listed).toSorted()
  const first = firstAmong(ids)
  if (first !== undefined) return first
  if (hasJoined) return []
  const change = snapshot?.base.members ?? entries.map(({ data }) => data).find(isMembersChange)
  if (change !== undefined) return (change.outgoing ?? change.voters).toSorted()
  const seen = firstAmong([...new Set([self, ...newestOfEach(records).map(({ peer }) => peer)])])
  if (seen !== undefined) return seen
  const message =
    `peer '${self}' does not know its cluster's original peers: start it with that list, and then ` +
    'change the members with `mandate members`'
  throw new MandateError('CLUSTER_MISMATCH', message, {
    expected: 'the first list of peers',
    actual: ids.join(', '),
  })
}
