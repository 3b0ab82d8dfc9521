/** With which voters a cluster began. Raft goes back to them if a change in its log was never decided. */
import { MandateError } from '../../errors.ts'
import type { PeerId } from '../../protocols/quorum/types.ts'
import { isMembersChange } from '../../protocols/raft/log.ts'
import { newestOfEach } from '../wire/folder-records.ts'
import type { LogRecord } from '../wire/messages.ts'
import type { PeerOptions } from '../peer/peer-options.ts'
import type { RecoveredPeer } from './recovery.ts'

/**
 * `hasJoined`: this peer joined a cluster that ran, and learns from its log who the voters are.
 * @throws CLUSTER_MISMATCH if the peers of this process are others, and its folder does not show the first ones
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
    `peer '${self}' does not know with which peers its cluster began: start it with that list, and then ` +
    'change the members with `mandate members`'
  throw new MandateError('CLUSTER_MISMATCH', message, {
    expected: 'the first list of peers',
    actual: ids.join(', '),
  })
}
