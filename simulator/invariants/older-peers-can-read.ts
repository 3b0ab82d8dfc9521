import type { HistoryEvent } from '../history/history.ts'
import { unreadablePart } from '../network/older-wire.ts'
import { ensure, type Checker, type Invariant } from './invariant.ts'

export const olderPeersCanRead: Invariant = {
  name: 'older-peers-can-read',
  claim: 'A peer of release 0.1.0 gets no message and no entry that it cannot read.',
  types: ['started', 'received'],
  check: () => new OlderPeersCanRead(),
}

/** Judges messages when they arrive. A peer also sends to links that are down, and those messages never leave it. */
class OlderPeersCanRead implements Checker {
  evaluations = 0
  readonly #older = new Set<string>()

  observe(event: HistoryEvent): void {
    const { process, at } = event
    if (event.type === 'started') {
      if (event.isOlder === true) this.#older.add(process)
      else this.#older.delete(process)
    }
    if (event.type !== 'received' || !this.#older.has(process)) return
    this.evaluations += 1
    const part = unreadablePart(event.message)
    ensure(part === undefined, () => `${process} runs 0.1.0, and got ${part} from ${event.from} at ${at}`)
  }
}
