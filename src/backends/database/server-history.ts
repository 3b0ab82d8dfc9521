/** Notices that the server was replaced, and may have lost its newest writes. All drivers of a backend share one. */
export class ServerHistory {
  readonly #sessions = new Set<string>()
  /** Its candidate is about to open another one. */
  #isSessionLost = false
  #last: string | undefined
  #quietAtMs: number | undefined
  /** When the last change was noticed, in `clock.monotonicMs()`. */
  changedAtMs = -Infinity

  /** The server grants nothing. A session without an election learns the reason only with its next renewal. */
  wasQuiet(nowMs: number): void {
    this.#quietAtMs ??= nowMs
  }

  opened(session: string, history: string | undefined, nowMs: number): void {
    this.#sessions.add(session)
    this.#isSessionLost = false
    this.seen(history, nowMs)
  }

  /** A backend without sessions cannot tell later when the server was replaced. That may be long ago. */
  closed(session: string, isLost: boolean): void {
    this.#sessions.delete(session)
    this.#isSessionLost ||= isLost
    if (this.#sessions.size === 0 && !this.#isSessionLost) this.#last = undefined
  }

  /** `history`: a result of `ElectionTable.renew`. */
  seen(history: string | undefined, nowMs: number): void {
    if (history === undefined) return
    if (this.#last !== undefined && history !== this.#last) this.changedAtMs = this.#quietAtMs ?? nowMs
    this.#quietAtMs = undefined
    this.#last = history
  }
}
