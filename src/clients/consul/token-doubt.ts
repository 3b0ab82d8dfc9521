/**
 * A server that has restarted does not know an ACL token until it has applied its log, and agents remember that answer
 * for 30 s.
 */
const UNKNOWN_TOKEN_MS = 45_000

/** Decides whether `ACL not found` is believed. It is not at first, if the token has worked or Consul was away. */
export class TokenDoubt {
  /** True once a request has worked, so the address is that of an agent. */
  wasServed = false
  #hasReason = false
  /** The first refusal of the ACL token since it worked, by `performance.now()`. */
  #unknownSinceMs: number | undefined

  hasWorked(): void {
    this.wasServed = true
    this.#hasReason = true
    this.#unknownSinceMs = undefined
  }

  wasAway(): void {
    this.#hasReason = true
  }

  /** Called for each `ACL not found`. */
  mayPass(): boolean {
    if (!this.#hasReason) return false
    this.#unknownSinceMs ??= performance.now()
    return performance.now() - this.#unknownSinceMs < UNKNOWN_TOKEN_MS
  }
}
