/**
 * Linearizable reads (Dissertation §6.4) at any peer. The Raft leader confirms that it still leads. The read is done
 * when this peer has applied everything that was committed by then.
 */
import type { PeerId } from '../../protocols/quorum/types.ts'

export interface ReadDuties {
  /** Starts the read in Raft at this peer, if it leads. */
  readLocally(id: number): void
  askLeader(leader: PeerId, id: number): void
}

/**
 * The range of read ids for each start of a peer, which is more than a process ever needs. The ids remain safe integers
 * for 2^21 starts.
 */
const readsPerProcess = 2 ** 32

interface PendingRead {
  readonly done: (ok: boolean) => void
  readonly giveUpAt: number
}

export class Reads {
  readonly #self: PeerId
  readonly #duties: ReadDuties
  readonly #asked = new Map<number, PendingRead>()
  /** Reads that are confirmed at an index which is not applied here yet. */
  #confirmed: { readonly index: number; readonly read: PendingRead }[] = []
  /** Reads of other peers that wait for the confirmation of this leader. */
  readonly #foreign = new Map<number, (index: number | null) => void>()
  #next: number
  #applied = 0

  /** `incarnation` gives each process its own read ids, so that a late answer to an earlier one is not accepted. */
  constructor(self: PeerId, incarnation: number, duties: ReadDuties) {
    this.#self = self
    this.#next = incarnation * readsPerProcess
    this.#duties = duties
  }

  /**
   * Calls `done(true)` once the state of this peer is at least as new as every commit before the call, or `done(false)`
   * after `giveUpAt`.
   */
  request(leader: PeerId | null, giveUpAt: number, done: (ok: boolean) => void): void {
    const id = this.#next++
    this.#asked.set(id, { done, giveUpAt })
    this.#ask(leader, id)
  }

  /** Starts a read on behalf of another peer, which takes this one for the leader. */
  requestFor(answer: (index: number | null) => void): void {
    const id = this.#next++
    this.#foreign.set(id, answer)
    this.#duties.readLocally(id)
  }

  /** Raft has confirmed or refused a read, at this peer or at the leader. */
  answered(id: number, index: number | null): void {
    const answer = this.#foreign.get(id)
    if (answer !== undefined) {
      this.#foreign.delete(id)
      answer(index)
      return
    }
    const read = this.#asked.get(id)
    // The read was refused. The next `retry` sends it to the current leader.
    if (read === undefined || index === null) return
    this.#asked.delete(id)
    if (index <= this.#applied) read.done(true)
    else this.#confirmed.push({ index, read })
  }

  applied(index: number): void {
    this.#applied = index
    if (this.#confirmed.length === 0) return
    const ready = this.#confirmed.filter((confirmed) => confirmed.index <= index)
    if (ready.length === 0) return
    this.#confirmed = this.#confirmed.filter((confirmed) => confirmed.index > index)
    for (const { read } of ready) read.done(true)
  }

  /** Repeats all open reads, and ends those that have waited too long. */
  retry(leader: PeerId | null, now: number): void {
    for (const [id, read] of [...this.#asked]) {
      if (now < read.giveUpAt) this.#ask(leader, id)
      else {
        this.#asked.delete(id)
        read.done(false)
      }
    }
    const late = this.#confirmed.filter(({ read }) => now >= read.giveUpAt)
    this.#confirmed = this.#confirmed.filter(({ read }) => now < read.giveUpAt)
    for (const { read } of late) read.done(false)
  }

  get waiting(): boolean {
    return this.#asked.size > 0 || this.#confirmed.length > 0
  }

  #ask(leader: PeerId | null, id: number): void {
    if (leader === this.#self) this.#duties.readLocally(id)
    else if (leader !== null) this.#duties.askLeader(leader, id)
  }
}
