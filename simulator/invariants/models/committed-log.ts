/** The log as far as any peer has learned that it is committed. By State Machine Safety there is only one. */
import type { Entry } from '../../../src/embedded/protocols/raft/types.ts'
import type { Command } from '../../../src/embedded/protocols/registry/types.ts'
import type { HistoryEvent } from '../../history/history.ts'
import { disksOf, type Disks } from './disks.ts'
import { Model, shared } from './shared.ts'

export class CommittedLog extends Model {
  /** Entry i is at i - 1. */
  readonly entries: Entry<Command>[] = []
  /** The term in which each entry was committed: that of the first peer that knew, which is the leader. */
  readonly committedIn: number[] = []
  /** Entries that became known with the present event. */
  fresh: readonly Entry<Command>[] = []
  readonly #disks: Disks

  constructor(disks: Disks) {
    super()
    this.#disks = disks
  }

  protected override take(event: HistoryEvent): void {
    this.#disks.observe(event)
    if (this.fresh.length > 0) this.fresh = []
    if (event.type !== 'committed') return
    const { term } = this.#disks.of(event.process).written
    const fresh: Entry<Command>[] = []
    for (const entry of event.entries) {
      if (entry.index !== this.entries.length + 1) continue
      // Commands are the only data that peers put into entries.
      const known = entry as Entry<Command>
      this.entries.push(known)
      this.committedIn.push(term)
      fresh.push(known)
    }
    this.fresh = fresh
  }
}

/** The events that this model needs, in addition to those of the disks. */
export const commitEvents = ['appended', 'durable', 'recovered', 'committed'] as const

export const committedLogOf = shared((context) => new CommittedLog(disksOf(context)))
