/** Notices that the server was replaced, and may have lost its newest writes. All drivers of a backend share one. */
export class ServerHistory {
  #last: string | undefined
  #quietAtMs: number | undefined
  /** When the last change was noticed, in `clock.monotonicMs()`. */
  changedAtMs = -Infinity

  /** The server grants nothing. A session without an election learns the reason only with its next renewal. */
  wasQuiet(nowMs: number): void {
    this.#quietAtMs ??= nowMs
  }

  /** A process that leaves cannot tell later when the server was replaced. That may be long ago. */
  forget(): void {
    this.#last = undefined
  }

  /** `history`: a result of `ElectionTable.renew`. */
  seen(history: string | undefined, nowMs: number): void {
    if (history === undefined) return
    if (this.#last !== undefined && history !== this.#last) this.changedAtMs = this.#quietAtMs ?? nowMs
    this.#quietAtMs = undefined
    this.#last = history
  }
}
