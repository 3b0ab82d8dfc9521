/** Reads the records that Raft, Paxos and bully all write to a peer's data directory. */
import type { PeerId } from '../../protocols/quorum/types.ts'
import type { Start } from '../../../seams/storage.ts'
import type { LogRecord, PeerRecord } from './disk-format.ts'

/** The starts of the directory, oldest first. */
export function startsOf(records: readonly LogRecord[]): readonly Start[] {
  return records.flatMap((record) =>
    record.type === 'incarnation' ? [{ incarnation: record.incarnation, run: record.run }] : [],
  )
}

/** Whether this directory never took part in a cluster. Such a directory has no records except its starts. */
export function isBlank(records: readonly LogRecord[]): boolean {
  const [identity, ...others] = records
  return (
    identity?.type === 'identity' &&
    identity.blank === true &&
    others.every(({ type }) => type === 'incarnation')
  )
}

/** The newest record of each other peer. */
export function newestOfEach(records: readonly LogRecord[]): readonly PeerRecord[] {
  const peers = new Map<PeerId, PeerRecord>()
  for (const record of records) if (record.type === 'peer') peers.set(record.peer, record)
  return [...peers.values()]
}
