/**
 * Checkers need whole logs. If a snapshot replaced entries of a peer, they are reported as if the peer still had them.
 * By State Machine Safety there is only one committed log.
 */
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { Entry } from '../../src/embedded/protocols/raft/types.ts'
import type { Command } from '../../src/embedded/protocols/registry/types.ts'

export class WholeLog {
  readonly #committed: Entry<Command>[] = []

  learned(entries: readonly Entry<Command>[]): void {
    for (const entry of entries) if (entry.index === this.#committed.length + 1) this.#committed.push(entry)
  }

  /** The entries that a snapshot up to `index` replaces for a peer that has applied `applied`. */
  broughtBy(index: number, applied: number): readonly Entry<Command>[] {
    return this.#committed.slice(applied, index)
  }

  /** Adds the entries before each snapshot. */
  restored(records: readonly LogRecord[]): readonly LogRecord[] {
    if (records.every(({ type }) => type !== 'snapshot')) return records
    return records.flatMap((record): LogRecord | LogRecord[] =>
      record.type === 'snapshot'
        ? [{ type: 'entries', entries: this.#committed.slice(0, record.index) }, record]
        : record,
    )
  }
}
