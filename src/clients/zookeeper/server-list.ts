import { shuffled } from '../../seams/random.ts'
import type { Random } from '../../seams/random.ts'
import { backOffMs } from '../../waiting/back-off.ts'
import { joinAddress, parseServer } from '../../input/address.ts'

const FIRST_DELAY_MS = 50
const LONGEST_DELAY_MS = 500
/** After a lost connection, the delay stays short for this many rounds, while the servers elect their leader. */
const QUICK_ROUNDS = 16

const CLIENT_PORT = 2181

/** Returns `host:port` for a server that a user has named with or without its port, or undefined if it is not valid. */
export function serverAddress(server: unknown): string | undefined {
  const parsed = parseServer(server)
  return parsed.ok ? joinAddress(parsed.value.host, parsed.value.port ?? CLIENT_PORT) : undefined
}

/**
 * Chooses the next server and the pause before it. Each server is tried once without a pause, then in rounds with
 * growing pauses.
 */
export class ServerList {
  readonly #servers: readonly string[]
  readonly #random: Random
  /** The last error of each server. */
  readonly #reasons = new Map<string, string>()
  #next = 0
  #failures = 0
  #quickRounds = 1

  constructor(servers: readonly string[], random: Random) {
    // Shuffled, so that clients with the same configuration spread over the servers.
    this.#servers = shuffled(servers, random)
    this.#random = random
  }

  get count(): number {
    return this.#servers.length
  }

  /** How many full rounds through the servers have failed since the last success. */
  get rounds(): number {
    return Math.floor(this.#failures / this.#servers.length)
  }

  take(): string {
    const server = this.#servers[this.#next % this.#servers.length]!
    this.#next += 1
    return server
  }

  succeeded(): void {
    this.#failures = 0
    this.#quickRounds = QUICK_ROUNDS
    this.#reasons.clear()
  }

  /** Returns the pause before the next attempt, in ms. */
  failed(server: string, reason: string): number {
    this.#reasons.set(server, reason)
    this.#failures += 1
    if (this.#failures % this.#servers.length !== 0) return 0
    const attempt = 1 + Math.max(0, this.rounds - this.#quickRounds)
    return backOffMs(this.#random, attempt, FIRST_DELAY_MS, LONGEST_DELAY_MS)
  }

  /**
   * Records that time ran out while this server was being tried. An earlier error is kept, because it says
   * more.
   */
  silent(server: string): void {
    if (!this.#reasons.has(server)) this.#reasons.set(server, 'no answer in time')
  }

  tried(): readonly { readonly target: string; readonly reason: string }[] {
    return [...this.#reasons].map(([target, reason]) => ({ target, reason }))
  }
}
