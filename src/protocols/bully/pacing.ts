/**
 * Limits the rounds for which a peer awaits answers. If thousands ran together, keepalives would wait behind their
 * messages for longer than the lease, and everything that they won would expire.
 */

export const ROUNDS_MAX = 100

export class Pacing<Election> {
  readonly #running = new Set<Election>()
  /** Oldest first. */
  readonly #queued = new Set<Election>()
  /** The largest size of the queue since no round ran. */
  #backlog = 0

  /** How long a better candidate may be queued at its own peer, which probably has the same backlog. */
  get queueHeartbeats(): number {
    return this.#backlog / ROUNDS_MAX
  }

  isQueued(election: Election): boolean {
    return this.#queued.has(election)
  }

  /** False: the election is queued until `next` returns it. */
  admit(election: Election): boolean {
    if (this.#running.has(election) || this.#running.size < ROUNDS_MAX) {
      this.start(election)
      return true
    }
    this.#backlog = Math.max(this.#backlog, this.#queued.add(election).size)
    return false
  }

  /** Admits an election, also above the limit. */
  start(election: Election): void {
    this.#queued.delete(election)
    this.#running.add(election)
  }

  /** Called for an election that awaits no answers. Returns the one that takes its place. */
  next(idle: Election): Election | undefined {
    if (!this.#running.delete(idle) || this.#running.size >= ROUNDS_MAX) return undefined
    const [next] = this.#queued
    if (next !== undefined) this.start(next)
    else if (this.#running.size === 0) this.#backlog = 0
    return next
  }
}
