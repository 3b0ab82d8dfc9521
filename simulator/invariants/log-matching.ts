/**
 * Log Matching (Raft §5.3), by induction. Index and term identify an entry in every log that ever had it, and also the
 * term of the entry before it. Entries that a start reads from its disk are checked as well (S16).
 */
import type { LogRecord } from '../../src/embedded/cluster/wire/disk-format.ts'
import type { HistoryEvent } from '../history/history.ts'
import { ensure, type Checker, type Invariant } from './invariant.ts'
import { Folder } from './models/disks.ts'
import { same, show } from './models/same.ts'

export const logMatching: Invariant = {
  name: 'log-matching',
  claim:
    'Two entries with the same index and term have the same content and follow the same entry, in all logs that ' +
    'were written or read (Raft §5.3, S16).',
  types: ['appended', 'recovered'],
  check: () => new LogMatching(),
}

type LogEntry = Extract<LogRecord, { type: 'entries' }>['entries'][number]

interface Known {
  readonly entry: LogEntry
  readonly previousTerm: number
  readonly writer: string
}

class LogMatching implements Checker {
  evaluations = 0
  /** By process. The shared model of the disks shows a log only after a whole write, which is too late here. */
  readonly #logs = new Map<string, Folder>()
  /** Index i is at i - 1: all entries that were ever written there, one for each term. */
  readonly #known: Known[][] = []

  observe(event: HistoryEvent): void {
    if (event.type !== 'appended' && event.type !== 'recovered') return
    if (event.type === 'recovered') this.#logs.delete(event.process)
    const log = this.#logs.get(event.process) ?? new Folder()
    this.#logs.set(event.process, log)
    // Each record is compared with the log that it extends, since a later record of the same write may truncate that.
    for (const record of event.records) {
      if (record.type !== 'entries') continue
      this.#compare(event, record.entries, log.terms)
      log.write(record)
    }
  }

  #compare({ process, run, at }: HistoryEvent, entries: readonly LogEntry[], terms: readonly number[]): void {
    let before = terms[(entries[0]?.index ?? 1) - 2] ?? 0
    for (const entry of entries) {
      const previousTerm = before
      before = entry.term
      const known = this.#knownAs(entry)
      if (known === undefined) {
        this.#learn({ entry, previousTerm, writer: `${process} (run ${run})` })
        continue
      }
      this.evaluations += 1
      const name = `entry ${entry.index} of term ${entry.term}`
      ensure(known.entry === entry || same(known.entry.data, entry.data), () => {
        const [ours, theirs] = [show(known.entry.data), show(entry.data)]
        return `${name} is ${ours} at ${known.writer}, and ${theirs} at ${process} (run ${run}), at ${at}`
      })
      ensure(known.previousTerm === previousTerm, () => {
        const ours = `one of term ${known.previousTerm} at ${known.writer}`
        return `${name} follows ${ours}, and one of term ${previousTerm} at ${process} (run ${run}), at ${at}`
      })
    }
  }

  #knownAs({ index, term }: LogEntry): Known | undefined {
    return this.#known[index - 1]?.find(({ entry }) => entry.term === term)
  }

  #learn(known: Known): void {
    const place = known.entry.index - 1
    const here = this.#known[place]
    if (here === undefined) this.#known[place] = [known]
    else here.push(known)
  }
}
