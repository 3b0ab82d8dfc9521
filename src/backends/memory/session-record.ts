import type { Candidate, CandidateSession, SessionUpdate } from './election-record.ts'
import type { Link } from './link.ts'
import type { Clock, Timer } from '../../seams/clock.ts'

/** A session that has been silent for this fraction of its lease is not granted a leadership. */
const SILENT_AFTER = 0.5

export interface OpenRequest {
  readonly session: string
  readonly id: string
  readonly leaseMs: number
}

/** The arbiter's record of one session. */
export class SessionRecord implements CandidateSession {
  readonly key: string
  readonly id: string
  readonly leaseMs: number
  readonly openedAtMs: number
  readonly link: Link
  readonly candidates = new Map<number, Candidate>()
  /** The arbiter has ended the session, although its process may not know that yet. */
  isRevoked = false
  readonly #clock: Clock
  readonly #push: (update: SessionUpdate) => void
  #heardAtMs: number
  #silence: Timer | undefined

  constructor(
    { session, id, leaseMs }: OpenRequest,
    { clock, link, push }: { clock: Clock; link: Link; push: (update: SessionUpdate) => void },
  ) {
    this.key = session
    this.id = id
    this.leaseMs = leaseMs
    this.link = link
    this.#clock = clock
    this.#push = push
    this.openedAtMs = clock.monotonicMs()
    this.#heardAtMs = this.openedAtMs
  }

  isConnected(): boolean {
    if (this.link.killed || this.isRevoked) return false
    return this.#clock.monotonicMs() - this.#heardAtMs < this.leaseMs * SILENT_AFTER
  }

  /** Records that a message from the process has arrived. */
  touch(): void {
    this.#heardAtMs = this.#clock.monotonicMs()
  }

  tell(update: SessionUpdate): void {
    this.link.toClient(() => this.#push(update))
  }

  /** Calls `silent` once, after `silenceMs` without a message. */
  watchSilence(silenceMs: number, silent: () => void): void {
    // This uses the same formula as the check below, and is rounded up. Otherwise a remainder below 1 ms would restart
    // the timer forever without time advancing.
    const leftMs = silenceMs - (this.#clock.monotonicMs() - this.#heardAtMs)
    this.#silence = this.#clock.setTimer(Math.max(0, Math.ceil(leftMs)), () => {
      // After a stall, timers fire before queued packets are read, so read those first.
      this.#silence = this.#clock.afterPoll(() => {
        if (this.#clock.monotonicMs() - this.#heardAtMs >= silenceMs) silent()
        else this.watchSilence(silenceMs, silent)
      })
    })
  }

  end(): void {
    this.#silence?.cancel()
  }
}
