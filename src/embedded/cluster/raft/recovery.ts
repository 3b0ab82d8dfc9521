/** Restores the state of the Raft cores from the records of a data directory. */
import { MandateError } from '../../../errors.ts'
import type { Entry, HardState, SnapshotBase } from '../../protocols/raft/types.ts'
import type { Withdrawal } from '../../protocols/support/types.ts'
import type { RegistrySnapshot } from '../../protocols/registry/registry.ts'
import type { Command } from '../../protocols/registry/types.ts'
import type { LogRecord } from '../wire/disk-format.ts'

export interface Snapshot {
  readonly base: SnapshotBase
  readonly state: RegistrySnapshot
}

export interface RecoveredPeer {
  readonly hardState: HardState
  /** The snapshot that replaces all earlier entries. */
  readonly snapshot: Snapshot | undefined
  readonly entries: readonly Entry<Command>[]
  readonly withdrawals: readonly Withdrawal[]
}

/** @throws DATA_CORRUPT if entries are missing from the middle of the log */
export function foldRecords(records: readonly LogRecord[]): RecoveredPeer {
  let hardState: HardState = { term: 0, votedFor: null }
  let snapshot: Snapshot | undefined
  let entries: Entry<Command>[] = []
  const withdrawals: Withdrawal[] = []
  for (const record of records) {
    switch (record.type) {
      case 'identity':
      case 'incarnation':
      case 'founding':
      case 'peer':
      // Another engine's record, which cannot occur because the data directory's identity names its engine.
      case 'engine':
        break
      case 'hard-state':
        hardState = { term: record.term, votedFor: record.votedFor }
        break
      case 'entries':
        overwrite(entries, record.entries, snapshot?.base.index ?? 0)
        break
      case 'snapshot':
        snapshot = snapshotIn(record)
        entries = []
        break
      case 'withdrawal':
        withdrawals.push({ session: record.session, epoch: record.epoch })
        break
      default:
        record satisfies never
    }
  }
  return { hardState, snapshot, entries, withdrawals }
}

function snapshotIn({ index, term, members, state }: Extract<LogRecord, { type: 'snapshot' }>): Snapshot {
  return { base: { index, term, ...(members && { members }) }, state }
}

function overwrite(entries: Entry<Command>[], next: readonly Entry<Command>[], base: number): void {
  const first = next[0]
  if (first === undefined) return
  const place = first.index - base
  if (place < 1 || place > entries.length + 1) {
    throw new MandateError(
      'DATA_CORRUPT',
      `the log has entry ${first.index} right after entry ${base + entries.length}, so entries are missing: ` +
        'a peer that lost votes must not vote again; move its directory away, and start it without data',
      { file: 'log', offset: 0, reason: `gap before entry ${first.index}` },
    )
  }
  entries.length = place - 1
  for (const entry of next) entries.push(entry)
}
