import { lastingCause } from '../errors.ts'
import type { LeaderRecord, ObserveEvents } from '../contract/backend.ts'
import { wentBack } from './store-history.ts'

/** Passes each state to an observer once. A token lower than an earlier one is reported as `unknown`. */
export class LeaderUpdates implements ObserveEvents {
  readonly #on: ObserveEvents
  #lastReported = ''
  #newest = 0n

  constructor(on: ObserveEvents) {
    this.#on = on
  }

  led(leader: LeaderRecord): void {
    const { id, token, metadata } = leader
    // If this were passed on as `led`, the observer would ignore it as stale.
    if (token < this.#newest)
      return this.#emit('went back', () => this.#on.unknown(wentBack('the token', this.#newest, token)))
    this.#newest = token
    this.#emit(JSON.stringify([id, token.toString(), metadata]), () => this.#on.led(leader))
  }

  vacant(): void {
    this.#emit('vacant', () => this.#on.vacant())
  }

  unknown(cause: unknown): void {
    // The cause is part of the key, so that an outage that turns into a refusal is reported again.
    this.#emit(`unknown ${lastingCause(cause)}`, () => this.#on.unknown(cause))
  }

  #emit(state: string, event: () => void): void {
    if (this.#lastReported === state) return
    this.#lastReported = state
    event()
  }
}
