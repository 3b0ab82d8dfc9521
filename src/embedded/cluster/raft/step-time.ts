/**
 * Measures one step of the protocol: a round trip to another peer, and a write to the disk. Raft spaces out the
 * campaigns of a leader's successors by this time, so that the first can win.
 */
import type { SessionKey } from '../../protocols/support/types.ts'
import type { RegistryEvent } from '../../protocols/registry/types.ts'

/** The weight of a new sample. The estimate follows a change within about ten samples. */
const WEIGHT = 0.2

export class StepTime {
  #roundTripMs = 0
  #writeMs = 0
  /** The newest keepalive of each session in this process. Their acknowledgements are the samples. */
  readonly #sent = new Map<SessionKey, { readonly sequence: number; readonly at: number }>()

  sent(session: SessionKey, sequence: number, now: number): void {
    this.#sent.set(session, { sequence, at: now })
  }

  acknowledged(session: SessionKey, sequence: number, now: number): void {
    const sent = this.#sent.get(session)
    if (sent?.sequence === sequence) this.#roundTripMs += WEIGHT * (now - sent.at - this.#roundTripMs)
  }

  applied(event: RegistryEvent): void {
    if (event.type === 'session-closed') this.#sent.delete(event.session)
  }

  wrote(ms: number): void {
    this.#writeMs += WEIGHT * (ms - this.#writeMs)
  }

  get estimateMs(): number {
    return this.#roundTripMs + this.#writeMs
  }
}
