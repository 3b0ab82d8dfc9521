/**
 * Whether the store can be believed. A store that has lost writes may have forgotten a leader who is still at work, so
 * a process works one lease after its last doubt at the earliest.
 *
 * A process that has evidence of a loss writes the history note, with the time and the server's identity. That warns
 * the others, and lets a later process that finds the same identity start without waiting.
 */
import type { Clock } from '../../seams/clock.ts'
import type { Call, ElectionTable, View } from './election-table.ts'
import { HISTORY_NOTE } from './row-names.ts'
import { ServerClock } from './server-clock.ts'

interface Note {
  /** Grows with each note, so that a restored one is recognised. */
  readonly serial: number
  readonly identity: string | null
  readonly sinceUs: number
  /** The longest lease that a forgotten leader may have had. */
  readonly leaseMs: number
}

/** The reasons for a doubt, as the log gives them. */
export const DOUBTS = {
  empty: 'the store is new or was emptied',
  replaced: 'the server was restarted or replaced',
  noted: 'the store was just created, restarted or restored',
  lost: 'the store has lost recent writes',
  unwatched: 'the server does not report failovers, and this process has not been watching it',
  away: 'this process lost its session',
} as const

export type Doubt = keyof typeof DOUBTS

/** All drivers of a backend share one, because a driver ends whenever its backend is not in use. */
export class History {
  readonly serverClock: ServerClock
  /** The highest token that this process has read. New tokens are above it, even if the store has lost it. */
  highest = 0n
  /** Of the newest answer. */
  scope: string | undefined
  /** Counts the doubts. After each one, a session checks what it holds. */
  version = 0
  lastDoubt: Doubt = 'empty'
  readonly #clock: Clock
  readonly #leaseMs: number
  #view: View | undefined
  #longestMs = 0
  #noteText: string | null = null
  #serial = 0
  #notedAtMs = -Infinity
  #isNoteDue = false
  #isSuspected = false
  #doubtedAtMs = -Infinity
  #quietUntilMs = -Infinity

  /** `leaseMs` is the lease of the backend. */
  constructor(clock: Clock, leaseMs: number) {
    this.#clock = clock
    this.#leaseMs = leaseMs
    this.serverClock = new ServerClock(clock)
  }

  /** When a candidate with this lease may begin to work if it wins now, in `clock.monotonicMs()`. */
  workFromMs(leaseMs: number): number {
    return Math.max(this.#quietUntilMs, this.#doubtedAtMs + leaseMs)
  }

  /** Writes the first note of a store that is new, or that earlier versions have used. True if the table vouched. */
  async adopt(view: View, table: ElectionTable, call: Call): Promise<boolean> {
    if (this.#view !== undefined || noteIn(view) !== null) return false
    const safeFromUs = await table.safeFromUs(call)
    if (safeFromUs === undefined) return false
    const leaseMs = Math.max(this.#leaseMs, Math.ceil((safeFromUs - view.nowUs) / 1000))
    const note: Note = { serial: 0, identity: view.identity, sinceUs: safeFromUs - leaseMs * 1000, leaseMs }
    await table.swap([{ name: HISTORY_NOTE, from: null, to: JSON.stringify(note) }], call)
    return true
  }

  /** Compares an answer to a session with the one before. */
  saw(view: View): void {
    const last = this.#view
    const text = noteIn(view)
    const hasMoved = view.identity !== last?.identity || view.scope !== last.scope
    const isNewNote = text !== this.#noteText
    // The store may have forgotten a session that the previous answer still showed.
    this.#longestMs = Math.max(this.#leaseMs, view.longestLeaseMs, last?.longestLeaseMs ?? 0)
    this.#view = view
    this.#noteText = text
    if (this.#isSuspected) this.lostWrites(Infinity, 'replaced')
    this.#isSuspected = false
    if (!hasMoved && !isNewNote) return
    if (text === null) return this.lostWrites(Infinity, 'empty')
    const note = JSON.parse(text) as Note
    const isRestored = note.serial < this.#serial
    this.#serial = Math.max(this.#serial, note.serial)
    if (isRestored) this.lostWrites()
    else if (isNewNote && note.identity === view.identity) this.#follow(note)
    else if (hasMoved) this.lostWrites(Infinity, 'replaced')
    // The writer uses another node of the same cluster. Overwriting its note would start a duel.
    else this.doubt('noted')
  }

  /** Another server may be granting leases, so the next answer is doubted. */
  suspect(): void {
    this.#isSuspected = true
  }

  /** A failover may have gone unseen. That is routine without an identity, so unrelated long leases do not count. */
  unwatched(): void {
    this.doubt('unwatched', this.#clock.monotonicMs(), this.#leaseMs)
  }

  /** For a reason that concerns only this process. */
  doubt(reason: Doubt, atMs = this.#clock.monotonicMs(), leaseMs = this.#longestMs): void {
    this.version++
    if (atMs >= this.#doubtedAtMs) this.lastDoubt = reason
    this.#doubtedAtMs = Math.max(this.#doubtedAtMs, atMs)
    this.#quietUntilMs = Math.max(this.#quietUntilMs, atMs + leaseMs)
  }

  /** For evidence of a loss after `afterMs`. The others are warned, unless a note has appeared since then. */
  lostWrites(afterMs = Infinity, reason: Doubt = 'lost'): void {
    this.doubt(reason)
    this.#isNoteDue ||= this.#notedAtMs <= afterMs
  }

  /** Writes the note if one is due. */
  async warnOthers(table: ElectionTable, call: Call): Promise<void> {
    if (!this.#isNoteDue || this.#view === undefined) return
    const note: Note = {
      serial: this.#serial + 1,
      identity: this.#view.identity,
      sinceUs: this.#view.nowUs,
      leaseMs: Math.max(this.#longestMs, Math.ceil(this.#quietUntilMs - this.#doubtedAtMs)),
    }
    const text = JSON.stringify(note)
    await table.swap([{ name: HISTORY_NOTE, from: this.#noteText, to: text }], call)
    call.signal.throwIfAborted()
    this.#isNoteDue = false
    this.#noteText = text
    this.#serial = note.serial
    this.#notedAtMs = this.#clock.monotonicMs()
    // A leader whose row was deleted may have renewed its lease until it could read this note.
    this.doubt(this.lastDoubt)
  }

  #follow(note: Note): void {
    const nowMs = this.#clock.monotonicMs()
    const sinceMs = this.serverClock.latestMs(note.sinceUs, Math.max(note.leaseMs, this.#longestMs))
    this.#notedAtMs = nowMs
    this.doubt('noted', Math.min(nowMs, sinceMs), Math.max(note.leaseMs, this.#leaseMs))
  }
}

function noteIn({ rows }: View): string | null {
  return rows.find(({ name }) => name === HISTORY_NOTE)?.metadata ?? null
}
